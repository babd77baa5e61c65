// Parses the values of endpoint probes. An invalid value counts as missing.
import { isServed } from '../../endpoints/endpoint.ts'
import { isRecord } from './evidence.ts'

export interface EndpointAnswer {
  ok: boolean
  status: number
  /** the server that the answer names */
  server: string | null
  /** why the answer counts as a failure despite its status */
  wrong?: string
}

/** An HTTP answer. A status of 4xx or 5xx is not `ok`, unless the endpoint is configured to accept it. */
export function readAnswer(value: unknown): EndpointAnswer | undefined {
  if (!isRecord(value) || typeof value.status !== 'number') return undefined
  const answer = { status: value.status, server: textOrNull(value.server), ...wrongIn(value) }
  return { ok: isServed({ ...answer, ...(value.serves === true ? { serves: true } : {}) }), ...answer }
}

/** The answer to a request in any protocol. */
export function readReply(value: unknown): { ok: boolean; status?: number; wrong?: string } | undefined {
  if (!isRecord(value) || value.replied !== true) return readAnswer(value)
  return { ok: value.wrong === undefined, ...wrongIn(value) }
}

function wrongIn({ wrong }: Record<string, unknown>): { wrong?: string } {
  return wrong === undefined ? {} : { wrong: textOrNull(wrong) ?? 'a wrong answer' }
}

export function readConnected(value: unknown): { ok: boolean } | undefined {
  return isRecord(value) && typeof value.connected === 'boolean' ? { ok: value.connected } : undefined
}

export function readPinged(value: unknown): { ok: boolean } | undefined {
  return isRecord(value) && typeof value.mac === 'string' ? { ok: true } : undefined
}

export interface Claim {
  /** the node's name where the MAC is a node's, else the MAC */
  owner: string
  known: boolean
  /** an ARP reply, a broadcast announcement, an announcement to the client only, or a broadcast for another address */
  kind: (typeof claimKinds)[number]
}

const claimKinds = ['reply', 'gratuitous', 'unicast', 'request'] as const

/** An ARP frame in which a machine claims the endpoint's address. */
export function readClaim(value: unknown): Claim | undefined {
  const kind = isRecord(value) ? claimKinds.find(one => one === value.kind) : undefined
  if (!isRecord(value) || typeof value.mac !== 'string' || !kind) return undefined
  const node = textOrNull(value.node)
  return { owner: node ?? value.mac, known: node !== null, kind }
}

export function textOrNull(value: unknown): string | null {
  return typeof value === 'string' && value !== '' ? value : null
}
