// The rules for the length of a run's holds. The runner and the plan share them.
import { isLoss } from '../../harness/checks/analysis/losses.ts'
import { timeoutsFor } from '../../harness/systems/generic/limits.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import type { Effect } from '../../harness/history/history.ts'
import type { Target } from '../../harness/target/target.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { switchoverName } from '../../harness/systems/generic/operations/faults.ts'

/** How long the degraded cluster is watched if the scenario does not say. */
export function fullHoldMs(target: Target): number {
  return milliseconds(timeoutsFor(target).noticed)
}

/** A fault that is in force on a node. */
export interface Harm {
  fault: string
  effect: Effect
  hitsPrimary: boolean
}

export function takesNodeAway(effect: Effect): boolean {
  return isLoss(effect) || effect === 'stopped'
}

/** Whether the cluster has to do without its primary until the heal. A deleted pod is replaced before that. */
export function removesPrimary(harms: Harm[]): boolean {
  return harms.some(
    ({ fault, effect, hitsPrimary }) =>
      hitsPrimary && takesNodeAway(effect) && fault !== switchoverName && !faultKinds[fault]?.removesPod,
  )
}
