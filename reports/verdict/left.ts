// Says whether an attempt at a scenario began, and whether it still has to be run.
import type { ScenarioEnd } from '../run-file.ts'

/** It has not run to its end. A scenario that the target cannot run is not left. */
export function isLeft(scenario: ScenarioEnd): boolean {
  const { verdict, unfinished } = scenario
  if (unfinished || verdict === 'interrupted' || verdict === 'unfit') return true
  return (verdict === 'inconclusive' || verdict === 'unhealed') && !hasBegun(scenario)
}

export function hasBegun({ tookMs, failures = [] }: ScenarioEnd): boolean {
  return tookMs !== undefined || failures.length > 0
}
