// Finds which checks failed in a sequence and when, so that shrinking can skip faults that came after the failure.
import type { HistoryEvent } from '../../harness/history/history.ts'
import type { Failure } from '../../reports/run-file.ts'
import type { ScenarioResult } from '../scenario/result.ts'

export interface Failed extends Pick<Failure, 'check' | 'why'> {
  /** how many of the sequence's faults had started when the check failed */
  begun?: number
}

/** A node that does not come back is also a failure, although no check could run afterwards. */
export function failuresOf({ verdict, why, failures }: Pick<ScenarioResult, 'verdict' | 'why' | 'failures'>): Failed[] {
  const failed = failures.filter(failure => failure.verdict === 'fail')
  return verdict === 'unhealed' ? [...failed, { check: 'every-fault-proven-and-healed', why }] : failed
}

/** Fault events closer than this belong to one fault. The faults of a sequence are seconds apart. */
const togetherMs = 1000

/** Later failures often follow from the first, so the first is shrunk and gives the finding its name. */
export function earliestFirst(failures: Failed[], history: readonly HistoryEvent[]): Failed[] {
  const since = new Map(
    history.flatMap(event =>
      event.type === 'verdict' ? [[event.check, Math.min(event.t, ...event.at)] as const] : [],
    ),
  )
  const brokeAt = ({ check }: Failed): number => since.get(check) ?? Infinity
  const begins = faultStartsIn(history)
  return failures
    .toSorted((a, b) => brokeAt(a) - brokeAt(b))
    .map(failure => ({ ...failure, begun: begins.filter(t => t <= brokeAt(failure)).length }))
}

/** When each fault of the sequence was requested. */
export function faultStartsIn(history: readonly HistoryEvent[]): number[] {
  return history
    .flatMap(event => (event.type === 'fault' && event.phase === 'requested' ? [event.t] : []))
    .filter((t, index, all) => t - (all[index - 1] ?? -Infinity) > togetherMs)
}
