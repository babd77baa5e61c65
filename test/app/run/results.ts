// Fake run results, without a history.
import type { ScenarioResult } from '../../../app/scenario/result.ts'
import { overall, type Overall } from '../../../reports/verdict/overall.ts'

export function overallOf(scenarios: ScenarioResult[], askedByName = false): Overall {
  return overall({ scenarios, askedByName, runChecks: [], damage: [], strict: false, tolerances: [] })
}
