// Finds the time in which a presenter paused the run, and so kept a fault in effect.
import type { ScenarioView } from '../../check.ts'
import type { PauseEvent } from '../../history/history.ts'
import { memoized } from '../analysis/evidence.ts'
import type { TimeWindow } from '../analysis/windows.ts'

/** Each pause, with the fault that was healed right after it, if any. */
const pausesOf = memoized((view): (TimeWindow & Pick<PauseEvent, 'undoes'>)[] => {
  const pauses = view.events.filter(event => event.type === 'pause')
  return pauses.flatMap(({ t, phase, pause, at, undoes }) => {
    // An outage during a question is as real as any other.
    if (at === 'question') return []
    const end = pauses.find(other => other.phase === 'end' && other.pause === pause)
    return phase === 'begin' && end ? { from: t, to: end.t, ...(undoes === undefined ? {} : { undoes }) } : []
  })
})

/**
 * How much of an outage was pauses. Only pauses before a heal that ended the outage count: a cluster that has to
 * recover by itself gets no extra time.
 */
export function pausedMs(view: ScenarioView, { from, to }: TimeWindow): number {
  const within = pausesOf(view).filter(pause => pause.from >= from && pause.to <= to)
  const lastUndone = within.findLastIndex(({ undoes }) => undoes !== undefined)
  return within.slice(0, lastUndone + 1).reduce((sum, pause) => sum + pause.to - pause.from, 0)
}
