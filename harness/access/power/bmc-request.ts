// One HTTP request to a management controller. Its certificate is mostly signed by itself, so it is pinned, or else checked
// as usual; the password is not sent before that.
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

/** Slow controllers need seconds for a handshake alone. In ms. */
const answerLimitMs = 20_000

export interface BmcAnswer {
  status: number
  /** where it says how far a task has come, or where else to ask */
  location: string | undefined
  /** of the session that it has begun */
  token: string | undefined
  body: string
}

export interface BmcRequest {
  /** what messages call it */
  called: string
  authorization?: string
  /** of a session */
  token?: string
  /** absent: GET */
  post?: unknown
  method?: 'DELETE'
  /** SHA-256 of the certificate, in whatever way it is written */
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
    // What was sent on a connection that broke may have arrived.
    throw connected && word !== 'refused' && word !== 'unreachable'
      ? new AccessError('timeout', `${called} broke off the connection before it answered (${word})`, { cause })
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
    // It is checked below, so that a message can say which certificate was shown.
    rejectUnauthorized: false,
  })
  try {
    await once(socket, 'secureConnect', { signal })
    const shown = socket.getPeerCertificate().fingerprint256
    if (certificate === undefined ? socket.authorized : plainHex(certificate) === plainHex(shown)) return socket
    throw new AccessError(
      'changed-host-key',
      certificate === undefined
        ? `${called} shows a certificate that cannot be trusted (${String(socket.authorizationError)}); if it is the right one, pin it: certificate: ${shown}`
        : `${called} shows another certificate than the pinned one: ${shown}`,
    )
  } catch (error) {
    socket.on('error', () => undefined).destroy()
    throw error
  }
}

/** `sha256 Fingerprint=AB:CD…`, as openssl prints it, and `abcd…` are the same. */
export function plainHex(fingerprint: string): string {
  return fingerprint
    .replace(/^.*=/, '')
    .replace(/[^0-9a-f]/gi, '')
    .toLowerCase()
}
