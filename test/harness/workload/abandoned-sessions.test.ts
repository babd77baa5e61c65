// The kernel shows the connections that a blocked server keeps after their clients have given up.
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { countAbandoned } from '../../../harness/workload/abandoned-sessions.ts'

test('only the accepted connections whose clients have gone are counted', async () => {
  const sockets: Socket[] = []
  const server = createServer({ allowHalfOpen: true }, socket => sockets.push(socket)).listen(0, '127.0.0.1')
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy()
    server.close()
  })
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const clients = Array.from({ length: 9 }, () => connect(port, '127.0.0.1'))
  sockets.push(...clients)
  await Promise.all(clients.map(client => once(client, 'connect')))
  // Other tests have connections too.
  const onPort = `cat() { command cat "$@" | grep :${port.toString(16).toUpperCase().padStart(4, '0')}; }`
  const counted = (): string => execFileSync('sh', ['-c', `${onPort}; ${countAbandoned} || :`], { encoding: 'utf8' })
  expect(counted()).toBe('0\n')
  for (const client of clients.slice(0, 6)) client.destroy()
  await expect.poll(counted).toBe('6\n')
  // While this waits for the client's process, the server accepts nothing.
  const connectAndClose = `require('net').connect(${port}, '127.0.0.1', () => process.exit())`
  execFileSync(process.execPath, ['-e', connectAndClose])
  expect(counted()).toBe('6\n')
  await expect.poll(counted).toBe('7\n')
})
