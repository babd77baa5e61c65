// Compares a test plan with the versions that its earlier runs followed, so that no case vanishes unnoticed.
import type { PlannedCase, TestPlanEvent } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'

export interface RevisedCase extends PlannedCase {
  /** it was to be run, and has since been removed or declared not applicable */
  dropped?: true | undefined
  /** it once had more steps, or has lost its only fault */
  shortened?: true | undefined
}

/** The plan's cases, then the removed ones. A case that only got a new id keeps its old one if it ran under it. */
export function revisedCases(
  plan: TestPlanEvent,
  earlier: TestPlanEvent[],
  hasRun: (id: string) => boolean,
): RevisedCase[] {
  const versions = Map.groupBy(
    earlier.flatMap(({ cases }) => cases.filter(isApplicable)),
    ({ id }) => id,
  )
  const notApplicable = message('case.removed', 'It was removed from the plan')
  const removed = [...versions].flatMap(([id, those]) => {
    const last = those.at(-1)
    if (!last || plan.cases.some(one => one.id === id)) return []
    if (!isRenumbered(last, plan, earlier)) return revised({ ...last, notApplicable }, those)
    return hasRun(id) ? { ...last, notApplicable } : []
  })
  return [...plan.cases.map(one => revised(one, versions.get(one.id) ?? [])), ...removed]
}

function revised(now: PlannedCase, versions: PlannedCase[]): RevisedCase {
  if (versions.length > 0 && !isApplicable(now))
    return { ...now, dropped: true, covers: [...new Set([now, ...versions].flatMap(({ covers }) => covers))] }
  const hadMore = versions.some(({ steps, injects }) => steps.length > now.steps.length || (injects && !now.injects))
  return hadMore ? { ...now, shortened: true } : now
}

/** The plan still has as many cases with the same actions. */
function isRenumbered({ digest }: PlannedCase, plan: TestPlanEvent, earlier: TestPlanEvent[]): boolean {
  const alike = ({ cases }: TestPlanEvent): number =>
    cases.filter(one => isApplicable(one) && one.digest === digest).length
  return earlier.every(version => alike(version) <= alike(plan))
}

function isApplicable({ notApplicable }: PlannedCase): boolean {
  return notApplicable === undefined
}
