// Sends one HTTP request to a BMC. The password is sent only after the certificate is verified, either as usual or
// against a pinned fingerprint, as most are self-signed.
import type { TLSSocket, PeerCertificate } from 'node:tls'
import { AccessError } from '../../access.ts'
import { sayMs } from '../../time/duration.ts'
import { exchangeAt } from '../http/exchange.ts'
import { plainHex } from '../http/trust.ts'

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
  let distrust: string | undefined
  const outcome = await exchangeAt(
    url,
    {
      method: method ?? (post === undefined ? 'GET' : 'POST'),
      headers: {
        accept: 'application/json',
        ...(authorization === undefined ? {} : { authorization }),
        ...(token === undefined ? {} : { 'x-auth-token': token }),
        ...(post === undefined ? {} : { 'content-type': 'application/json' }),
      },
      body: post === undefined ? undefined : JSON.stringify(post),
      verify: socket => (distrust = whyUntrusted(socket, certificate)),
    },
    answerLimitMs,
    signal,
  )
  if (distrust !== undefined) throw new AccessError('changed-host-key', `${called} presents ${distrust}`)
  if ('expired' in outcome)
    throw new AccessError('timeout', `${called} did not answer within ${sayMs(answerLimitMs)}`, {
      cause: outcome.expired,
    })
  if ('error' in outcome)
    // If an established connection broke, the request may still have arrived.
    throw outcome.sent && outcome.error !== 'unreachable'
      ? new AccessError('timeout', `${called} closed the connection before it answered (${outcome.error})`)
      : new AccessError('unreachable', `${called} cannot be reached (${outcome.error})`)
  const { status, headers, body } = outcome.answer
  // JSON.parse refuses a byte order mark.
  return {
    status,
    location: headers.location,
    token: headers['x-auth-token']?.toString(),
    body: body.replace(/^\uFEFF/, ''),
  }
}

function whyUntrusted(socket: TLSSocket, pinned: string | undefined): string | undefined {
  const presented: Partial<PeerCertificate> = socket.getPeerCertificate()
  const shown = presented.fingerprint256 ?? 'none'
  if (pinned === undefined ? socket.authorized : plainHex(pinned) === plainHex(shown)) return undefined
  return pinned === undefined
    ? `an untrusted certificate (${String(socket.authorizationError)}); ` +
        `if it is the right one, pin it: certificate: ${shown}`
    : `a certificate that differs from the pinned one: ${shown}`
}
