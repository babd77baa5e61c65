// Finds the cases and steps of a test plan to which a failed check belongs.
import type { History } from '../../harness/history/history.ts'
import type { CheckVerdict } from './recorded.ts'

/** A numbered step, a case as a whole, or with neither the scenario as a whole. */
export interface FailurePlace {
  case?: string
  number?: number
}

/**
 * A failed assertion belongs to its step. Anything else belongs to every case that was not over before the first moment
 * that the check cites, because a check need not cite its later violations.
 */
export function placesOf({ check, at }: Pick<CheckVerdict, 'check' | 'at'>, events: History): FailurePlace[] {
  const asserted = assertionsOf(check, events)
  const inSteps = asserted.flatMap(({ step }) => step ?? [])
  const first = at.length > 0 ? Math.min(...at) : -Infinity
  const isAllAsserted = asserted.length > 0 && asserted.every(({ step, faultAt }) => step && first >= faultAt)
  if (isAllAsserted) return inSteps
  const starts = events.flatMap(event =>
    event.type === 'step' && event.phase === 'begin' && event.planStep?.number === 1
      ? { case: event.planStep.case, t: event.t }
      : [],
  )
  const cases = starts.filter((_, index) => first < (starts[index + 1]?.t ?? Infinity))
  return cases.length > 0 ? [...inSteps, ...cases.map(one => ({ case: one.case }))] : [{}]
}

interface Assertion {
  step: FailurePlace | undefined
  /** when the latest fault before it was requested; a violation before that is another failure */
  faultAt: number
}

function assertionsOf(check: string, events: History): Assertion[] {
  const failed: Assertion[] = []
  const current: Assertion = { step: undefined, faultAt: -Infinity }
  for (const event of events) {
    if (event.type === 'fault' && event.phase === 'requested') current.faultAt = event.t
    if (event.type !== 'step') continue
    if (event.planStep) current.step = event.phase === 'begin' ? event.planStep : undefined
    if (event.check === check && event.outcome === 'fail') failed.push({ ...current })
  }
  return failed
}
