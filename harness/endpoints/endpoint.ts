// Where clients come in: what an outage is measured at.
import { ownerOf } from '../host/neighbours.ts'

/**
 * Where clients come in: a virtual address that moves, the GUI or the API of a virtual machine, a node's own address.
 * It is watched by TCP, and by HTTP where an answer tells more than a connection.
 */
export interface Endpoint {
  /** Its probes are called by it: `vip` is watched as `vip-tcp` and `vip-https`, from here and from the client. */
  name: string
  /**
   * the node whose own it is; absent where it moves. The first door at an address that moves also names the looks for
   * its owner on the wire: `vip-arp`
   */
  node?: string
  host: string
  port: number
  /** how often a connection is tried, in ms: the error of a measured outage */
  everyMs: number
  http?: EndpointHttp
  /** a request in another protocol than HTTP */
  exchange?: EndpointExchange
  /** a connection that the server closes at once is no service; for endpoints at which nothing else is asked */
  mustStayOpen?: true
  /** its request is also sent on a kept-alive connection, as `NAME-kept`, by a client with this timeout */
  kept?: { timeoutMs: number }
}

/** The error of a connection that was accepted, and closed before the server had sent anything. */
export const closedAtOnce = 'closed at once'

/** Samples of `NAME-reply` (over TCP) or `NAME-udp` have a Reply as their value. Over UDP there is no `NAME-tcp`. */
export interface EndpointExchange {
  over: 'tcp' | 'udp'
  everyMs: number
  sendHex?: string
  /** what a good reply contains; absent: any reply is good */
  expectHex?: string
  /** a DNS lookup in place of those two, and the address that it has to find */
  lookup?: { name: string; address?: string }
}

export interface Reply {
  replied: true
  /** why it is no service; completes "answers …": `without the expected text` */
  wrong?: string
}

/** Samples of `NAME-https` (or `NAME-http`) have an HttpAnswer as their value. */
export interface EndpointHttp {
  secure: boolean
  /** certificates in PEM that are believed; absent: those of the system */
  ca?: string
  /** the name to which the door's certificate is made out, where that is not its host */
  certifiedAs?: string
  /** the client's certificate and its private key, in PEM */
  client?: { cert: string; key: string; passphrase?: string }
  path: string
  /**
   * where other releases have it: as long as an answer neither serves nor is an error of the server (5xx), the next one
   * is asked from then on
   */
  orPaths?: string[]
  /** the request's body; in JSON unless `headers` say otherwise */
  post?: string
  /** absent: POST if there is a body, else GET */
  method?: string
  /** by their names in lower case */
  headers?: Record<string, string>
  /** the request holds secrets, which must not leave this host for any machine but the endpoint */
  confidential?: true
  /** a redirect within the endpoint counts as the answer that it leads to */
  followRedirects?: true
  /** text that a good answer contains */
  expect?: string
  everyMs: number
  /** an answer with one of these says as well that it serves: 403 where nobody has logged in. 2xx and 3xx always do */
  serves?: number[]
  /**
   * tells who answered: the first group of the pattern in the answer's text, or the node whose network card has the
   * door's address, by the address of each; else `server` is null. An answer that lacks a `required` pattern is wrong
   */
  server?: { pattern: string; required?: true } | { cards: Record<string, string> }
}

/**
 * What shows that an endpoint serves: a TCP connection that stays open, an HTTP status, any reply, a reply with the
 * expected content, or a command that exits 0.
 */
export type EndpointEvidence = 'connection' | 'status' | 'reply' | 'content' | 'command'

/** An endpoint as the run event notes it, so that checks know which probes to expect. */
export interface NotedEndpoint {
  name: string
  /** HOST:PORT; absent for a command */
  address?: string
  node?: string
  http?: 'http' | 'https'
  /** the probe that asks it in place of HTTP: `NAME-reply` over TCP, `NAME-udp` or `NAME-command` */
  request?: 'reply' | 'udp' | 'command'
  /** `NAME-kept` asks on a kept-alive connection */
  kept?: true
  /** its requests are sent only from this host, never from the client machine */
  harnessOnly?: true
  evidence?: EndpointEvidence
}

export interface HttpAnswer {
  status: number
  server: string | null
  /** where that status does not say so by itself */
  serves?: true
  /** why it is no service in spite of its status; completes "answers …": `200 without the expected text` */
  wrong?: string
}

/** Whether a client got what it asked for. */
export function isServed(answer: Pick<HttpAnswer, 'status' | 'serves' | 'wrong'> | Reply): boolean {
  if (answer.wrong !== undefined) return false
  return 'replied' in answer || answer.serves === true || (answer.status >= 200 && answer.status < 400)
}

/** Whether a door answers that it has no such path: with 404, or with a page for whatever it does not know. */
export function isElsewhere({ serves = [] }: Pick<EndpointHttp, 'serves'>, status: number): boolean {
  return status < 500 && !serves.includes(status)
}

/** What an answer says, whoever gave it. */
export function answerIn(
  { serves = [], server, expect = '' }: Pick<EndpointHttp, 'serves' | 'server' | 'expect'>,
  { status, body, host }: { status: number; body: string; host: string },
): HttpAnswer {
  const said =
    server && ('pattern' in server ? new RegExp(server.pattern).exec(body)?.[1] : ownerOf(host, server.cards))
  const answer: HttpAnswer = { status, server: said ?? null, ...(serves.includes(status) ? { serves: true } : {}) }
  if (!isServed(answer)) return answer
  if (!body.includes(expect)) return { ...answer, wrong: `${status} without the expected text` }
  const unmatched = server && 'pattern' in server && server.required && !new RegExp(server.pattern).test(body)
  return unmatched ? { ...answer, wrong: `${status} with text that instancePattern does not match` } : answer
}
