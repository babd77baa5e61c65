// Placeholders keep a container's address, but never at the cost of the container or of the LAN.
import { once } from 'node:events'
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { refuseLanAddresses, startAtOwnAddresses } from '../../../harness/engine/attached/addresses.ts'

/** A node at 10.0.0.99 of an otherwise empty network, whose engine gives it 10.0.0.2 when it starts. */
async function nodeOn(Driver, { fixed = false } = {}) {
  const posted = []
  const answers = {
    '/networks/lan': { Driver, IPAM: { Config: [{ Subnet: '10.0.0.0/24' }] } },
    '/containers/json': [],
    '/containers/db/json': { Name: '/db', NetworkSettings: { Networks: { lan: { IPAddress: '10.0.0.2' } } } },
  }
  const socket = join(tmpdir(), `haywire-${randomUUID()}.sock`)
  const engine = createServer(({ method, url }, response) => {
    const [path] = url.split('?')
    if (method === 'POST') posted.push(path)
    response.writeHead(method === 'POST' ? 204 : 200).end(JSON.stringify(answers[path]))
  })
  await once(engine.listen(socket), 'listening')
  onTestFinished(() => engine.close())
  const networks = [{ name: 'lan', address: '10.0.0.99', gateway: '10.0.0.1', fixed }]
  return { posted, node: { socket, id: 'db', attachment: 'test', networks } }
}

test('a node starts even if its address cannot be reserved, and the error says where it is now', async () => {
  const { node, posted } = await nodeOn('bridge')
  await expect(startAtOwnAddresses(node)).rejects.toThrow('db has moved from 10.0.0.99 to 10.0.0.2')
  expect(posted).toEqual(['/containers/db/start'])
})

test.each(['macvlan', 'ipvlan'])('a %s network needs fixed addresses', async driver => {
  await expect(refuseLanAddresses((await nodeOn(driver)).node)).rejects.toThrow('may be in use on your LAN')
  await expect(refuseLanAddresses((await nodeOn(driver, { fixed: true })).node)).resolves.toBeUndefined()
})

test('a bridge network does not', async () => {
  await expect(refuseLanAddresses((await nodeOn('bridge')).node)).resolves.toBeUndefined()
})
