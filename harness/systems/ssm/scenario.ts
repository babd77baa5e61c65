// The checks and limits that every scenario gets on SSM On-Prem.
import { checksOnRecords } from '../shared/record-checks.ts'
import type { ScenarioLimit, Scenario } from '../../scenario/scenario.ts'
import { convergence, diskGrowth, hostLate, load, recoveryGap, viewsAgree } from './limits.ts'
import { changedByLicensing } from './readings.ts'
import type { Ssm } from './expectations/expectations.ts'

export type SsmScenario = Scenario<(ssm: Ssm) => Promise<void>>

/** The checks of what clients keep open across a fault. */
export const heldChecks = ['login-works-or-ends']

/** The checks that apply to every fault on a cluster under load. */
export const underLoad = [
  'console-as-documented',
  'gui-as-documented',
  'standby-serves-no-gui',
  'one-active-at-a-time',
  'no-acknowledged-account-lost',
  'writes-stall-shorter-than-bound',
  'replication-runs-from-active-to-standby',
  'every-fault-proven-and-healed',
  'nothing-left-behind',
  'load-high-enough',
]

/** The default limits of these checks. */
const usual: Record<string, Record<string, ScenarioLimit>> = {
  'views-agree': { viewsAgreeMs: viewsAgree },
  'cluster-converges': { convergenceMs: convergence },
  'load-high-enough': { loadPerSecond: load, hostLateMs: hostLate },
  'nothing-left-behind': { diskGrowthMb: diskGrowth },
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
      ...(interrupts ? ['recovery-interrupts-nobody'] : []),
      ...(interrupts || limits.readGapMs !== undefined ? ['no-read-refused-in-service'] : []),
      ...(scenario.destroys ? [] : ['shows-the-same-as-before']),
      'logs-tell-no-bad-news',
      ...(checks.includes('no-acknowledged-account-lost') ? checksOnRecords(scenario, heldChecks) : []),
    ],
    bounds: {
      ...(interrupts ? { recoveryGapMs: recoveryGap } : {}),
      ...Object.assign({}, ...checks.map(check => usual[check])),
      ...limits,
    },
  }
}
