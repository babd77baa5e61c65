// A SOCKS 5 proxy (RFC 1928) on loopback that makes a browser's connections, and verifies each before it passes data.
// Chromium cannot be given a CA or a fingerprint for one page, so its TLS ends here, at a key that only this thread has.
import { createPublicKey, hash } from 'node:crypto'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { connect, createServer, type AddressInfo, type Socket } from 'node:net'
import type { Duplex } from 'node:stream'
import { createSecureContext, TLSSocket, type SecureContext } from 'node:tls'
import { wireWord } from '../../endpoints/wire-error.ts'
import type { Relay } from '../../kubernetes/clients/relay.ts'
import { selfSigned } from '../http/self-signed.ts'
import { connectVerified, tlsOptionsFor, trusting, withTrustAdvice, type Trust } from '../http/trust.ts'

/** How a browser reaches the pages of one GUI. */
export interface Route extends Trust {
  /** Unless this is an `http:` URL, nothing is sent without TLS, whatever the page redirects to or loads. */
  url: string
  /** connects from the client pod */
  relay?: Relay | undefined
  /** Asks over another verified connection for the fingerprint of a certificate that is not trusted otherwise. */
  vouch?: (() => Promise<string | undefined>) | undefined
}

export interface BrowserProxy {
  settings: { server: string; bypass?: string }
  /** why the last connection failed, if it did, such as `refused`; the browser reports all reasons alike */
  lastFailure?: string | undefined
  /** the server would have answered, but was not verified */
  isLastRefused?: boolean
  close(): void
}

const noLogin = Buffer.from([5, 0])
/** Chromium sends every host as a name, even an address. */
const connectToName = Buffer.from([5, 1, 0, 3])
const replies = { connected: replyWith(0), failed: replyWith(1) }
/** The first byte that a TLS client sends. */
const handshake = 0x16

class Unverified extends Error {}

let own: { secureContext: SecureContext; keyHash: string } | undefined

/** Makes Chromium accept the proxies of this thread. */
export function trustProxyFlag(): string {
  return `--ignore-certificate-errors-spki-list=${ownIdentity().keyHash}`
}

/** It does not keep the process alive. */
export async function startBrowserProxy(route: Route): Promise<BrowserProxy> {
  const server = createServer({ noDelay: true })
  await once(server.listen(0, '127.0.0.1').unref(), 'listening')
  const proxy: BrowserProxy = {
    settings: {
      server: `socks5://127.0.0.1:${(server.address() as AddressInfo).port}`,
      ...(isPlain(route) && !route.relay && { bypass: 'http://*,ws://*' }),
    },
    close: () => void server.close(),
  }
  server.on('connection', near => void serve(near, route, proxy).catch(() => near.destroy()))
  return proxy
}

async function serve(near: Socket, route: Route, proxy: BrowserProxy): Promise<void> {
  near.on('error', () => undefined)
  const server = await destinationOf(near)
  const far: Duplex = route.relay?.connect(server) ?? connect({ ...server, noDelay: true })
  far.on('error', () => undefined)
  near.once('close', () => far.destroy())
  let isConnected = false
  try {
    await once(far, 'connect')
    isConnected = true
    near.write(replies.connected)
    const isTls = (await firstByteOf(near)) === handshake
    if (!isTls && !isPlain(route)) throw new Unverified(`it leads from HTTPS to plain HTTP at ${server.host}`)
    const upstream = isTls ? await verified(far, server, route) : far
    const { secureContext } = ownIdentity()
    const browser = isTls ? new TLSSocket(near, { isServer: true, secureContext }) : near
    proxy.lastFailure = undefined
    // After an orderly close, the browser would take a response that was cut off for a whole one.
    upstream.on('error', () => near.destroyed || near.resetAndDestroy())
    browser.on('error', () => near.destroy())
    browser.pipe(upstream).pipe(browser)
  } catch (error) {
    proxy.isLastRefused = error instanceof Unverified
    proxy.lastFailure = withTrustAdvice(wireWord(error), server)
    near.resume().end(isConnected ? '' : replies.failed)
  }
}

async function destinationOf(near: Socket): Promise<{ host: string; port: number }> {
  if (!(await isOfThisUser(near))) throw new Error('another user has connected')
  await once(near, 'data')
  near.write(noLogin)
  const [request] = (await once(near, 'data')) as [Buffer]
  if (!request.subarray(0, 4).equals(connectToName)) throw new Error('no request to connect')
  return { host: request.subarray(5, -2).toString(), port: request.subarray(-2).readUInt16BE() }
}

/** The byte stays unread. */
async function firstByteOf(near: Socket): Promise<number | undefined> {
  const [first] = (await once(near, 'data')) as [Buffer]
  near.pause().unshift(first)
  return first[0]
}

async function verified(socket: Duplex, server: { host: string; port: number }, route: Route): Promise<TLSSocket> {
  // The certificate is verified below, because `vouch` is asynchronous. Nothing is written until then.
  const secured = connectVerified({ ...tlsOptionsFor(server, route), socket }, () => undefined)
  secured.on('error', () => undefined)
  await once(secured, 'secureConnect')
  const distrust = trusting(server, route.pinned)(secured)
  if (distrust === undefined) return secured
  const vouched = await route.vouch?.()
  if (vouched === undefined || vouched !== secured.getPeerCertificate()?.fingerprint256) throw new Unverified(distrust)
  return secured
}

/** Chromium cannot log in to a SOCKS proxy, and other users of this host must not connect in this user's name. */
async function isOfThisUser({ remoteAddress, remotePort, localPort }: Socket): Promise<boolean> {
  const ends = [remotePort, localPort].map((port = 0) => `0100007F:${port.toString(16).padStart(4, '0')}`).join(' ')
  const established = new RegExp(`${ends} 01(?: \\S+){3} +${process.geteuid?.()} `, 'i')
  return remoteAddress === '127.0.0.1' && established.test(await readFile('/proc/net/tcp', 'utf8'))
}

function ownIdentity(): NonNullable<typeof own> {
  if (own) return own
  const pem = selfSigned('haywire.invalid')
  const key = createPublicKey(pem).export({ type: 'spki', format: 'der' })
  return (own = { secureContext: createSecureContext({ key: pem, cert: pem }), keyHash: hash('sha256', key, 'base64') })
}

function isPlain({ url }: Route): boolean {
  return /^http:/i.test(url)
}

function replyWith(status: number): Buffer {
  return Buffer.from([5, status, 0, 1, 0, 0, 0, 0, 0, 0])
}
