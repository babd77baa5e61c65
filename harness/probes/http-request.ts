// Sends one HTTP request with timeouts, and reads only as much of the response as is needed to judge it.
import {
  request as httpRequest,
  type Agent,
  type ClientRequest,
  type IncomingHttpHeaders,
  type IncomingMessage,
} from 'node:http'
import { request as httpsRequest } from 'node:https'
import type { EndpointHttp } from '../endpoints/endpoint.ts'
import { wireWord } from '../endpoints/wire-error.ts'
import { giveUpAfter } from './schedule.ts'
import { connectMs } from './tcp.ts'
import { searchedText } from './expected-text.ts'
import { affirms } from '../text/words.ts'
import { httpQuestion, sessionsIn } from '../access/http/taped-request.ts'
import { taped } from '../tape.ts'

export interface Request {
  host: string
  port: number
  http: Omit<EndpointHttp, 'everyMs'>
  method: string
  path: string
  body: string | undefined
}

export type Response =
  | { status: number; headers: IncomingHttpHeaders; body: string }
  | {
      error: string
      /** a reused connection was closed before any response arrived */
      stale?: boolean
      /** Node's code for the error */
      code?: string
    }

interface SendOptions {
  agent: Agent
  connectLimitMs?: number
  /** starts once connected */
  limitMs: number
  /** the connection returns to the agent after the response */
  keep: boolean
  signal?: AbortSignal
  /** called when the TCP connection is made, before any TLS handshake */
  onConnect?: () => void
}

/** How many characters of the body are searched. The server's name comes early, but expected text may be anywhere. */
const bodyMax = { server: 64 * 1024, text: 1024 * 1024 }

/** Network errors are results, not rejections. */
export function send(request: Request, options: SendOptions): Promise<Response> {
  const { secure, headers, expect } = request.http
  const only = wantsAll(request.http) ? undefined : expect === undefined ? 'the status' : `the text ${expect}`
  return taped(
    () => ({ ...httpQuestion({ ...request, secure, headers }), only }),
    () => sendNow(request, options),
    response => ({
      answer: response,
      isWhole: 'error' in response || (expect !== undefined && !response.body.includes(expect)),
      secrets: sessionsIn({ headers, body: request.body }, 'error' in response ? undefined : response),
    }),
  )
}

function sendNow(
  request: Request,
  { agent, connectLimitMs = connectMs, limitMs, keep, signal, onConnect }: SendOptions,
): Promise<Response> {
  return new Promise<Response>(resolve => {
    const call = begin(request, agent, signal)
    let stopWaiting = giveUpAfter(connectLimitMs, () => end({ error: 'timeout' }))
    const end = (response: Response): void => {
      stopWaiting()
      if (!keep || 'error' in response) call.destroy()
      // The agent takes a connection back only after the last events of its answer.
      if (keep) setImmediate(resolve, response)
      else resolve(response)
    }
    const connected = (): void => {
      onConnect?.()
      stopWaiting()
      stopWaiting = giveUpAfter(limitMs, () => end({ error: 'timeout' }))
    }
    call.once('socket', socket => (call.reusedSocket ? connected() : socket.once('connect', connected)))
    call.once('response', response => {
      const { statusCode: status = 0, headers } = response
      readBody(response, request.http, body =>
        end(body === undefined ? { error: 'truncated' } : { status, headers, body }),
      )
    })
    call.on('error', (error: NodeJS.ErrnoException) =>
      end({ error: wireWord(error), stale: call.reusedSocket, code: error.code }),
    )
    call.end(request.body)
    // Node throws at once for a header that cannot be sent.
  }).catch((error: unknown) => ({ error: wireWord(error) }))
}

function begin(
  { host, port, http, method, path, body }: Request,
  agent: Agent,
  signal: AbortSignal | undefined,
): ClientRequest {
  const content =
    body === undefined ? {} : { 'content-type': 'application/json', 'content-length': Buffer.byteLength(body) }
  return (http.secure ? httpsRequest : httpRequest)({
    host,
    port,
    path,
    method,
    agent,
    signal,
    headers: { ...content, ...http.headers },
    ...(http.certifiedAs === undefined ? {} : { servername: http.certifiedAs }),
  })
}

/**
 * A response must arrive completely, or its text is undefined, if its values are read, or if it has a Content-Length
 * and `expect`. For any other response the text so far counts, and the rest is discarded.
 */
function readBody(response: IncomingMessage, http: Request['http'], then: (text?: string) => void): void {
  const { exact, expect = exact && '' } = http
  const most = expect === undefined ? bodyMax.server : bodyMax.text
  const mustBeComplete = expect !== undefined && Number(response.headers['content-length']) < most
  let text = ''
  const done = (): void => {
    response.off('data', take).off('close', done).resume()
    then((mustBeComplete || exact) && !response.complete ? undefined : text)
  }
  const type = response.headers['content-type']
  const decoder = decoderFor(type)
  // The next part could continue the last word.
  const isEnough = (words: string): boolean =>
    text.includes(words) && affirms(searchedText(`${text}_`, words, type), words)
  const take = (part: Buffer): void => {
    text += decoder.decode(part, { stream: true })
    if (mustBeComplete) return
    if (text.length >= most || (!wantsAll(http) && isEnough(expect ?? ''))) done()
  }
  response.on('error', () => undefined)
  if (expect === undefined && !wantsAll(http)) return done()
  response.on('data', take).once('close', done)
}

function wantsAll({ exact, server }: Request['http']): boolean {
  return exact !== undefined || (server !== undefined && 'pattern' in server)
}

/** Servers declare ISO-8859-1 by default even for UTF-8, so only other character sets are believed. */
function decoderFor(contentType = ''): TextDecoder {
  try {
    return new TextDecoder(/charset="?(?!iso-8859-1\b)([\w-]+)/i.exec(contentType)?.[1])
  } catch {
    return new TextDecoder()
  }
}
