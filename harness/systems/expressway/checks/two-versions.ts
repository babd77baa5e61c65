// Judges only the primary if a scenario ends in the middle of an upgrade. Peers with different versions do not
// replicate, so a setting that the others lack is not lost.
import type { Check, ScenarioView } from '../../../check.ts'
import { nodesOf } from '../../../checks/analysis/evidence.ts'
import { faultsOf } from '../../../checks/analysis/faults.ts'
import { withTolerance } from '../../../checks/tolerances/with-tolerance.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { settings } from '../workload/writes.ts'

const twoVersions: Tolerance = {
  name: 'peers-of-two-versions',
  allows: 'settings that subordinates lack count as unknown, if the scenario ended during an upgrade',
  reason: 'Peers with different versions do not replicate. This never turns the verdict into a pass.',
}

export function unlessOfTwoVersions(check: Check): Check {
  const onPrimary: Check = {
    ...check,
    judge: view => check.judge(withoutCopies(view)),
    measure: view => check.measure?.(withoutCopies(view)) ?? {},
  }
  return withTolerance(onPrimary, twoVersions, view => withoutCopies(view) !== view)
}

function withoutCopies(view: ScenarioView): ScenarioView {
  const upgraded = faultsOf(view).flatMap(({ effect, node }) => (effect === 'upgraded' ? [node] : []))
  const [primary] = upgraded
  if (primary === undefined || nodesOf(view).every(node => upgraded.includes(node))) return view
  const events = view.events.filter(event => event.type !== 'op' || event.f !== settings.read || event.node === primary)
  return { ...view, events }
}
