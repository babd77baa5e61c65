// A scenario for SSM On-Prem: its body gets the cluster and what the product shows of it.
import { checksOnRecords } from '../record-checks.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import type { ScenarioLimit, Scenario } from '../../scenario.ts'
import { convergence, diskGrowth, hostLate, load, recoveryGap, viewsAgree } from './limits.ts'
import type { Ssm } from './expectations.ts'

export type SsmScenario = Scenario<(ssm: Ssm) => Promise<void>>

/** What is promised whatever is done to a cluster under load. */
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

/** The limits that go with a promise, where a scenario has no other ones. */
const usual: Record<string, Record<string, ScenarioLimit>> = {
  'views-agree': { viewsAgreeMs: viewsAgree },
  'cluster-converges': { convergenceMs: convergence },
  'load-high-enough': { loadPerSecond: load, hostLateMs: hostLate },
  'nothing-left-behind': { diskGrowthMb: diskGrowth },
}

/** Adds the promises that every SSM scenario makes, and the limits that go with them. */
export function ssmScenario(
  id: `ssm/${string}` | `any/${string}`,
  options: OptionsFor<Omit<SsmScenario, 'id' | 'system' | 'body'>>,
  body: SsmScenario['body'],
): SsmScenario {
  const definition = fieldsOf(options)
  const { promises: checks, bounds: limits, onlyWith } = definition
  // Where there may be no fault at all, nothing of that could be judged.
  const interrupts = limits.outageMs !== undefined && onlyWith === undefined
  return {
    id,
    system: 'ssm',
    ...definition,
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
