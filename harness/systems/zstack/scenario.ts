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
import { storedId } from '../../history/stored-ids.ts'

export type ZstackScenario = Scenario<(zstack: Zstack) => Promise<void>>

/** The checks of what clients keep open across a fault. */
export const heldChecks = ['login-survives', 'business-vms-keep-their-disks']

/** The checks that the management VM and the consoles respond, and that nothing but a fault restarts the VM. */
export const steadyServiceChecks = [
  storedId('check', 'no-needless-restarts'),
  storedId('check', 'no-sporadic-read-errors'),
  storedId('check', 'no-sporadic-write-errors'),
  storedId('check', 'service-responds'),
  'console-answers-in-time',
]

/** The limits that optional checks need. */
const limitsOf: Record<string, Record<string, ScenarioLimit>> = {
  [storedId('check', 'no-primary-without-quorum')]: { giveUpMs: giveUp },
  [storedId('check', 'demotion-before-takeover')]: { giveUpMs: giveUp, letGoMs: letGo },
  [storedId('check', 'no-maintenance-outage')]: { plannedGapMs: plannedGap },
  'business-vms-by-their-level': { vmRestartMs: vmRestart },
}

/** Adds the write workload, and the checks and limits that apply under any fault. */
export function withDefaultChecks(scenario: ZstackScenario): ZstackScenario {
  const { promises: checks, bounds: limits, needs, uses = [] } = scenario
  return {
    ...scenario,
    promises: [
      storedId('check', 'no-split-brain', 'zstack'),
      storedId('check', 'no-data-loss', 'zstack'),
      storedId('check', 'outage-within-limit'),
      storedId('check', 'no-recovery-outage'),
      storedId('check', 'write-stall-within-limit'),
      storedId('check', 'consistent-status'),
      'no-automatic-failback',
      'cluster-converges',
      'every-fault-proven-and-healed',
      storedId('check', 'no-leaked-state'),
      ...(scenario.destroys ? [] : [storedId('check', 'same-output-after-recovery')]),
      'load-high-enough',
      storedId('check', 'no-log-errors'),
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
