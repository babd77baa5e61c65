// Describes endpoints, where clients connect and outages are measured, and classifies their answers.
import type { NotedEndpoint } from '../history/schema/run.ts'
import { ownerOf } from '../host/neighbours.ts'
import type { OpenSshHost, PodTarget } from '../target/target.ts'
import { affirms } from '../text/words.ts'
import type { ExactRead } from '../values/exact-read.ts'
import { unlessSlow, UserPattern } from '../text/user-pattern.ts'

/**
 * An address that clients connect to: a VIP, a virtual machine's GUI or API, or a port on a node. It is probed over
 * TCP, and optionally with HTTP or another request.
 */
export interface Endpoint {
  /** the prefix of its probes' names: `vip` gives `vip-tcp` and `vip-https` */
  name: string
  /**
   * the node that it belongs to; absent if the address moves between nodes. The first endpoint on a moving address also
   * names the ARP probe: `vip-arp`
   */
  node?: string
  /** the endpoints of single nodes, of which only the primary's answers. They are probed in place of `host` */
  anyOf?: Endpoint[]
  host: string
  port: number
  /** where this host's probes connect from: a jump host, or the client pod of these pods */
  via?: OpenSshHost | PodTarget
  /** the Kubernetes Service that it is, and the number of members that this led to at the start */
  service?: { name: string; address: string; backends: number }
  /** the interval between connection attempts, which is the margin of error of a measured outage */
  everyMs: number
  http?: EndpointHttp
  /** a request in a protocol other than HTTP */
  exchange?: EndpointExchange
  /** count a connection that the server closes immediately as a failure; for endpoints probed by TCP only */
  mustStayOpen?: true
  /** the target's commands log in here, so MySQL does not block a host for its bare connections */
  hasLogins?: true
  /** also send the request on a keep-alive connection with this timeout, as the probe `NAME-kept` */
  kept?: { timeoutMs: number }
}

/** The error of a connection that was accepted, and closed before the server had sent anything. */
export const closedAtOnce = 'closed at once'

/** A raw request. Samples of `NAME-reply` (TCP), `NAME-udp` or `NAME-ping` hold a `Reply`. */
export interface EndpointExchange {
  over: 'tcp' | 'udp' | 'ping'
  everyMs: number
  sendHex?: string
  /** what a good reply contains; if absent, any reply is good */
  expectHex?: string
  /** it was written as text, so it is matched by words */
  expectsText?: true
  /** the values that a good reply has */
  exact?: ExactRead
  /** a DNS lookup to send instead, and the address that it must return */
  lookup?: { name: string; address?: string }
}

export interface Reply {
  replied: true
  /** why the reply counts as a failure; completes "answers …": `without the expected text` */
  wrong?: string
}

/** An HTTP request. Samples of `NAME-https` or `NAME-http` hold an `HttpAnswer`. */
export interface EndpointHttp {
  secure: boolean
  /** trusted CA certificates in PEM; default: the system's */
  ca?: string
  /** the name in the endpoint's certificate, if it differs from the host */
  certifiedAs?: string
  /** the fingerprints of certificates to trust anyway */
  pinned?: string[] | undefined
  /** the client's certificate and its private key, in PEM */
  client?: { cert: string; key: string; passphrase?: string }
  path: string
  /**
   * alternative paths for other releases of the product; the probe moves to the next one after an answer that is
   * neither good nor a server error (5xx)
   */
  orPaths?: string[]
  /** the request's body; in JSON unless `headers` say otherwise */
  post?: string
  /** default: POST if there is a body, otherwise GET */
  method?: string
  /** names are in lower case */
  headers?: Record<string, string>
  /** the request contains secrets, so it is sent only from the test host */
  confidential?: true
  /** follow redirects within the endpoint, and judge the final answer */
  followRedirects?: true
  /** text that a good answer contains */
  expect?: string
  /** the values that a good answer has. Only the test host can read them */
  exact?: ExactRead
  everyMs: number
  /** statuses that count as good in addition to 2xx and 3xx, such as 403 for a request without a login */
  serves?: number[]
  /**
   * how to identify the server that answered: by the pattern's first group in the body, or by the node whose network
   * card has the endpoint's address. An answer that does not match a `required` pattern is wrong
   */
  server?: { pattern: string; required?: true } | { cards: Record<string, string> }
}

/**
 * What shows that an endpoint serves: a TCP connection that stays open, an HTTP status, any reply, a reply with the
 * expected content, a command that exits 0, or the reply to a ping.
 */
export type EndpointEvidence = 'connection' | 'status' | 'reply' | 'content' | 'command' | 'ping'

/** An endpoint as recorded in the run event, so that checks know which probes to expect. */
export type { NotedEndpoint }

export interface HttpAnswer {
  status: number
  server: string | null
  /** the path that redirects led to, or the URL of one that was not followed */
  redirect?: string
  /** the status counts as good because the endpoint's `serves` lists it */
  serves?: true
  /** why it is a failure despite its status; completes "answers …": `200 without the expected text` */
  wrong?: string
}

/** The name of the probe that sends the endpoint's request; undefined if it is probed by TCP only. */
export function requestProbeOf({ name, http, exchange }: Endpoint): string | undefined {
  if (http) return `${name}-${http.secure ? 'https' : 'http'}`
  return exchange && `${name}-${exchange.over === 'tcp' ? 'reply' : exchange.over}`
}

/** Whether its address belongs to no single node. */
export function isMoving({ node, anyOf }: Endpoint): boolean {
  return node === undefined && !anyOf
}

/** The first endpoint on each moving address. */
export function movingAddressesOf(endpoints: Endpoint[]): Endpoint[] {
  const moving = endpoints.filter(isMoving)
  return moving.filter(({ host }, index) => moving.findIndex(other => other.host === host) === index)
}

/** Whether it has the probe `NAME-tcp`. */
export function takesConnections({ exchange }: Pick<Endpoint, 'exchange'>): boolean {
  return (exchange?.over ?? 'tcp') === 'tcp'
}

/** Whether a client got what it asked for. */
export function isServed(answer: Pick<HttpAnswer, 'status' | 'serves' | 'wrong'> | Reply): boolean {
  if (answer.wrong !== undefined) return false
  return 'replied' in answer || answer.serves === true || (answer.status >= 200 && answer.status < 400)
}

/** Whether the status suggests that the path does not exist: a 404, or a catch-all page for unknown paths. */
export function isElsewhere({ serves = [] }: Pick<EndpointHttp, 'serves'>, status: number): boolean {
  return status < 500 && !serves.includes(status)
}

/** Classifies an HTTP response, and identifies the server that sent it. */
export function answerIn(
  { serves = [], server, expect = '' }: Pick<EndpointHttp, 'serves' | 'server' | 'expect'>,
  { status, body, host }: { status: number; body: string; host: string },
  hasExpected = (): boolean => expect === '' || affirms(body, expect),
): HttpAnswer {
  const matchOf = (pattern: string): RegExpExecArray | null | undefined =>
    unlessSlow(
      () => new UserPattern(pattern).exec(body),
      () => undefined,
    )
  const match = server && 'pattern' in server ? matchOf(server.pattern) : undefined
  const said = server && 'cards' in server ? ownerOf(host, server.cards) : match?.[1]
  const answer: HttpAnswer = { status, server: said ?? null, ...(serves.includes(status) ? { serves: true } : {}) }
  if (!isServed(answer)) return answer
  if (!hasExpected()) return { ...answer, wrong: `${status} without the expected text` }
  const unmatched = server && 'pattern' in server && server.required && !match
  return unmatched ? { ...answer, wrong: `${status} with text that instancePattern does not match` } : answer
}
