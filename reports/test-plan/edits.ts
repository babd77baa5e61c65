// Says what was edited between the runs of a test plan: in a case, or in the target.
import type { PlannedCase, RunEvent } from '../../harness/history/history.ts'
import { message, nested } from '../../harness/message.ts'
import { limitName, limitUnit } from '../../harness/target/limit-names.ts'
import { formatAmount } from '../../harness/units.ts'
import type { ReportedRun } from '../verdict/replaced.ts'

/** `the case was edited and run again; changed limits: outage 3s → 30s` */
export function sayEdited(then: PlannedCase, now: PlannedCase): string {
  const limits = Object.keys({ ...then.limits, ...now.limits })
    .filter(id => then.limits?.[id] !== now.limits?.[id])
    .map(id => `${limitName(id)} ${limitIn(then, id)} → ${limitIn(now, id)}`)
    .join(', ')
  const steps = (then.steps.length > now.steps.length ? then : now).steps
    .flatMap(({ number }, index) => (then.steps[index]?.digest === now.steps[index]?.digest ? [] : number))
    .join(', ')
  let said = message('case.edited', 'the case was edited and run again')
  if (limits) said = message('case.edited-limits', '{said}; changed limits: {limits}', { said: nested(said), limits })
  if (steps) said = message('case.edited-steps', '{said}; changed steps: {steps}', { said: nested(said), steps })
  return said
}

type Digests = RunEvent['targetDigests']

/** One note, or none if all these runs had the same target. */
export function targetEdits(runs: Digests[]): string[] {
  const [first = {}, ...later] = runs.filter(digests => digests !== undefined)
  const parts = Object.keys(first).filter(part => later.some(digests => digests[part] !== first[part]))
  if (parts.length === 0) return []
  return [`the target's ${parts.join(' and ')} were edited after an earlier run, whose results still count`]
}

export function targetDigestsIn({ history }: Pick<ReportedRun, 'history'>): Digests {
  return history.outline.find(event => event.type === 'run')?.targetDigests
}

function limitIn({ limits }: PlannedCase, id: string): string {
  return limits?.[id] === undefined ? '–' : formatAmount(limits[id], limitUnit(id))
}
