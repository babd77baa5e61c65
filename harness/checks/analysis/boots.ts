// A preset's outage limit follows from the software's timers, so it does not run while machines boot.
import type { ScenarioView } from '../../check.ts'
import { setByPreset } from '../../scenario/scenario.ts'
import { ended, faultsOf, healBegan, returnedAt } from './faults.ts'
import { skewMs } from './joint-faults.ts'
import type { TimeWindow } from './windows.ts'

/** Extends a time in which no service is due until the nodes that were powered on at its end have booted. */
export function withBoots(view: ScenarioView, { from, to }: TimeWindow): TimeWindow {
  if (view.begin?.boundSources?.outageMs !== setByPreset) return { from, to }
  const returning = faultsOf(view).filter(fault => from < ended(fault) && healBegan(fault) <= to + skewMs)
  return { from, to: Math.max(to, ...returning.map(returnedAt)) }
}
