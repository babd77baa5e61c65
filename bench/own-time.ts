// Divides a run's time into what its scenarios take and what Haywire adds.
import { activityProbe } from '../harness/history/activity.ts'
import type { HistoryEvent } from '../harness/history/history.ts'
import type { ActivityNote } from '../harness/history/schema/progress-samples.ts'

/**
 * The time of the scenarios' own steps, faults, holds, recoveries and watches, in ms. For each, it begins when the
 * healthy cluster's state is recorded, and ends when the collection of evidence begins.
 */
export function scenarioMs(history: HistoryEvent[]): number {
  let total = 0
  let since: number | undefined
  for (const event of history) {
    if (event.type !== 'sample' || event.probe !== activityProbe) continue
    const { id, phase } = event.value as ActivityNote
    if (id === 'baseline' && phase === 'end') since = event.t
    if (id !== 'evidence' || since === undefined) continue
    total += event.t - since
    since = undefined
  }
  return total
}

/** A history's clock starts when the cluster is ready. */
export function firstFaultMs(history: HistoryEvent[]): number {
  return history.find(({ type }) => type === 'fault')?.t ?? Infinity
}
