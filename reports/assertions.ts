// Summarizes the assertions behind a check's verdict: how many passed, or which one failed first.
import { milliseconds, sayMs } from '../harness/time/duration.ts'
import type { CheckReport, StepReport } from './model.ts'
import { count } from './say.ts'
import { sayMeasured } from '../harness/history/timing.ts'

export interface Assertions {
  /** `22 assertions passed`, or what the first one that did not pass expected and observed */
  summary: string
  /** the first one that did not pass */
  first: StepReport | undefined
  others: StepReport[]
}

/**
 * Undefined if the verdict comes from the check's own analysis. A verdict that comes from assertions cites the times at
 * which they ended, in histories of every version.
 */
export function assertionsOf(
  { name, verdict, undecided, at }: Pick<CheckReport, 'name' | 'verdict' | 'undecided' | 'at'>,
  steps: StepReport[],
): Assertions | undefined {
  const own = steps.filter(step => step.check === name && step.outcome !== undefined)
  const passed = verdict === 'pass' || undecided === 'ended early'
  const citesAll =
    own.every(({ outcome, to }) => outcome === 'pass' && to !== undefined && at.includes(to)) &&
    at.every(t => own.some(({ to }) => to === t))
  if (passed && own.length > 0 && citesAll)
    return { summary: `${count(own.length, 'assertion')} passed`, first: undefined, others: own }
  // If the test host was overloaded, the times of the overload come first.
  const cited = undecided === 'late host' ? at : at.slice(0, 1)
  const first = own.find(
    ({ outcome, to }) => outcome !== 'pass' && outcome === verdict && to !== undefined && cited.includes(to),
  )
  return first && { summary: summaryOf(first), first, others: own.filter(step => step !== first) }
}

/** `1 more failed, 12 passed` */
export function sayOthers({ first, others }: Assertions): string {
  const said = { fail: first ? 'more failed' : 'failed', unknown: 'inconclusive', pass: 'passed' } as const
  return (['fail', 'unknown', 'pass'] as const)
    .map(outcome => ({ outcome, steps: others.filter(step => step.outcome === outcome).length }))
    .flatMap(({ outcome, steps }) => (steps === 0 ? [] : [`${steps} ${said[outcome]}`]))
    .join(', ')
}

function summaryOf(step: StepReport): string {
  return `${step.title}: expected ${step.expected}; ${sayObserved(step)}`
}

type Observation = Pick<StepReport, 'observed' | 'seenLast' | 'within' | 'for' | 'from' | 'to' | 'timing'>

/** Of a step that polls, only the last observation is shown. */
export function sayObserved(step: Observation): string {
  const { observed = '', seenLast } = step
  return seenLast === undefined ? observed : `${sayWait(step)} ${seenLast}`
}

function sayWait({ within, for: duration, from, to = from, timing }: Observation): string {
  if (timing) return `${sayMeasured(timing)}; last observed:`
  if (duration !== undefined)
    return `had to last ${sayMs(milliseconds(duration))}, but after ${sayMs(to - from)} observed:`
  return within === undefined ? 'observed:' : `timed out after ${sayMs(milliseconds(within))}, last observed:`
}
