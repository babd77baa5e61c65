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
  for (const { t, id, phase } of activitiesIn(history)) {
    if (id === 'baseline' && phase === 'end') since ??= t
    if (id !== 'evidence' || since === undefined) continue
    total += t - since
    since = undefined
  }
  return total
}

/** When the first scenario may inject a fault. A history's clock starts when the cluster is ready. */
export function firstStepMs(history: HistoryEvent[]): number {
  return activitiesIn(history).find(({ id, phase }) => id === 'baseline' && phase === 'end')?.t ?? Infinity
}

export function firstFaultMs(history: HistoryEvent[]): number {
  return history.find(({ type }) => type === 'fault')?.t ?? Infinity
}

function activitiesIn(history: HistoryEvent[]): (ActivityNote & { t: number })[] {
  return history.flatMap(event =>
    event.type === 'sample' && event.probe === activityProbe ? { ...(event.value as ActivityNote), t: event.t } : [],
  )
}
