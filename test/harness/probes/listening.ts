// A test's own server on loopback, which ends with the test.
import { once } from 'node:events'
import type { AddressInfo, Server, Socket } from 'node:net'
import { onTestFinished } from 'vitest'

export async function portOf(server: Server): Promise<number> {
  const sockets: Socket[] = []
  server.on('connection', socket => sockets.push(socket.on('error', () => undefined)))
  onTestFinished(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return (server.address() as AddressInfo).port
}
