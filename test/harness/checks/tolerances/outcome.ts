// Shorthands for tests of tolerances.
import type { ScenarioView, Verdict } from '../../../../harness/check.ts'
import type { ScenarioEvent } from '../../../../harness/history/history.ts'

/** The verdict, followed by the tolerances that it lists: `['pass', 'replica-lag']`. */
export function outcome({ verdict, tolerances = [] }: Verdict): string[] {
  return [verdict, ...tolerances]
}

/** The same view with a `begin` event that has these fields. */
export function begun(view: ScenarioView, fields: Partial<ScenarioEvent>): ScenarioView {
  return { ...view, begin: { t: 0, type: 'scenario', phase: 'begin', scenario: 'any/literal', ...fields } }
}
