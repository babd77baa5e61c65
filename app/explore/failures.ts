// What failed in a sequence, and when: that tells which check to begin with, and which faults came too late
// to be its cause.
import type { HistoryEvent } from '../../harness/history.ts'
import type { Failure } from '../../reports/run-file.ts'
import type { ScenarioResult } from '../scenario/result.ts'

export interface Failed extends Pick<Failure, 'check' | 'why'> {
  /** how many faults of the sequence had begun when it broke */
  begun?: number
}

/** A node that does not come back is a failure, too, though no promise could be judged after it. */
export function failuresOf({ verdict, why, failures }: Pick<ScenarioResult, 'verdict' | 'why' | 'failures'>): Failed[] {
  const failed = failures.filter(failure => failure.verdict === 'fail')
  return verdict === 'unhealed' ? [...failed, { check: 'every-fault-proven-and-healed', why }] : failed
}

/** The parts of one fault are asked for at once, and the faults of a sequence seconds apart. In ms. */
const togetherMs = 1000

/** What broke later often follows from what broke first: that one is shortened, and names what was found. */
export function earliestFirst(failures: Failed[], history: readonly HistoryEvent[]): Failed[] {
  const since = new Map(
    history.flatMap(event =>
      event.type === 'verdict' ? [[event.check, Math.min(event.t, ...event.at)] as const] : [],
    ),
  )
  const brokeAt = ({ check }: Failed): number => since.get(check) ?? Infinity
  const begins = history
    .flatMap(event => (event.type === 'fault' && event.phase === 'requested' ? [event.t] : []))
    .filter((t, index, all) => t - (all[index - 1] ?? -Infinity) > togetherMs)
  return failures
    .toSorted((a, b) => brokeAt(a) - brokeAt(b))
    .map(failure => ({ ...failure, begun: begins.filter(t => t <= brokeAt(failure)).length }))
}
