// Finds the cases that a person carried out, which no standard check judges.
import type { CaseAttempt } from '../test-plan/attempts.ts'
import { counts, hasRun, type PlanResults } from '../test-plan/results.ts'

/** Only those that count. */
export function attemptsByHand(plan: PlanResults | undefined): CaseAttempt[] {
  const all = plan?.cases.flatMap(({ attempts }) => attempts) ?? []
  return all.filter(one => one.planned.byHand && hasRun(one) && counts(one))
}
