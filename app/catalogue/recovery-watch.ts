// When, and for how long, a scenario watches a cluster that has recovered from a fault.
import type { Duration } from '../../harness/time/duration.ts'
import { limitsFor, stated, type ScenarioLimit, type Scenario } from '../../harness/scenario/scenario.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { unseenOn } from './capabilities.ts'
import { message } from '../../harness/message.ts'

export const recoveryWatchTitle = message(
  'step.watch-recovered-cluster',
  'watch the recovered cluster for a failback or a late outage',
)

export interface RecoveryWatchPlan {
  /** the system's own length, for the history; a target file overrides it by name */
  limits: { recoveryWatchMs: ScenarioLimit }
  /** counted from the moment at which the cluster is healthy again */
  length: Duration
  /** It also watches before each fault that follows a `settle` stage, and not only after the last heal. */
  betweenFaults: boolean
}

/** Undefined if the scenario leaves no cluster to watch, or has no fault to recover from. */
export function recoveryWatchOf(target: Target, scenario: Scenario): RecoveryWatchPlan | undefined {
  if (scenario.destroys === 'for good' || scenario.checksNeedingFault) return undefined
  const limits = { recoveryWatchMs: stated(systemOf(target).recoveryWatch(target)) }
  const { recoveryWatchMs = 0 } = limitsFor({ ...scenario, bounds: limits }, target).bounds
  const failback = 'no-automatic-failback'
  return {
    limits,
    length: `${recoveryWatchMs / 1000}s`,
    betweenFaults: scenario.promises.includes(failback) && !unseenOn(target, scenario).has(failback),
  }
}
