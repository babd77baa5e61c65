// Probes an endpoint over HTTP: whether it answers, which server does, and whether its certificate is valid.
import { readableOf } from '../access/http/html-layout.ts'
import { Agent as HttpAgent, type IncomingHttpHeaders } from 'node:http'
import { Agent as HttpsAgent } from 'node:https'
import { tlsContext } from '../access/http/tls-context.ts'
import { answerIn, isElsewhere, isServed, type Endpoint, type EndpointHttp } from '../endpoints/endpoint.ts'
import { now } from '../time/clock.ts'
import { answerMs, samplerFor, type Ask, type KeptClient, type Sampler, type Recording } from './client.ts'
import { routed, routeThrough, type Place } from './connect.ts'
import { send, type Request, type Response } from './http-request.ts'
import { passwordTrial } from '../access/password-trial.ts'
import { limited } from '../time/deadline.ts'
import { hasExpectedBody } from './expected-text.ts'
import { wrongValueIn } from './expected-values.ts'
import { isReplaying } from '../tape.ts'
import { bracketed } from '../text/ip-address.ts'

type Answered = Exclude<Response, { error: string }>

/** More redirects than this are a loop. */
const mostRedirects = 5
/** How long a request waits for another one, or for a page, that is trying the same password. */
const turnLimitMs = 20_000

/** Sends one request per tick, each on a new connection. */
export function http(
  endpoint: Place & Pick<Endpoint, 'name' | 'node'>,
  request: EndpointHttp,
  recording: Recording & { onHeaders?: (headers: IncomingHttpHeaders, askedAt: number) => void },
): Sampler {
  const agent = agentFor(endpoint, request, { keepAlive: false })
  const ask = asking(endpoint, request, async request => {
    const askedAt = now(recording.clock)
    const response = await send(request, { agent, limitMs: answerMs, keep: false })
    if ('headers' in response) recording.onHeaders?.(response.headers, askedAt)
    return response
  })
  return samplerFor(ask, `${endpoint.name}-${request.secure ? 'https' : 'http'}`, endpoint.node, recording)
}

/** Like any pool, it repeats a request on a new connection if the old one turns out to be closed. */
export function keptHttp(place: Place, request: EndpointHttp, timeoutMs: number): KeptClient {
  const agent = agentFor(place, request, { keepAlive: true })
  const way = { agent, limitMs: timeoutMs, keep: true }
  let closed = false
  const ask = asking(place, request, async request => {
    // The previous answer is endless or huge, so its connection will not become free.
    for (const busy of Object.values(agent.sockets).flat()) busy?.destroy()
    const response = await send(request, way)
    return 'error' in response && response.stale && !closed ? send(request, way) : response
  })
  return {
    ask,
    close() {
      closed = true
      agent.destroy()
    },
  }
}

/** Sends one request on a new connection, and returns the last response with up to 1 MiB of its body. */
export async function responseAt(place: Place, request: EndpointHttp, limitMs: number): Promise<Response> {
  if (place.via && !isReplaying()) await routeThrough(place.via).ready()
  const way = { agent: agentFor(place, request, { keepAlive: false }), limitMs, keep: false }
  let last: Response | undefined
  // With an expected text and a pattern, the body is read to its end.
  const answer = await asking(
    place,
    { ...request, expect: '', server: { pattern: '' } },
    async one => (last = await send(one, way)),
  )()
  return answer && 'error' in answer ? answer : (last ?? { error: 'no response' })
}

/** No TLS session is resumed, so every new connection verifies the certificate. */
export function agentFor(place: Place, request: Request['http'], { keepAlive }: { keepAlive: boolean }): HttpAgent {
  const agent = request.secure
    ? new HttpsAgent({ keepAlive, maxCachedSessions: 0, secureContext: tlsContext(request) })
    : new HttpAgent({ keepAlive })
  return routed(agent, place, request)
}

function asking({ host, port }: Place, http: EndpointHttp, sendOne: (request: Request) => Promise<Response>): Ask {
  const paths = [http.path, ...(http.orPaths ?? [])]
  return async () => {
    const [path = http.path] = paths
    let request: Request = { host, port, http, path, method: methodOf(http), body: http.post }
    for (let redirects = 0; ; redirects += 1) {
      const response = await unlessRejected(request, sendOne)
      if ('error' in response) return { error: response.error }
      const { status, body } = response
      if (paths.length > 1 && isElsewhere(http, status)) {
        // Several requests may be in flight, and only the first may advance to the next path.
        if (path === paths[0]) paths.shift()
        return undefined
      }
      // The path exists, so stop trying others: any later error comes from the service itself.
      if (status < 500) paths.splice(0, Infinity, path)
      const next = redirected(request, response)
      const { expect = '' } = http
      const hasExpected = (): boolean =>
        hasExpectedBody(body, expect, `${port} ${path}`, response.headers['content-type'])
      if (!next) {
        const target = targetOf(request, response)
        const redirect = target ? target.origin + target.pathname : redirects > 0 ? request.path : undefined
        const value = {
          ...answerIn(http, { status, body, host }, hasExpected),
          // A query or a `;jsessionid` changes with each request, and may be a secret.
          ...(redirect !== undefined && { redirect: redirect.replace(/[?;].*/s, '') }),
        }
        if (isServed(value) && !value.serves && target && onlyForwards(request, target))
          return { value: { ...value, wrong: `${status} and only forwards to ${value.redirect}` } }
        const wrong = isServed(value) && http.exact ? wrongValueIn(readableOf(response), http.exact) : undefined
        return { value: wrong === undefined ? value : { ...value, wrong: `${status} ${wrong}` } }
      }
      if (redirects === mostRedirects) return { value: { status, server: null, wrong: `${status} in a redirect loop` } }
      request = next
    }
  }
}

/** Probes send many requests a second, so a wrong password would lock its account at once. */
export async function unlessRejected(
  request: Request,
  sendOne: (request: Request) => Promise<Response>,
): Promise<Response> {
  const { host, port, path, http } = request
  const basic = /^Basic (.+)/.exec(http.headers?.authorization ?? '')?.[1]
  if (basic === undefined || http.serves?.includes(401)) return sendOne(request)
  const [user, password = ''] = Buffer.from(basic, 'base64').toString().split(/:(.*)/s)
  using limit = limited(turnLimitMs)
  const credentials = { account: `web ${user}`, place: `${host}:${port}${path}`, password }
  using trial = await passwordTrial(credentials, limit.signal).catch(() => undefined)
  if (!trial) return { error: 'timeout' }
  if (trial.refusal !== undefined) return { error: 'refused login' }
  const response = await sendOne(request)
  if ('error' in response) return response
  const { status } = response
  const serves = http.serves?.includes(status) ? true : undefined
  if (isServed({ status, serves }) && !redirected(request, response)) trial.accepted()
  else if (status === 401) trial.rejected('http 401')
  // Some servers answer a wrong password with 403, and some standbys answer every request with it.
  else if (status === 403) trial.doubted('http 403')
  else trial.undecided()
  return response
}

export function methodOf({ method, post }: EndpointHttp): string {
  return method ?? (post === undefined ? 'GET' : 'POST')
}

/** Follows redirects only within the endpoint, so that other servers get neither credentials nor probe traffic. */
function redirected(request: Request, response: Answered): Request | undefined {
  const { http, method } = request
  const { status } = response
  const target = targetOf(request, response)
  if (!http.followRedirects || !target || http.serves?.includes(status)) return undefined
  if (!ownUrlsOf(request).some(({ origin }) => origin === target.origin)) return undefined
  // Browsers and curl repeat method and body only after 307 and 308 (RFC 9110, 15.4).
  const asGet = status < 307 && method !== 'HEAD' ? { method: 'GET', body: undefined } : {}
  return { ...request, path: target.pathname + target.search, ...asGet }
}

function targetOf(request: Request, { status, headers: { location } }: Answered): URL | undefined {
  const isRedirect = status >= 300 && status < 400 && location !== undefined
  return isRedirect ? (URL.parse(location, ownUrlsOf(request)[0]) ?? undefined) : undefined
}

/** A load balancer sends clients on to HTTPS, or to the same page at another name, even if it has no backend. */
function onlyForwards(request: Request, target: URL): boolean {
  const isSame = ({ hostname, pathname }: URL): boolean => hostname === target.hostname || pathname === target.pathname
  return request.http.followRedirects === true && ownUrlsOf(request).some(isSame)
}

/** The request's URL by the name in its Host header, and by its address. */
function ownUrlsOf({ http, host, port, path }: Request): URL[] {
  const address = `${bracketed(host)}:${port}`
  const scheme = http.secure ? 'https' : 'http'
  return [http.headers?.host ?? address, address].flatMap(name => URL.parse(`${scheme}://${name}${path}`) ?? [])
}
