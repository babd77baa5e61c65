// Defines a scenario for SSM On-Prem.
import { checksOnRecords } from '../shared/record-checks.ts'
import { fieldsOf, type OptionsFor } from '../../scenario/released-names.ts'
import type { ScenarioLimit, Scenario } from '../../scenario/scenario.ts'
import { convergence, diskGrowth, hostLate, load, recoveryGap, viewsAgree } from './limits.ts'
import { changedByLicensing } from './readings.ts'
import type { Ssm } from './expectations/expectations.ts'

export type SsmScenario = Scenario<(ssm: Ssm) => Promise<void>>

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

/** Defines an SSM scenario, adding the checks that all of them have and their default limits. */
export function ssmScenario(
  id: `ssm/${string}` | `any/${string}`,
  options: OptionsFor<Omit<SsmScenario, 'id' | 'system' | 'body'>>,
  body: SsmScenario['body'],
): SsmScenario {
  const definition = fieldsOf(options)
  const { promises: checks, bounds: limits, onlyWith } = definition
  // These checks need a fault, and a scenario with `onlyWith` may inject none.
  const interrupts = limits.outageMs !== undefined && onlyWith === undefined
  const licenses = [...definition.needs, ...(definition.uses ?? [])].some(need => licensingNeeds.has(need))
  return {
    id,
    system: 'ssm',
    ...definition,
    ...(licenses && { changes: [...(definition.changes ?? []), changedByLicensing] }),
    promises: [
      ...checks,
      ...(interrupts ? ['recovery-interrupts-nobody'] : []),
      ...(interrupts || limits.readGapMs !== undefined ? ['no-read-refused-in-service'] : []),
      ...(definition.destroys ? [] : ['shows-the-same-as-before']),
      'logs-tell-no-bad-news',
      ...(checks.includes('no-acknowledged-account-lost') ? checksOnRecords(definition, ['login-works-or-ends']) : []),
    ],
    bounds: {
      ...(interrupts ? { recoveryGapMs: recoveryGap } : {}),
      ...Object.assign({}, ...checks.map(check => usual[check])),
      ...limits,
    },
    body,
  }
}
