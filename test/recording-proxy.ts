// A proxy on loopback that forwards nothing, and records what it is asked for.
import { once } from 'node:events'
import { createServer, type AddressInfo } from 'node:net'

export interface RecordingProxy extends Disposable {
  port: number
  /** the first line of each connection */
  requests: string[]
  /** all the variables that lead clients to it, even for addresses on loopback */
  env: Record<string, string>
}

export async function startRecordingProxy(): Promise<RecordingProxy> {
  const requests: string[] = []
  const server = createServer(socket => {
    socket.on('error', () => undefined)
    socket.once('data', data => {
      requests.push(String(data).split('\r\n')[0] ?? '')
      socket.end('HTTP/1.1 502 Bad Gateway\r\ncontent-length: 0\r\n\r\n')
    })
  }).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const names = ['http_proxy', 'https_proxy', 'all_proxy'].flatMap(name => [name, name.toUpperCase()])
  const env = {
    ...Object.fromEntries(names.map(name => [name, `http://127.0.0.1:${port}`])),
    SOCKS_SERVER: `127.0.0.1:${port}`,
    NODE_USE_ENV_PROXY: '1',
    // Chromium otherwise exempts loopback. For other clients, this matches no host.
    no_proxy: '<-loopback>',
    NO_PROXY: '',
  }
  return { port, requests, env, [Symbol.dispose]: () => void server.close() }
}
