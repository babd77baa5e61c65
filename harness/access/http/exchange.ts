// Sends one HTTP request on a new connection, and reports how far it got, which decides whether it may have had an
// effect.
import { request, type IncomingHttpHeaders } from 'node:http'
import { connect, type Socket, isIP } from 'node:net'
import type { SecureContext } from 'node:tls'
import { note } from '../../scenario/steps/notes.ts'
import { wireWord } from '../../endpoints/wire-error.ts'
import { asEvidence } from '../../text/secrets-in-text.ts'
import { limited } from '../../time/deadline.ts'
import { taped } from '../../tape.ts'
import { httpQuestion, sessionsIn } from './taped-request.ts'
import { tlsContext } from './tls-context.ts'
import { connectVerified, trusting, type Trust, type Verify } from './trust.ts'

export interface HttpPlace {
  host: string
  port: number
  /** for HTTPS, the trusted certificates; create it once, as parsing them costs more than a handshake */
  secureContext?: SecureContext
  /** the name in the server's certificate, if it differs from the host */
  certifiedAs?: string
  pinned?: Trust['pinned']
  /** replaces the usual verification of the certificate */
  verify?: Verify
}

export interface HttpRequest {
  method: string
  path: string
  headers?: Record<string, string>
  body?: string
}

export interface HttpResponse {
  status: number
  headers: IncomingHttpHeaders
  body: string
}

/** A response or an error. If `sent` is false, no part of the request can have reached the product. */
export type HttpExchange = { answer: HttpResponse } | { error: string; sent: boolean }

/** The timeouts for connecting (including TLS) and for the response. */
export interface HttpTimeouts {
  connectMs: number
  answerMs: number
}

/**
 * For the workload. Connecting on a LAN takes about 10 ms, and a long connect timeout would notice a recovery late. The
 * response timeout is typical of users' scripts, and longer than a switchover.
 */
export const brisk: HttpTimeouts = { connectMs: 1000, answerMs: 10_000 }
/** For requests that must succeed even on a busy machine. */
export const longTimeouts: HttpTimeouts = { connectMs: 10_000, answerMs: 30_000 }

/** Network and product errors are results, not rejections. */
export async function exchangeHttp(
  place: HttpPlace,
  wanted: HttpRequest,
  { connectMs, answerMs }: HttpTimeouts,
  signal?: AbortSignal,
): Promise<HttpExchange> {
  // The tape has it in the form of a probe's response, so that either may answer the other's request.
  const outcome = await taped<HttpResponse | { error: string; sent: boolean }>(
    () => httpQuestion({ ...place, ...wanted, secure: place.secureContext !== undefined }),
    async () => {
      const socket = await connected(place, connectMs, signal)
      if (!('write' in socket)) return { error: socket.error, sent: false }
      const ended = await answered(socket, place, wanted, answerMs, signal)
      return 'answer' in ended ? ended.answer : ended
    },
    ended => ({
      answer: 'error' in ended && ended.error === abortedError ? { ...ended, error: 'timeout' } : ended,
      secrets: sessionsIn(wanted, 'error' in ended ? undefined : ended),
    }),
  )
  return 'error' in outcome ? outcome : { answer: outcome }
}

/** Like `exchangeHttp`, but takes the address, the server's name and the path from a URL, and has one time limit. */
export async function exchangeAt(
  url: URL,
  { method, headers, body, ...tls }: Omit<HttpRequest, 'path'> & Omit<HttpPlace, 'host' | 'port'>,
  limitMs: number,
  signal: AbortSignal,
): Promise<HttpExchange | { expired: Error }> {
  const host = url.hostname.replace(/^\[(.*)\]$/, '$1')
  const place: HttpPlace =
    url.protocol === 'http:'
      ? { host, port: Number(url.port || 80) }
      : {
          host,
          port: Number(url.port || 443),
          ...tls,
          secureContext: tls.secureContext ?? tlsContext({}),
          certifiedAs: tls.certifiedAs ?? (isIP(host) ? undefined : host),
        }
  const wanted = { method, path: url.pathname + url.search, headers: { host: url.host, ...headers }, body }
  using limit = limited(limitMs, signal)
  const outcome = await exchangeHttp(place, wanted, { connectMs: limitMs, answerMs: limitMs }, limit.signal)
  if ('answer' in outcome) return outcome
  signal.throwIfAborted()
  return limit.expired ? { expired: limit.signal.reason as Error } : outcome
}

const abortedError = 'told to stop'

/** Keeps a response as evidence of the current step. Do not use it for a login, whose response contains the session. */
export function noteAnswer({ method, path }: Pick<HttpRequest, 'method' | 'path'>, outcome: HttpExchange): void {
  if ('error' in outcome && outcome.error === abortedError) return
  const title = `${method} ${path}`
  const text = (): string =>
    'error' in outcome ? `(${outcome.error})` : `http ${outcome.answer.status}\n\n${inLines(outcome.answer.body)}`
  note(title, { title, text: () => asEvidence(text()) })
}

function inLines(body: string): string {
  try {
    return JSON.stringify(JSON.parse(body), undefined, 2)
  } catch {
    return body
  }
}

function connected(
  { host, port, secureContext, certifiedAs, pinned, verify = trusting({ host, port }, pinned) }: HttpPlace,
  limitMs: number,
  signal: AbortSignal | undefined,
): Promise<Socket | { error: string }> {
  return new Promise(resolve => {
    // No part of the request has been written before this.
    const ready = (): void => {
      settle()
      resolve(socket)
    }
    const name = certifiedAs === undefined ? {} : { servername: certifiedAs }
    const socket = secureContext
      ? connectVerified({ host, port, secureContext, ...name }, verify, ready)
      : connect({ host, port }, ready)
    const failed = (error: string): void => {
      settle()
      socket.on('error', () => undefined)
      socket.destroy()
      resolve({ error })
    }
    const limit = setTimeout(() => failed('timeout'), limitMs)
    const stop = (): void => failed(abortedError)
    const settle = (): void => {
      clearTimeout(limit)
      signal?.removeEventListener('abort', stop)
      socket.removeAllListeners()
    }
    if (signal?.aborted) return stop()
    signal?.addEventListener('abort', stop, { once: true })
    socket.once('error', error => failed(wireWord(error)))
    socket.once('close', () => failed('reset'))
  })
}

function answered(
  socket: Socket,
  { host }: HttpPlace,
  { method, path, headers, body }: HttpRequest,
  limitMs: number,
  signal: AbortSignal | undefined,
): Promise<HttpExchange> {
  return new Promise(resolve => {
    const call = request({
      createConnection: () => socket,
      method,
      path,
      headers: {
        host,
        connection: 'close',
        ...headers,
        ...(body === undefined ? {} : { 'content-length': Buffer.byteLength(body) }),
      },
    })
    const settle = (outcome: HttpExchange): void => {
      clearTimeout(limit)
      signal?.removeEventListener('abort', stop)
      call.removeAllListeners()
      call.on('error', () => undefined)
      call.destroy()
      resolve(outcome)
    }
    const failed = (error: string): void => settle({ error, sent: true })
    const limit = setTimeout(() => failed('timeout'), limitMs)
    const stop = (): void => failed(abortedError)
    signal?.addEventListener('abort', stop, { once: true })
    call.once('error', error => failed(wireWord(error)))
    call.once('response', response => {
      let text = ''
      response.setEncoding('utf8').on('data', (part: string) => {
        text += part
      })
      response.once('error', error => failed(wireWord(error)))
      response.once('aborted', () => failed('reset'))
      response.once('end', () =>
        settle({ answer: { status: response.statusCode ?? 0, headers: response.headers, body: text } }),
      )
    })
    call.end(body)
  })
}
