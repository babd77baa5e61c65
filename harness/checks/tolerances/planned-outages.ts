// The times in which a test plan stops the service on purpose, or in which the check is exempt.
import type { ScenarioView } from '../../check.ts'
import { storedId } from '../../history/stored-ids.ts'
import { message } from '../../message.ts'
import { withBoots } from '../analysis/boots.ts'
import { evidenceOf, memoized } from '../analysis/evidence.ts'
import { ended, faultsOf, type FaultTimeline } from '../analysis/faults.ts'
import type { TimeWindow } from '../analysis/windows.ts'
import type { ExclusionWindow } from './exclusion-windows.ts'
import { plannedOutage } from './outages.ts'

const until = message('reason.planned-outage-ended', 'the planned outage was due to end')

export const plannedOutagesOf = memoized((view): ExclusionWindow[] => {
  const planned = new Set(evidenceOf(view).faults.flatMap(event => (event.plannedOutage === true ? event.id : [])))
  return faultsOf(view)
    .filter(({ id }) => planned.has(id))
    .map(fault => withBoots(view, { from: fault.began, to: dueAt(fault, view) }))
    .concat(view.exempt?.windows ?? [])
    .map(window => ({ ...window, tolerance: plannedOutage, until }))
})

export function overlapsPlannedOutage(view: ScenarioView, { from, to }: TimeWindow): boolean {
  return plannedOutagesOf(view).some(planned => planned.from <= to && from <= planned.to)
}

/** At the fault's heal. If the plan waits for the service earlier, it is due at the last heal before that wait. */
function dueAt(fault: FaultTimeline, view: ScenarioView): number {
  const served = storedId('check', 'outage-within-limit')
  const wait = evidenceOf(view).steps.find(({ check, t }) => check === served && t > fault.began && t < ended(fault))
  if (!wait) return ended(fault)
  const heals = faultsOf(view)
    .map(ended)
    .filter(t => t > fault.began && t <= wait.t)
  return heals.length > 0 ? Math.max(...heals) : wait.t
}
