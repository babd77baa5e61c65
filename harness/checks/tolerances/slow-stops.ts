// Finds the time that Haywire gave a container to stop beyond the engine's default, which is not the cluster's delay.
import type { ScenarioView } from '../../check.ts'
import { faultsOf } from '../analysis/faults.ts'
import { mergeWindows, type TimeWindow } from '../analysis/windows.ts'

/** How much of an outage fell into such a time. */
export function extraStopMs(view: ScenarioView, outage: TimeWindow): number {
  return mergeWindows(faultsOf(view).flatMap(({ extraTime }) => extraTime ?? [])).reduce(
    (sum, { from, to }) => sum + Math.max(0, Math.min(to, outage.to) - Math.max(from, outage.from)),
    0,
  )
}
