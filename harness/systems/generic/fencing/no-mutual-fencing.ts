// The two sides of a partition do not fence each other, neither at once (a fence race) nor in turn.
import type { ScenarioView } from '../../../check.ts'
import { nodesOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, describeFault, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import {
  faultsBefore,
  fencingsOf,
  peersCutBy,
  describeFencing,
  type Fencing,
} from '../../../checks/analysis/fencings.ts'
import { conclude, finding, violation, type Finding } from '../../../checks/analysis/findings.ts'
import type { ReactiveCheck } from '../../../checks/judge.ts'
import { unknownBoots } from './boots.ts'

/** A crash on one side is no fencing. Crashes on both sides do the same harm as a race. */
const sawFencing = (view: ScenarioView): boolean =>
  (fencingsOf(view).some(({ crashed }) => !crashed) || racesIn(view).length > 0) &&
  faultsOf(view).some(fault => peersCutBy(view, fault).length > 0)

export const noMutualFencing: ReactiveCheck = {
  name: 'no-mutual-fencing',
  title: 'No fence race',
  topic: 'fencing',
  judges: ({ failure }) => failure === 'partition',
  statement: 'The two sides of a partition do not fence each other.',
  bounds: [],
  needs: ['fencing'],
  optIn: 'fencing',
  applies: sawFencing,
  alsoIf: sawFencing,
  judge: view =>
    conclude({
      broken: racesIn(view),
      missing: unknownBoots(view),
      seen: () => finding(fencingsOf(view).length > 0 ? 'only one side was fenced' : 'no node was fenced'),
    }),
}

/** Who gave the order is not visible from outside, so a node that went down on each side counts. */
function racesIn(view: ScenarioView): Finding[] {
  const fencings = fencingsOf(view)
  return fencings.flatMap((second, index) => {
    const race = fencings.slice(0, index).flatMap(first => {
      const faults = faultsBefore(view, first).filter(fault => currentFaults(view, second).includes(fault))
      const pair = [first.node, second.node]
      // If a larger cluster falls apart, each partitioned node may rightly fence itself.
      if (nodesOf(view).length > 2 && pair.every(node => faults.some(fault => fault.node === node))) return []
      const between = faults.find(
        fault => pair.includes(fault.node) && peersCutBy(view, fault).some(peer => pair.includes(peer)),
      )
      return between ? [{ first, between }] : []
    })[0]
    if (!race) return []
    return violation(
      `one side of the partition (${describeFault(race.between)}) to keep running`,
      `${describeFencing(race.first)}, and ${describeFencing(second)}`,
      race.first.by,
      second.by,
    )
  })
}

/** A fencing may follow the heal of its fault. But once the next partition has begun, it belongs to that one. */
function currentFaults(view: ScenarioView, fencing: Fencing): FaultTimeline[] {
  const faults = faultsBefore(view, fencing)
  const partitions = faults.filter(fault => {
    const peers = peersCutBy(view, fault)
    return fault.began <= fencing.after && peers.length > 0 && [fault.node, ...peers].includes(fencing.node)
  })
  return faults.filter(fault => partitions.every(({ began }) => began < ended(fault)))
}
