// No split brain in an active-active cluster: once a partition is noticed, only one of its sides accepts writes.
import type { Check, ScenarioView } from '../../../check.ts'
import { evidenceOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, named, unheard, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from '../../../checks/analysis/findings.ts'
import { clockSkew } from '../../../checks/analysis/node-state.ts'
import { spansOf, type Overlap, type Span } from '../../../checks/analysis/roles.ts'
import { fromTo, isStated, limitOf, listed } from '../../../checks/analysis/say.ts'
import { samplingTolerances } from '../../../checks/analysis/watch.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'
import { primaries } from '../checks/readings.ts'
import { usualNoticeMs } from '../limits.ts'

const timeToNotice: Tolerance = {
  name: 'time-to-notice-a-partition',
  allows: 'both sides of a partition that accept writes for `limits.demotion`; without that limit, for 30 s',
  reason: 'Every node accepts writes before the partition, and learns of it only by a timeout.',
}

export const oneSideServes: Check = {
  name: 'one-side-serves',
  title: 'No split brain between the sides',
  statement: 'In an active-active cluster, at most one side of a partition keeps accepting writes.',
  bounds: ['giveUpMs'],
  tolerances: [timeToNotice, ...samplingTolerances],
  needs: ['primary', 'recorder'],
  unless: 'standby',
  applies: () => false,
  judge(view) {
    const { held, limitMs, missing, tolerated = [] } = primaries(view)
    const spans = spansOf(held, limitMs)
    const partitions = faultsOf(view).filter(fault => unheard(fault) && fault.drops?.ports === undefined)
    const judged = partitions.flatMap(fault => lastAcross(fault, spans, view) ?? []).map(one => judge(view, one))
    return conclude({
      broken: judged.flatMap(({ broken }) => broken ?? []),
      missing: [
        ...missing,
        ...judged.flatMap(({ tooShort }) => tooShort ?? []),
        ...(partitions.length === 0 ? [finding('no node was partitioned, so there was nothing to check')] : []),
      ],
      tolerated: [...tolerated, judged.length > 0 && timeToNotice],
      seen: () => finding(`only one side kept accepting writes after ${listed(partitions.map(named))}`),
    })
  },
}

/** A period of a partition in which two nodes on different sides both accepted writes. */
interface BothSides extends Overlap {
  fault: FaultTimeline
  /** it lasted until the partition was healed */
  toTheEnd: boolean
}

function lastAcross(fault: FaultTimeline, spans: Span[], view: ScenarioView): BothSides | undefined {
  const began = fault.phases.proven ?? fault.began
  const healed = Math.min(ended(fault), evidenceOf(view).last)
  const beyond = spans.filter(({ node }) => node !== fault.node && (fault.drops?.peers?.includes(node) ?? true))
  return spans
    .filter(({ node }) => node === fault.node)
    .flatMap(own =>
      beyond.map(other => {
        const from = Math.max(began, own.first.end, other.first.end)
        const to = Math.min(healed, own.last.t, other.last.t)
        return { a: own.node, b: other.node, from, to, fault, toTheEnd: to === healed }
      }),
    )
    .filter(({ from, to }) => from < to)
    .toSorted((one, other) => other.to - one.to)[0]
}

function judge(view: ScenarioView, { a, b, from, to, fault, toTheEnd }: BothSides): Outcome {
  const stated = isStated(view, 'giveUpMs') ? limitOf(view, 'giveUpMs') : undefined
  const byMs = to - (fault.phases.proven ?? fault.began) - (stated?.limit ?? usualNoticeMs) - clockSkew(view)
  const observed = `${listed([a, b].toSorted())} both accepted writes ${fromTo(from, to)} (${sayMs(to - from)})`
  if (byMs <= 0)
    return toTheEnd
      ? { tooShort: finding(`${observed}, but ${named(fault)} was too short to see whether that stops`, to) }
      : {}
  const limit = stated ? `limit ${stated.said}` : 'set `limits.demotion` if the cluster needs longer to notice'
  const found = violation(`only one side to accept writes after ${named(fault)}`, `${observed}; ${limit}`, from, to)
  return { broken: toTheEnd ? found : tooLate({ byMs, from, to }, found) }
}

type Outcome = Partial<Record<'broken' | 'tooShort', Finding>>
