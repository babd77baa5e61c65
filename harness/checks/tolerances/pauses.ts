// Time in which people talked, and a fault that had taken the service away stayed in force for that alone.
import type { ScenarioView } from '../../check.ts'
import type { PauseEvent } from '../../history/history.ts'
import { memoized } from '../analysis/evidence.ts'
import type { TimeWindow } from '../analysis/watch.ts'

/** With the fault that was undone right after it, where there was one. */
const pausesOf = memoized((view): (TimeWindow & Pick<PauseEvent, 'undoes'>)[] => {
  const pauses = view.events.filter(event => event.type === 'pause')
  return pauses.flatMap(({ t, phase, pause, undoes }) => {
    const end = pauses.find(other => other.phase === 'end' && other.pause === pause)
    return phase === 'begin' && end ? { from: t, to: end.t, ...(undoes === undefined ? {} : { undoes }) } : []
  })
})

/**
 * How much of a time without service was pauses. A cluster that had to come back by itself gets no time for them: only
 * those count that lie before the undoing of a fault, which then brought the service back.
 */
export function pausedMs(view: ScenarioView, { from, to }: TimeWindow): number {
  const within = pausesOf(view).filter(pause => pause.from >= from && pause.to <= to)
  const lastUndone = within.findLastIndex(({ undoes }) => undoes !== undefined)
  return within.slice(0, lastUndone + 1).reduce((sum, pause) => sum + pause.to - pause.from, 0)
}
