// No split brain in an active-active cluster: once a partition is noticed, only one of its sides accepts writes.
import type { Check, ScenarioView } from '../../../check.ts'
import { demotionOf, type Activity } from '../../../checks/analysis/demotions.ts'
import {
  ended,
  faultsOf,
  healBegan,
  describeFault,
  isPartition,
  type FaultTimeline,
} from '../../../checks/analysis/faults.ts'
import { conclude, finding } from '../../../checks/analysis/findings.ts'
import { answersIn, spansOf } from '../../../checks/analysis/roles.ts'
import { listed } from '../../../checks/analysis/format.ts'
import { notRunning, samplingTolerances } from '../../../checks/analysis/windows.ts'
import { primaries } from '../checks/readings.ts'

export const oneSideServes: Check = {
  name: 'one-side-serves',
  title: 'No split brain between the sides',
  topic: 'split brain',
  judges: ({ failure }) => failure === 'partition',
  failureIsFinal: () => 'after-recovery',
  statement: 'In an active-active cluster, at most one side of a partition keeps accepting writes.',
  bounds: ['giveUpMs'],
  tolerances: samplingTolerances,
  needs: ['primary'],
  unless: 'standby',
  applies: () => false,
  judge(view) {
    const { missing, unseen = [], tolerated } = primaries(view)
    const partitions = faultsOf(view).filter(fault => isPartition(fault) && fault.drops?.ports === undefined)
    const judged = partitions.flatMap(fault => bothSidesIn(view, fault)).map(one => demotionOf(view, one))
    return conclude({
      broken: judged.flatMap(({ broken }) => broken ?? []),
      missing: [
        ...unseen,
        ...missing,
        ...judged.flatMap(({ unclear, tooShort }) => unclear ?? tooShort ?? []),
        ...(partitions.length === 0 ? [finding('no node was partitioned, so there was nothing to check')] : []),
      ],
      tolerated,
      seen: () => finding(`only one side kept accepting writes after ${listed(partitions.map(describeFault))}`),
    })
  },
}

/** The partitioned node's claims, for as long as a node on the other side accepted writes too. */
function bothSidesIn(view: ScenarioView, fault: FaultTimeline): Activity[] {
  const { held, limitMs } = primaries(view)
  const [proven, healing] = [fault.phases.proven ?? fault.began, healBegan(fault)]
  const [other] = spansOf(held, limitMs)
    .filter(
      ({ node, first }) => node !== fault.node && (fault.drops?.peers?.includes(node) ?? true) && first.end < healing,
    )
    .sort((a, b) => b.last.t - a.last.t)
  if (!other) return []
  const own = answersIn(held.get(fault.node))
  return [
    {
      expected: `only one side to accept writes after ${describeFault(fault)}`,
      what: `${listed([fault.node, other.node].toSorted())} both accepted writes`,
      samples: own.map(sample => ({ ...sample, value: sample.value === true && sample.t <= other.last.t })),
      isRole: true,
      proven,
      healing,
      to: ended(fault),
      halted: Math.min(...notRunning(view, fault.node, own).flatMap(({ from, to }) => (to > proven ? from : []))),
    },
  ]
}
