// Which doors count as closed: a node that was cut off may close its own, as long as another one of its kind answers.
import { once } from 'node:events'
import { createServer as createWebServer } from 'node:http'
import { createServer, type AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { closedEndpoints, closedEverywhere } from '../../../../harness/systems/generic/health.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'

test('clients are served where one of the nodes answers', async () => {
  const server = createServer(socket => socket.on('error', () => undefined).end('hello')).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const open = { name: 'open', addresses: { public: '127.0.0.1' } }
  const closed = { name: 'closed', addresses: { public: '127.0.0.2' } }
  const target = {
    nodes: [open, closed],
    doors: { service: { url: `tcp://NODE:${port}`, serves: [] } },
  } as unknown as GenericTarget
  expect(await closedEndpoints(target)).toEqual([
    expect.stringContaining('the endpoint service of closed gives no answer'),
  ])
  expect(await closedEverywhere(target, [open, closed])).toEqual([])
  expect(await closedEverywhere(target, [closed])).toEqual([expect.stringContaining('service of closed')])
})

test.each([
  [3, ['some requests succeed, but the endpoint web answers 503']],
  [10, []],
])('a shared endpoint that fails one request in %d', async (every, reasons) => {
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => void vi.useRealTimers())
  let requests = 0
  await using server = createWebServer((_, response) => response.writeHead(++requests % every === 0 ? 503 : 200).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`
  const target = { nodes: [], doors: { web: { url, serves: [200] } } } as unknown as GenericTarget
  expect(await closedEndpoints(target)).toEqual(reasons)
})
