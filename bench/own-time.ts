// Divides a run's time into what its scenarios take and what Haywire adds.
import { scenariosOf } from '../harness/check.ts'
import { activityProbe } from '../harness/history/activity.ts'
import type { History } from '../harness/history/history.ts'
import type { ActivityNote } from '../harness/history/schema/progress-samples.ts'

/**
 * The time of the scenarios' own steps, faults, holds, recoveries and watches, in ms. For each, it begins when the
 * healthy cluster's state is recorded, and leaves out the collection of evidence, including any wait for a reading
 * after the final watch.
 */
export function scenarioMs(history: History): number {
  let total = 0
  for (const { events, end } of scenariosOf(history)) {
    if (!end) continue
    const evidence = activitiesIn(events).filter(({ id }) => id === 'evidence')
    const evidenceMs = evidence.reduce((sum, { t, phase }) => sum + (phase === 'end' ? t : -t), 0)
    total += end.t - firstStepMs(events) - evidenceMs
  }
  return total
}

/** When the first scenario may inject a fault. A history's clock starts when the cluster is ready. */
export function firstStepMs(history: History): number {
  return activitiesIn(history).find(({ id, phase }) => id === 'baseline' && phase === 'end')?.t ?? Infinity
}

export function firstFaultMs(history: History): number {
  return history.find(({ type }) => type === 'fault')?.t ?? Infinity
}

function activitiesIn(history: History): (ActivityNote & { t: number })[] {
  return history.flatMap(event =>
    event.type === 'sample' && event.probe === activityProbe ? { ...(event.value as ActivityNote), t: event.t } : [],
  )
}
