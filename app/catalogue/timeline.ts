// Adds up a scenario's waits, of which many overlap: with each other, and with the cluster's reaction.
import type { UsualTimes } from './usual-times.ts'

export type Reaction = 'failover' | 'rejoin' | 'boot'

export type TimelineEntry =
  /** a fault or a heal, and what the cluster then has to do */
  | { is: 'action'; reaction: Reaction | undefined }
  /** `ms` is its fixed length */
  | { is: 'step'; ms: number }
  | { is: 'readings' }
  /** until `ms` after the last action, or after the cluster's reaction to it */
  | { is: 'wait'; ms: number; from: 'action' | 'reaction' }

/** In ms. Without usual times, only the fixed waits count. */
export function lengthOf(entries: TimelineEntry[], usual?: UsualTimes): number {
  let t = 0
  const last = { action: 0, reaction: 0 }
  for (const entry of entries) {
    if (entry.is === 'wait') t = Math.max(t, last[entry.from] + entry.ms)
    else if (entry.is === 'step') t += entry.ms || (usual?.step ?? 0)
    else if (entry.is === 'readings') t += usual?.readings ?? 0
    else {
      t += usual?.step ?? 0
      last.action = t
      last.reaction = Math.max(last.reaction, t + (usual && entry.reaction ? usual[entry.reaction] : 0))
    }
  }
  return Math.max(t, last.reaction) + (usual?.scenario ?? 0)
}
