// Defines how a system presents its samples, so that the reports and the live view need no knowledge of any product.
import { isServed, type HttpAnswer, type Reply } from './endpoints/endpoint.ts'
import type { RunEvent, SampleEvent } from './history/history.ts'
import { message } from './message.ts'

/**
 * How one sample is displayed. The report's timeline has a row for each `name` and `by`, and merges equal neighbouring
 * samples. The live view has one line for each `name`.
 */
export interface Lane {
  /** the row's group: endpoints (`door`) come first, then nodes, their replication, and the cluster */
  about: 'door' | 'node' | 'replication' | 'cluster'
  /** what was sampled: `VIP`, `primary-node`, `alarms` */
  name: string
  /** how it was sampled: `by TCP from the client`, `by SQL`; empty if there is only one way */
  by: string
  style: Style
  /** a few words: `answers`, `standby`, `Degraded` */
  text: string
  /** detail that only the timeline shows */
  more?: string
  /** for an endpoint or the cluster: the primary according to this sample, whose colour the row gets */
  holder?: string
  /** the node, address or endpoint that this node replicates from; a node's name gives the row its colour */
  upstream?: string
  /** underlined, because the node has an exclusive resource such as the VIP */
  marked?: boolean
  /** draw every sample with its latency; for endpoints, which are probed every few milliseconds */
  every?: true
  /** a slow source, which is shown only if nothing else samples `name`, because it would lag behind the others */
  fallback?: true
}

export type Style = 'active' | 'standby' | 'down' | 'good' | 'warning' | 'bad'

/** What clients write into the product. */
export interface Writes {
  /** the operations, by their names in a history */
  create: string
  read: string
  /** the singular noun for what they create; the plural adds an s */
  thing: string
  /** the clients' name in a history */
  clients: string
}

export interface Presentation {
  /** the product's display name; absent for a generic cluster */
  product?: string
  /** How a sample is displayed, or undefined to hide it. May throw on an unknown value. */
  present(sample: SampleEvent): Lane | undefined
  /** what a style means for this product, if its name does not say enough */
  legend: Partial<Record<Style | 'marked', string>>
  /** the most important first */
  allWrites: readonly Writes[]
  /** The addresses that clients connect to. */
  addresses(target: RunEvent['target']): { name: string; address: string }[]
}

/**
 * Presents a sample of an endpoint probe such as `vip-tcp`, and returns undefined for other probes. `called` maps
 * endpoints to display names: `{ vip: 'VIP' }`. A per-node endpoint also shows the node's name.
 */
export function presentEndpoint(sample: SampleEvent, called: Readonly<Record<string, string>>): Lane | undefined {
  const { probe, node, from, value, error } = sample
  const [, endpoint = '', protocol = ''] = endpointProbe.exec(probe) ?? []
  const named = Object.hasOwn(called, endpoint) ? called[endpoint] : undefined
  if (named === undefined) return undefined
  const lane = {
    about: 'door' as const,
    name: node === undefined ? named : `${named} ${node}`.trim(),
    by: `${askedBy[protocol] ?? `by ${protocol.toUpperCase()}`}${sayOrigin(from)}`,
  }
  if (protocol === 'tcp') return { ...lane, every: true, ...(error === undefined ? answers : silent(error)) }
  if (error !== undefined) return { ...lane, ...silent(error) }
  const { status, server = null, wrong } = value as Partial<HttpAnswer>
  const good = isServed(value as HttpAnswer | Reply)
  return {
    ...lane,
    style: good ? 'good' : 'bad',
    text: sayAnswer(good ? undefined : String(wrong ?? status), server),
    ...(good && server !== null ? { holder: server } : {}),
  }
}

/**
 * An observer's id in words: `vip-tcp from client` is `the TCP probe of vip from the client`. Others stay as they are.
 */
export function sayObserver(id: string): string {
  const [, probe = '', node, from] = /^(\S+)(?: of (.+))? from (\S+)$/.exec(id) ?? []
  const [, endpoint, protocol = ''] = endpointProbe.exec(probe) ?? []
  if (endpoint === undefined) return id
  const what = probeWords[protocol] ?? `${protocol.toUpperCase()} probe of`
  return `the ${what} ${endpoint}${node === undefined ? '' : ` on ${node}`}${sayOrigin(from)}`
}

/** Probes run on the test host unless they say otherwise. */
function sayOrigin(from: string | undefined): string {
  return from === undefined || from === 'harness' ? '' : ` from the ${from}`
}

/** `status` is given only for a bad answer. */
function sayAnswer(status: string | undefined, node: string | null): string {
  if (status === undefined)
    return node === null ? answers.text : message('state.answers-from-node', 'answers from {node}', { node })
  return node === null
    ? message('state.answers-status', 'answers {status}', { status })
    : message('state.answers-status-from', 'answers {status} from {node}', { status, node })
}

/** Splits the name of an endpoint's probe into the endpoint and the protocol. */
export const endpointProbe = /^(.+)-(tcp|https?|reply|udp|ping|command|kept)$/

const askedBy: Record<string, string> = {
  reply: 'by request',
  ping: 'by ping',
  command: 'by command',
  kept: 'on a kept-alive connection',
}
const probeWords: Record<string, string> = {
  reply: 'probe of',
  ping: 'ping of',
  command: 'probe of',
  kept: 'kept-alive connection to',
}
const answers = { style: 'good', text: message('state.answers', 'answers') } as const
const silent = (error: string) =>
  ({ style: 'bad', text: message('state.no-answer', 'no answer'), more: error }) as const

/** The outcome of all writes that clients attempted. */
export interface Tally {
  /** the noun for one record, as in `Writes` */
  thing: string
  acknowledged: number
  /** provably never written */
  refused: number
  /** sent but not answered, so they may or may not be stored */
  unknown: number
  /** acknowledged but missing when read back; null if nothing was read back */
  lost: string[] | null
  /** the nodes whose own copy lacks acknowledged records that clients can read; those do not count as lost */
  staleCopies?: string[]
  /** the writes between a failover and the heal; present if some of them were not acknowledged */
  afterFailover?: Share
  /** present if the target sets `limits.dataLoss` or records were lost, unless no fault on the primary explains that */
  dataLoss?: DataLoss
}

/** The longest time of acknowledged writes that one fault lost, against the recovery point objective (RPO). */
export interface DataLoss {
  ms: number
  limitMs: number
  /** every loss is within the limit */
  accepted: boolean
}

/** How many of some operations failed. */
export interface Share {
  failed: number
  attempts: number
}

/** `25 of 90 (28 %)` */
export function sayShare({ failed, attempts }: Share): string {
  return `${failed} of ${attempts}${failed > 0 ? ` (${Math.max(1, Math.round((100 * failed) / attempts))} %)` : ''}`
}
