// The checks and limits that every fault scenario gets on ZStack.
import type { ScenarioLimit, Scenario } from '../../scenario/scenario.ts'
import { checksOnRecords } from '../shared/record-checks.ts'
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

/** The checks of what clients keep open across a fault. */
export const heldChecks = ['login-survives', 'business-vms-keep-their-disks']

/** The checks that the management VM and the consoles respond, and that nothing but a fault restarts the VM. */
export const steadyServiceChecks = [
  'one-start-for-each-fault',
  'no-read-refused-in-service',
  'no-write-refused-in-service',
  'what-runs-answers',
  'console-answers-in-time',
]

/** The limits that optional checks need. */
const limitsOf: Record<string, Record<string, ScenarioLimit>> = {
  'minority-holds-nothing': { giveUpMs: giveUp },
  'gives-up-before-takeover': { giveUpMs: giveUp, letGoMs: letGo },
  'planned-work-interrupts-nobody': { plannedGapMs: plannedGap },
  'business-vms-by-their-level': { vmRestartMs: vmRestart },
}

/** Adds the write workload, and the checks and limits that apply under any fault. */
export function withDefaultChecks(scenario: ZstackScenario): ZstackScenario {
  const { promises: checks, bounds: limits, needs, uses = [] } = scenario
  return {
    ...scenario,
    promises: [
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
      ...(scenario.destroys ? [] : ['shows-the-same-as-before']),
      'load-high-enough',
      'logs-tell-no-bad-news',
      'console-as-documented',
      'gui-as-documented',
      'business-vms-run-once',
      'business-vms-are-left-alone',
      ...checksOnRecords(scenario, heldChecks),
      ...checks,
    ],
    bounds: {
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
  }
}
