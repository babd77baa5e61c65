// Sends the TCP connections of this thread through the client pod, whichever library opens them. Each stays a real
// socket, to a port on loopback, so that TLS and HTTP work as usual.
import { once } from 'node:events'
import { createServer, isIP, Socket, type AddressInfo, type LookupFunction, type TcpNetConnectOpts } from 'node:net'
import type { Relay } from './relay.ts'
import type { RelayedSocket } from './relayed-socket.ts'

type Options = Partial<TcpNetConnectOpts> & { path?: string }

const loopback = '127.0.0.1'
const thisHost = /^(?:localhost|127\.[\d.]+|::1)$/

/** Connections to this host itself, such as a tunnel of the user's, stay as they are. */
export async function redirectSockets(relay: Relay): Promise<void> {
  const waiting = new Map<Socket, RelayedSocket>()
  const server = createServer({ allowHalfOpen: true, noDelay: true }, near => {
    const [socket, far] =
      waiting.entries().find(([one]) => one.localPort === near.remotePort && near.remoteAddress === loopback) ?? []
    if (!socket || !far) return void near.destroy()
    waiting.delete(socket)
    near.on('error', () => undefined).once('close', () => far.destroy())
    near.pipe(far).pipe(near)
  })
  await once(server.listen(0, loopback).unref(), 'listening')
  const { port } = server.address() as AddressInfo

  // The lookup ends when the client pod has connected, so the socket connects or fails when the real one does.
  const lookupFor =
    (socket: Socket, place: { host: string; port: number }, options: Options): LookupFunction =>
    (_host, _options, found) => {
      const far = relay.connect(place).setKeepAlive(options.keepAlive, options.keepAliveInitialDelay)
      socket.setKeepAlive = (enable?: unknown, delayMs?: number) => {
        far.setKeepAlive(Boolean(enable), delayMs)
        return socket
      }
      socket.once('close', () => (waiting.delete(socket) || far.connecting) && far.destroy())
      far.on('error', error => socket.destroy(error))
      far.once('connect', () => {
        found(null, loopback, 4)
        waiting.set(socket, far)
      })
    }

  Socket.prototype.connect = new Proxy(Reflect.get(Socket.prototype, 'connect'), {
    apply(connect, socket: Socket, given: unknown[]): unknown {
      // `net.connect` passes its arguments as one array.
      const words = given.flat()
      const options = optionsIn(words)
      const { host, path } = options
      if (path || !host || thisHost.test(host)) return Reflect.apply(connect, socket, given)
      const lookup = lookupFor(socket, { host, port: Number(options.port) }, options)
      // Node does not look up an address.
      const redirected = { host: isIP(host) ? 'localhost' : host, port, lookup, autoSelectFamily: false }
      return Reflect.apply(connect, socket, [redirected, ...words.filter(word => typeof word === 'function')])
    },
  })
}

function optionsIn([first, second]: unknown[]): Options {
  if (typeof first === 'object') return first ?? {}
  return typeof second === 'string' ? { port: Number(first), host: second } : {}
}
