// The workload and limits that every fault scenario gets on ZStack.
import { noOutage, type ScenarioLimit, type Scenario } from '../../scenario/scenario.ts'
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
  [storedId('check', 'no-read-outage')]: { readGapMs: noOutage },
  'business-vms-by-their-level': { vmRestartMs: vmRestart },
}

/** Adds the write workload, and the limits that apply under any fault. */
export function withDefaults(scenario: ZstackScenario): ZstackScenario {
  const { promises: checks, bounds: limits, needs, uses = [] } = scenario
  return {
    ...scenario,
    bounds: {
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
      // A scenario's shorter outage follows from a twin's timers.
      outageMs: { ...outage, ...limits.outageMs },
    },
    needs: ['workload', ...needs],
    uses: ['recorder', ...uses],
  }
}
