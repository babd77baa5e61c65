// What the holder of open connections records, and how long TCP may stay silent on a connection that is alive.
import type { ConnectionSample } from '../../../history/schema/endpoint-samples.ts'

export type { ConnectionSample }

export const connectionProbe = 'open-connection'

/** Linux never waits longer before it retransmits (TCP_RTO_MAX). */
const longestBackoffMs = 120_000
/** Twice the time that a new connection has for its answer. */
const answerMs = 10_000

/** When a request must be answered after an outage that held it up for this long. TCP doubles its waits (RFC 6298). */
export function answeredWithinMs(heldUpMs: number): number {
  return Math.min(heldUpMs, longestBackoffMs) + answerMs
}
