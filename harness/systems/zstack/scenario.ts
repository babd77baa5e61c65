// Defines scenarios for ZStack's management-node HA.
import type { ScenarioLimit, Scenario } from '../../scenario/scenario.ts'
import { checksOnRecords } from '../shared/record-checks.ts'
import { fieldsOf, type OptionsFor } from '../../scenario/released-names.ts'
import {
  consoleAnswer,
  convergence,
  diskGrowth,
  giveUp,
  hostLate,
  letGo,
  load,
  outage,
  outageWithoutMajority,
  plannedGap,
  recoveryGap,
  start,
  told,
  viewsAgree,
  vmRestart,
  writeStall,
  writeStallWithoutMajority,
} from './limits.ts'
import type { Zstack } from './expectations/expectations.ts'

export type ZstackScenario = Scenario<(zstack: Zstack) => Promise<void>>

/**
 * Extra checks for scenarios in which only faults interrupt the management VM, and no zsha command stops or starts it.
 */
export const servedOtherwise = [
  'one-start-for-each-fault',
  'no-read-refused-in-service',
  'no-write-refused-in-service',
  'what-runs-answers',
  'console-answers-in-time',
]

type Definition = Omit<ZstackScenario, 'id' | 'system' | 'body'>

/** Defines a ZStack scenario without default checks or limits, for tests without faults or with a planned outage. */
export function plainScenario(
  id: `zstack/${string}` | `any/${string}`,
  options: OptionsFor<Definition>,
  body: ZstackScenario['body'],
): ZstackScenario {
  return { id, system: 'zstack', ...fieldsOf(options), body }
}

/** The limits that optional checks need. */
const limitsOf: Record<string, Record<string, ScenarioLimit>> = {
  'minority-holds-nothing': { giveUpMs: giveUp },
  'gives-up-before-takeover': { giveUpMs: giveUp, letGoMs: letGo },
  'planned-work-interrupts-nobody': { plannedGapMs: plannedGap },
  'business-vms-by-their-level': { vmRestartMs: vmRestart },
}

/** Defines a ZStack scenario that runs under a write workload, with the standard checks and limits plus its own. */
export function zstackScenario(
  id: `zstack/${string}` | `any/${string}`,
  options: OptionsFor<Pick<Definition, 'title' | 'limit'> & Partial<Definition>>,
  body: ZstackScenario['body'],
): ZstackScenario {
  const { covers = [], promises: checks, bounds: limits, needs = [], uses = [], ...definition } = fieldsOf(options)
  return plainScenario(
    id,
    {
      ...definition,
      covers,
      checks: [
        'one-management-vm-at-a-time',
        'no-acknowledged-zone-lost',
        'outage-shorter-than-bound',
        'recovery-interrupts-nobody',
        'writes-stall-shorter-than-bound',
        'views-agree',
        'no-automatic-failback',
        'cluster-converges',
        'every-fault-proven-and-healed',
        'nothing-left-behind',
        ...(definition.destroys ? [] : ['shows-the-same-as-before']),
        'load-high-enough',
        'logs-tell-no-bad-news',
        'console-as-documented',
        'gui-as-documented',
        'business-vms-run-once',
        'business-vms-are-left-alone',
        ...checksOnRecords(definition, ['login-survives', 'business-vms-keep-their-disks']),
        ...checks,
      ],
      limits: {
        outageMs: outage,
        recoveryGapMs: recoveryGap,
        writeStallMs: limits.outageMs === outageWithoutMajority ? writeStallWithoutMajority : writeStall,
        viewsAgreeMs: viewsAgree,
        convergenceMs: convergence,
        startMs: start,
        toldMs: told,
        consoleMs: consoleAnswer,
        loadPerSecond: load,
        hostLateMs: hostLate,
        diskGrowthMb: diskGrowth,
        ...Object.assign({}, ...checks.map(check => limitsOf[check])),
        ...limits,
      },
      needs: ['workload', ...needs],
      uses: ['recorder', ...uses],
    },
    body,
  )
}
