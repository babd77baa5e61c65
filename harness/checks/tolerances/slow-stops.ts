// Finds the time that Haywire gave a container to stop beyond the engine's default, which is not the cluster's delay.
import type { ScenarioView } from '../../check.ts'
import { faultsOf } from '../analysis/faults.ts'
import { mergeWindows, type TimeWindow } from '../analysis/windows.ts'

/** How much of an outage fell into such a time. One that began later or ended sooner has another cause. */
export function extraStopMs(view: ScenarioView, outage: TimeWindow): number {
  const times = faultsOf(view).flatMap(({ extraTime }) => extraTime ?? [])
  const covered = times.filter(({ from, to }) => outage.from <= from && to <= outage.to)
  return mergeWindows(covered).reduce((sum, { from, to }) => sum + to - from, 0)
}
