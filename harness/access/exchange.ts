// One HTTP request on a connection of its own, and how far it got: that decides what it may have done.
import { request, type IncomingHttpHeaders } from 'node:http'
import { connect, type Socket } from 'node:net'
import { connect as connectTls, type SecureContext } from 'node:tls'
import { note } from '../steps/notes.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import { asEvidence } from './secrets-in-text.ts'

export interface HttpPlace {
  host: string
  port: number
  /**
   * For HTTPS: whose certificates are believed; made once, because reading certificates costs more than a handshake.
   * Absent for plain HTTP.
   */
  secureContext?: SecureContext
  /** the name to which its certificate is made out, where that is not the host */
  certifiedAs?: string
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

/** `sent`: some of the request may have reached the product. Without it, certainly nothing has. */
export type HttpExchange = { answer: HttpResponse } | { error: string; sent: boolean }

/** How long a client waits for a connection, with TLS where there is that, and then for the answer, in ms. */
export interface HttpTimeouts {
  connectMs: number
  answerMs: number
}

/**
 * TCP and TLS on a LAN take some 10 ms: a client that waited longer for them would learn late that it is served again,
 * and nothing was sent yet. For an answer it waits as long as people's scripts do, and longer than a planned handover
 * takes.
 */
export const brisk: HttpTimeouts = { connectMs: 1000, answerMs: 10_000 }
/** For what has to come, however busy the machine is. */
export const longTimeouts: HttpTimeouts = { connectMs: 10_000, answerMs: 30_000 }

/** Never rejects for what network or product do. */
export async function exchangeHttp(
  place: HttpPlace,
  wanted: HttpRequest,
  { connectMs, answerMs }: HttpTimeouts,
  signal?: AbortSignal,
): Promise<HttpExchange> {
  const socket = await connected(place, connectMs, signal)
  if (!('write' in socket)) return { error: socket.error, sent: false }
  return answered(socket, place, wanted, answerMs, signal)
}

const toldToStop = 'told to stop'

/** An answer is evidence of the step that asks. Not for a log-in: it answers with a session that nobody else may use. */
export function noteAnswer({ method, path }: Pick<HttpRequest, 'method' | 'path'>, outcome: HttpExchange): void {
  if ('error' in outcome && outcome.error === toldToStop) return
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
  { host, port, secureContext, certifiedAs }: HttpPlace,
  limitMs: number,
  signal: AbortSignal | undefined,
): Promise<Socket | { error: string }> {
  return new Promise(resolve => {
    const socket = secureContext
      ? connectTls({ host, port, secureContext, ...(certifiedAs === undefined ? {} : { servername: certifiedAs }) })
      : connect({ host, port })
    const failed = (error: string): void => {
      settle()
      socket.on('error', () => undefined)
      socket.destroy()
      resolve({ error })
    }
    const limit = setTimeout(() => failed('timeout'), limitMs)
    const stop = (): void => failed(toldToStop)
    const settle = (): void => {
      clearTimeout(limit)
      signal?.removeEventListener('abort', stop)
      socket.removeAllListeners()
    }
    if (signal?.aborted) return stop()
    signal?.addEventListener('abort', stop, { once: true })
    socket.once('error', error => failed(wireWord(error)))
    socket.once('close', () => failed('reset'))
    // Before this nothing of the request has been written.
    socket.once(secureContext ? 'secureConnect' : 'connect', () => {
      settle()
      resolve(socket)
    })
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
    const stop = (): void => failed(toldToStop)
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
