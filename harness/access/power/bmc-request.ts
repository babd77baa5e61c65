// Sends one HTTP request to a BMC. The password is sent only after the certificate is verified, either as usual or
// against a pinned fingerprint, as most are self-signed.
import { once } from 'node:events'
import { request as plainRequest } from 'node:http'
import { request } from 'node:https'
import { isIP } from 'node:net'
import { text } from 'node:stream/consumers'
import { connect, type TLSSocket } from 'node:tls'
import { AccessError } from '../../access.ts'
import { sayMs } from '../../time/duration.ts'
import { limited } from '../../time/deadline.ts'
import { wireWord } from '../../endpoints/wire-error.ts'

/** Slow BMCs need several seconds just for the handshake. */
const answerLimitMs = 20_000

export interface BmcAnswer {
  status: number
  /** the Location header: a task to poll, or a redirect */
  location: string | undefined
  /** the token of a new session */
  token: string | undefined
  body: string
}

export interface BmcRequest {
  /** the BMC's name in error messages */
  called: string
  authorization?: string
  /** a session token */
  token?: string
  /** the JSON body of a POST; without it, the method is GET */
  post?: unknown
  method?: 'DELETE'
  /** the pinned SHA-256 fingerprint, in any common notation */
  certificate?: string
  signal: AbortSignal
}

export async function askBmc(
  url: URL,
  { called, authorization, token, post, method, certificate, signal }: BmcRequest,
): Promise<BmcAnswer> {
  signal.throwIfAborted()
  using limit = limited(answerLimitMs, signal)
  let connected = url.protocol === 'http:'
  try {
    const secured = connected ? undefined : await secure(url, { called, certificate, signal: limit.signal })
    connected = true
    const call = (secured ? request : plainRequest)(url, {
      method: method ?? (post === undefined ? 'GET' : 'POST'),
      headers: {
        accept: 'application/json',
        ...(authorization === undefined ? {} : { authorization }),
        ...(token === undefined ? {} : { 'x-auth-token': token }),
        ...(post === undefined ? {} : { 'content-type': 'application/json' }),
      },
      signal: limit.signal,
      ...(secured ? { createConnection: () => secured } : {}),
    })
    call.end(post === undefined ? undefined : JSON.stringify(post))
    const [response] = await once(call, 'response')
    const { location, 'x-auth-token': begun } = response.headers
    return { status: response.statusCode, location, token: begun, body: await text(response) }
  } catch (cause) {
    signal.throwIfAborted()
    if (cause instanceof AccessError) throw cause
    if (limit.expired)
      throw new AccessError('timeout', `${called} did not answer within ${sayMs(answerLimitMs)}`, { cause })
    const word = wireWord(cause)
    // If an established connection broke, the request may still have arrived.
    throw connected && word !== 'refused' && word !== 'unreachable'
      ? new AccessError('timeout', `${called} closed the connection before it answered (${word})`, { cause })
      : new AccessError('unreachable', `${called} cannot be reached (${word})`, { cause })
  }
}

async function secure(
  { hostname, port }: URL,
  { called, certificate, signal }: Pick<BmcRequest, 'called' | 'certificate' | 'signal'>,
): Promise<TLSSocket> {
  const host = hostname.replace(/^\[(.*)\]$/, '$1')
  const socket = connect({
    host,
    port: Number(port || 443),
    ...(isIP(host) ? {} : { servername: host }),
    // Verified below instead, so that the error can show the certificate's fingerprint.
    rejectUnauthorized: false,
  })
  try {
    await once(socket, 'secureConnect', { signal })
    const shown = socket.getPeerCertificate().fingerprint256
    if (certificate === undefined ? socket.authorized : plainHex(certificate) === plainHex(shown)) return socket
    throw new AccessError(
      'changed-host-key',
      certificate === undefined
        ? `${called} presents an untrusted certificate (${String(socket.authorizationError)}); ` +
            `if it is the right one, pin it: certificate: ${shown}`
        : `${called} presents a certificate that differs from the pinned one: ${shown}`,
    )
  } catch (error) {
    socket.on('error', () => undefined).destroy()
    throw error
  }
}

/** Normalizes a fingerprint, so that openssl's `sha256 Fingerprint=AB:CD…` equals `abcd…`. */
export function plainHex(fingerprint: string): string {
  return fingerprint
    .replace(/^.*=/, '')
    .replace(/[^0-9a-f]/gi, '')
    .toLowerCase()
}
