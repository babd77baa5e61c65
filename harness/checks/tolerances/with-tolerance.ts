// Adds a tolerance to a check that cannot know of it, because a system applies it to the evidence beforehand.
import type { Check, ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'

export function withTolerance(check: Check, tolerance: Tolerance, isApplied: (view: ScenarioView) => boolean): Check {
  return {
    ...check,
    tolerances: [...(check.tolerances ?? []), tolerance],
    judge(view) {
      const verdict = check.judge(view)
      return isApplied(view) ? { ...verdict, tolerances: [...(verdict.tolerances ?? []), tolerance.name] } : verdict
    },
  }
}
