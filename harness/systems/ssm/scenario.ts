// The checks and limits that every scenario gets on SSM On-Prem.
import { checksOnRecords } from '../shared/record-checks.ts'
import type { ScenarioLimit, Scenario } from '../../scenario/scenario.ts'
import { convergence, diskGrowth, hostLate, load, recoveryGap, viewsAgree } from './limits.ts'
import { changedByLicensing } from './readings.ts'
import type { Ssm } from './expectations/expectations.ts'
import { storedId } from '../../history/stored-ids.ts'

export type SsmScenario = Scenario<(ssm: Ssm) => Promise<void>>

/** The checks of what clients keep open across a fault. */
export const heldChecks = ['login-works-or-ends']

/** The default limits of these checks. */
const usual: Record<string, Record<string, ScenarioLimit>> = {
  [storedId('check', 'consistent-status')]: { viewsAgreeMs: viewsAgree },
  'cluster-converges': { convergenceMs: convergence },
  'load-high-enough': { loadPerSecond: load, hostLateMs: hostLate },
  [storedId('check', 'no-leaked-state')]: { diskGrowthMb: diskGrowth },
}

const licensingNeeds = new Set(['surroundings', 'local-account', 'licences-in-use', 'product-instance', 'cisco-login'])

/** Adds the checks that all SSM scenarios have, and the default limits of its checks. */
export function withDefaultChecks(scenario: SsmScenario): SsmScenario {
  const { promises: checks, bounds: limits, onlyWith } = scenario
  // These checks need a fault, and a scenario with `onlyWith` may inject none.
  const interrupts = limits.outageMs !== undefined && onlyWith === undefined
  const licenses = [...scenario.needs, ...(scenario.uses ?? [])].some(need => licensingNeeds.has(need))
  return {
    ...scenario,
    ...(licenses && { changes: [...(scenario.changes ?? []), changedByLicensing] }),
    promises: [
      ...checks,
      ...(interrupts ? [storedId('check', 'no-recovery-outage')] : []),
      ...(interrupts || limits.readGapMs !== undefined ? [storedId('check', 'no-sporadic-read-errors')] : []),
      ...(scenario.destroys ? [] : [storedId('check', 'same-output-after-recovery')]),
      storedId('check', 'no-log-errors'),
      ...(checks.includes(storedId('check', 'no-data-loss', 'ssm')) ? checksOnRecords(scenario, heldChecks) : []),
    ],
    bounds: {
      ...(interrupts ? { recoveryGapMs: recoveryGap } : {}),
      ...Object.assign({}, ...checks.map(check => usual[check])),
      ...limits,
    },
  }
}
