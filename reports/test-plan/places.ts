// Finds the cases that a scenario ran, because readers know a test plan's scenarios only by those.
import type { Places } from '../verdict/untested.ts'
import type { PlanResults } from './results.ts'

export function casesRunBy(scenario: string, plan: PlanResults | undefined): string[] {
  return plan?.cases.flatMap(one => one.attempts).findLast(attempt => attempt.scenario.id === scenario)?.chain ?? []
}

export function placesIn(scenarios: { id: string }[], plan: PlanResults | undefined): Places {
  return scenarios.map(({ id }) => ({ id, cases: casesRunBy(id, plan) }))
}
