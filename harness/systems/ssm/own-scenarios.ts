// What a scenario with `system: 'ssm'` gets without stating it.
import type { OwnScenarios } from '../../scenario/product-scenario.ts'
import { driverOf } from './driver.ts'
import type { Ssm } from './expectations/expectations.ts'
import { heldChecks, withDefaultChecks } from './scenario.ts'
import { storedId } from '../../history/stored-ids.ts'

/** The limits that depend on the disruption, each with the check that reads it. */
const readBy: Record<string, string> = {
  outageMs: storedId('check', 'outage-within-limit'),
  readGapMs: storedId('check', 'no-read-outage'),
  writeStallMs: storedId('check', 'write-stall-within-limit'),
  convergenceMs: 'cluster-converges',
  letGoMs: storedId('check', 'no-split-brain', 'ssm'),
}

export const ownScenarios: OwnScenarios<Ssm> = {
  driverOf,
  heldChecks,
  timeout: '10min',
  complete(scenario, standard) {
    if (!standard) return withDefaultChecks(scenario)
    const { needs, uses = [], promises: checks } = scenario
    const limits = Object.entries(standard.bounds).filter(([name]) => checks.some(check => check === readBy[name]))
    return withDefaultChecks({
      ...scenario,
      bounds: { ...Object.fromEntries(limits), ...scenario.bounds },
      uses: [...(standard.uses ?? []).filter(need => !needs.includes(need)), ...uses],
    })
  },
}
