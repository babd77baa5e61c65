// How a system speaks of itself in the reports and in the live view. Both draw lanes and count things; neither knows a
// product.
import { isServed, type HttpAnswer, type Reply } from './endpoints/endpoint.ts'
import type { RunEvent, SampleEvent } from './history/history.ts'
import { message } from './message.ts'

/**
 * What one reading of a probe says, for people. In the report's timeline each witness has a row, in which neighbouring
 * readings that say the same are one stretch; the live view has one line for each thing.
 */
export interface Lane {
  /** Rows of doors stand first, then those of the nodes, then those that speak of the cluster as a whole. */
  about: 'door' | 'node' | 'cluster'
  /** the thing: `VIP`, `primary-node`, `alarms` */
  name: string
  /** who says so: `by TCP from the client`, `by SQL`; empty where there is no other witness */
  by: string
  style: Style
  /** a few words: `answers`, `standby`, `Degraded` */
  text: string
  /** what only the timeline has room for */
  more?: string
  /**
   * Of a door, or of the cluster: the node that serves, by this reading. It is drawn in that node's colour, and a report
   * begins with who served.
   */
  holder?: string
  /** underlined: it has what only one may have, such as the VIP */
  marked?: boolean
  /** Every reading is drawn, with how long it took. For doors: they are asked every few milliseconds. */
  every?: true
}

export type Style = 'active' | 'standby' | 'down' | 'good' | 'warning' | 'bad'

/** What clients write into the product. */
export interface Writes {
  /** the operations, by their names in a history */
  create: string
  read: string
  /** one of what they create, for people; more of them have an s */
  thing: string
  /** who they are, by their names in a history */
  clients: string
}

export interface Presentation {
  /** the product's name, for people; absent where a target file describes the cluster */
  product?: string
  /** How a reading shows; undefined where it does not. A value that is not understood may throw. */
  present(sample: SampleEvent): Lane | undefined
  /** what a style means here, where that says more than its name */
  legend: Partial<Record<Style | 'marked', string>>
  /** the most important first */
  allWrites: readonly Writes[]
  /** where clients come in */
  addresses(target: RunEvent['target']): { name: string; address: string }[]
}

/**
 * How a door's probes show, `vip-tcp` and `vip-https`, where `called` is `{ vip: 'VIP' }`; undefined for any other
 * probe. A door of one node is called by the node as well.
 */
export function presentEndpoint(sample: SampleEvent, called: Readonly<Record<string, string>>): Lane | undefined {
  const { probe, node, from, value, error } = sample
  const [, endpoint = '', protocol = ''] = endpointProbe.exec(probe) ?? []
  const named = Object.hasOwn(called, endpoint) ? called[endpoint] : undefined
  if (named === undefined) return undefined
  const lane = {
    about: 'door' as const,
    name: node === undefined ? named : `${named} ${node}`.trim(),
    by: `${askedBy[protocol] ?? `by ${protocol.toUpperCase()}`}${from === undefined ? '' : ` from the ${from}`}`,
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

/** `status` is that of an answer that is no service. */
function sayAnswer(status: string | undefined, node: string | null): string {
  if (status === undefined)
    return node === null ? answers.text : message('state.answers-from-node', 'answers from {node}', { node })
  return node === null
    ? message('state.answers-status', 'answers {status}', { status })
    : message('state.answers-status-from', 'answers {status} from {node}', { status, node })
}

/** The name of an endpoint's probe: the endpoint, and how it is asked. */
export const endpointProbe = /^(.+)-(tcp|https?|reply|udp|command|kept)$/

const askedBy: Record<string, string> = { reply: 'by request', command: 'by command', kept: 'on a kept connection' }
const answers = { style: 'good', text: message('state.answers', 'answers') } as const
const silent = (error: string) =>
  ({ style: 'bad', text: message('state.no-answer', 'no answer'), more: error }) as const

/** What became of everything that clients tried to make. */
export interface Tally {
  /** one of them, as in `Writes` */
  thing: string
  acknowledged: number
  /** provably never made */
  refused: number
  /** no answer after sending: it may be there or not */
  unknown: number
  /** acknowledged but missing when read back; null: nobody read back */
  lost: string[] | null
}
