// A SOCKS 5 proxy (RFC 1928) on loopback, through which a browser loads pages from the client pod.
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { createServer, type AddressInfo, type Socket } from 'node:net'
import { wireWord } from '../../endpoints/wire-error.ts'
import type { Relay } from './relay.ts'

export interface BrowserProxy {
  server: string
  /** why the last connection failed, such as `refused`; the browser reports all reasons alike */
  lastFailure?: string
}

const noLogin = Buffer.from([5, 0])
/** Chromium sends every host as a name, even an address. */
const connectToName = Buffer.from([5, 1, 0, 3])
const replies = { connected: replyWith(0), failed: replyWith(1) }

/** It does not keep the process alive. */
export async function startBrowserProxy(relay: Relay): Promise<BrowserProxy> {
  const server = createServer({ noDelay: true })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const proxy: BrowserProxy = { server: `socks5://127.0.0.1:${(server.address() as AddressInfo).port}` }
  server.on('connection', near => {
    near.on('error', () => undefined)
    serve(near, relay).catch((error: unknown) => {
      proxy.lastFailure = wireWord(error)
      near.resume().end(replies.failed)
    })
  })
  return proxy
}

async function serve(near: Socket, relay: Relay): Promise<void> {
  if (!(await isOfThisUser(near))) return void near.destroy()
  await once(near, 'data')
  near.write(noLogin)
  const [request] = (await once(near, 'data')) as [Buffer]
  if (!request.subarray(0, 4).equals(connectToName)) return void near.destroy()
  const far = relay.connect({ host: request.subarray(5, -2).toString(), port: request.subarray(-2).readUInt16BE() })
  near.once('close', () => far.destroy())
  await once(far, 'connect')
  far.on('error', () => near.destroy())
  near.write(replies.connected)
  near.pipe(far).pipe(near)
}

/** Chromium cannot log in to a SOCKS proxy, and other users of this host must not get into the cluster. */
async function isOfThisUser({ remoteAddress, remotePort, localPort }: Socket): Promise<boolean> {
  const ends = [remotePort, localPort].map((port = 0) => `0100007F:${port.toString(16).padStart(4, '0')}`).join(' ')
  const established = new RegExp(`${ends} 01(?: \\S+){3} +${process.geteuid?.()} `, 'i')
  return remoteAddress === '127.0.0.1' && established.test(await readFile('/proc/net/tcp', 'utf8'))
}

function replyWith(status: number): Buffer {
  return Buffer.from([5, status, 0, 1, 0, 0, 0, 0, 0, 0])
}
