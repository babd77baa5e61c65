// Lets a scenario that lists its checks name them by their plain ids.
import type { Check } from '../check.ts'
import { resolveId } from '../history/stored-ids.ts'
import type { Scenario } from '../scenario/scenario.ts'

/** The scenario with the stored id of each check that it lists or waives. `checks` are those of its system. */
export function withStoredChecks<S extends Pick<Scenario, 'promises' | 'waived' | 'customChecks'>>(
  scenario: S,
  checks: readonly Check[],
): S {
  const { promises: listed, waived, customChecks = [] } = scenario
  const stored = (id: string): string => resolveId('check', id, [...customChecks, ...checks])
  return {
    ...scenario,
    promises: listed.map(stored),
    ...(waived && { waived: Object.fromEntries(Object.entries(waived).map(([id, why]) => [stored(id), why])) }),
  }
}
