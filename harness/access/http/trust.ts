// Decides whether a TLS server is the right one: a trusted CA has certified it, or the target file has its fingerprint.
import { isIP } from 'node:net'
import { checkServerIdentity, connect, type ConnectionOptions, type PeerCertificate, type TLSSocket } from 'node:tls'
import type { SecretRef, Target } from '../../target/target.ts'
import { bracketed } from '../../text/ip-address.ts'
import { readSecret } from '../secrets.ts'
import { tlsContext } from './tls-context.ts'

export interface Trust {
  /** the only CA certificates to trust; default: those of this machine and of Node */
  ca?: SecretRef | undefined
  /** a name or an address that the certificate may have instead of the host */
  certifiedAs?: string | undefined
  pinned?: Target['trustedCertificates']
}

/** A certificate that was refused. */
export interface Stranger {
  /** HOST:PORT */
  at: string
  subject: string
  fingerprint: string
}

type Server = { host: string; port: number }

/** Returns an error if nothing may be sent. */
export type Verify = (socket: TLSSocket) => string | undefined

/** By HOST:PORT, the servers whose last certificate this thread has refused. */
const strangers = new Map<string, Stranger>()

/** As in SSH, a pinned certificate is good whatever its names and dates. It is also good at any address, as VIPs move. */
export function trusting(server: Server, pinned: Trust['pinned'] = []): Verify {
  return socket => {
    strangers.delete(placeOf(server))
    if (socket.authorized) return undefined
    const { fingerprint256: fingerprint = 'none', subject } = socket.getPeerCertificate() as Partial<PeerCertificate>
    if (pinned.map(plainHex).includes(plainHex(fingerprint))) return undefined
    const at = placeOf(server)
    strangers.set(at, { at, subject: String(subject?.CN ?? subject?.O ?? 'nobody'), fingerprint })
    return `certificate ${String(socket.authorizationError)}`
  }
}

/** Like `tls.connect`. If `verify` objects, the socket fails with that error before it has sent any data. */
export function connectVerified(options: ConnectionOptions, verify: Verify, onVerified?: () => void): TLSSocket {
  const socket = connect({ ...options, rejectUnauthorized: false }, () => {
    const distrust = verify(socket)
    if (distrust === undefined) onVerified?.()
    else socket.destroy(new Error(distrust))
  })
  return socket
}

export function tlsOptionsFor({ host, port }: Server, { ca, certifiedAs = host }: Trust): ConnectionOptions {
  const servername = [host, certifiedAs].find(name => !isIP(name))
  return {
    host,
    port,
    ...(servername !== undefined && { servername }),
    secureContext: tlsContext({ ca: ca && readSecret(ca) }),
    checkServerIdentity: (_, shown) => checkServerIdentity(host, shown) && checkServerIdentity(certifiedAs, shown),
  }
}

/** The certificates that have been refused since the last call, each once. */
export function takeStrangers(): Stranger[] {
  const all = new Map([...strangers.values()].map(one => [one.fingerprint, one]))
  strangers.clear()
  return [...all.values()]
}

/** Adds the remedy to an error of `trusting`. */
export function withTrustAdvice(error: string, server: Server): string {
  const stranger = isDistrust(error) && strangers.get(placeOf(server))
  if (!stranger) return error
  return `${error}; if ${stranger.at} is the right server, add ${stranger.fingerprint} to \`trustedCertificates\``
}

export function isDistrust(error: string): boolean {
  return error.startsWith('certificate ')
}

/** Normalizes a fingerprint, so that openssl's `sha256 Fingerprint=AB:CD…` equals `abcd…`. */
export function plainHex(fingerprint: string): string {
  return fingerprint
    .replace(/^.*=/, '')
    .replace(/[^0-9a-f]/gi, '')
    .toLowerCase()
}

function placeOf({ host, port }: Server): string {
  return `${bracketed(host)}:${port}`
}
