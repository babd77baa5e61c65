// When a node was powered off or rebooted by something other than Haywire, and which fault explains that.
import type { ScenarioView } from '../../check.ts'
import { lateFencingMs } from '../../leases/limits.ts'
import { sayMs } from '../../time/duration.ts'
import { evidenceOf, lacks, memoized, nodesOf } from './evidence.ts'
import { ended, faultsOf, isPartition, type FaultTimeline } from './faults.ts'
import { finding, type Finding } from './findings.ts'
import type { Span } from './roles.ts'
import { hasShrunkQuorum } from './shrinking-quorum.ts'
import { hasMajorityWithout } from './votes.ts'

export interface Fencing {
  node: string
  /** `reboot` if the node was never seen without power */
  action: 'off' | 'reboot'
  /** its container exited, in a pod or in a cluster that has no fencing */
  crashed?: true
  /** that was because its pod was removed */
  lostPod?: true
  /** It went down after this time and by that one. */
  after: number
  by: number
  /** when it had power again, and when it answered again; Infinity if it never did */
  on: number
  back: number
  /** the fault that gave the cluster a reason; undefined if the node was healthy */
  cause: FaultTimeline | undefined
}

export const fencingsOf = memoized((view): Fencing[] => {
  const { powers } = evidenceOf(view)
  const exitsAreCrashes = view.run?.target?.power === 'engine' && lacks(view, 'fencing')
  return powers.flatMap(({ node, action, after, t: by, crash }, index) => {
    if (action !== 'off' && action !== 'reboot') return []
    const crashed = exitsAreCrashes || crash !== undefined
    const next = (wanted: string): number =>
      powers.slice(index).find(event => event.node === node && event.action === wanted)?.t ?? Infinity
    const on = action === 'reboot' ? by : next('on')
    const cause = causeOf(view, { node, after, by })
    // A fault explains no further fencing of a node that has booted since its heal.
    const isRepeated =
      !crashed &&
      cause &&
      powers.slice(0, index).some(one => one.node === node && one.action === 'back' && one.after >= ended(cause))
    return [
      {
        node,
        action,
        after,
        by,
        on,
        back: next('back'),
        cause: isRepeated ? undefined : cause,
        ...(crashed && { crashed }),
        ...(crash === 'pod' && { lostPod: true as const }),
      },
    ]
  })
})

/** Haywire's faults, and each fencing that one of them explains as a power loss of its own. */
export const faultsAndFencingsOf = memoized((view): FaultTimeline[] =>
  [...faultsOf(view), ...fencingsOf(view).flatMap(fencing => (fencing.cause ? asPowerLoss(fencing) : []))].sort(
    (a, b) => a.began - b.began,
  ),
)

export function describeFencing({ node, action, after, by, crashed, lostPod }: Fencing): string {
  const how = lostPod ? 'its pod was removed' : 'its container exited'
  const what = crashed ? `crashed: ${how}` : action === 'off' ? 'was powered off' : 'rebooted'
  const [from, to] = [sayMs(after), sayMs(by)]
  return `${node} ${what} ${from === to ? `at ${to}` : `between ${from} and ${to}`}`
}

/** Why no node took over, if the partitioned primary won the race to fence and kept its role. */
export function describePeerFenced(view: ScenarioView, spans: Span[]): Finding[] {
  return fencingsOf(view).flatMap(fencing => {
    const { cause, node, back } = fencing
    const primary = spans.find(span => span.node !== node && span.node === cause?.node && span.last.t > back)
    return primary ? finding(`${primary.node} stayed primary, and ${describeFencing(fencing)}`, fencing.by) : []
  })
}

/** The nodes that a network fault keeps from its own node; empty for other faults. */
export function peersCutBy(view: ScenarioView, fault: FaultTimeline): string[] {
  const isOnNetwork = fault.drops !== undefined || isPartition(fault) || fault.effect === 'blips'
  return isOnNetwork ? (fault.drops?.peers ?? nodesOf(view).filter(node => node !== fault.node)) : []
}

/** The faults that harmed a node when this one went down, or shortly before. */
export function faultsBefore(view: ScenarioView, { after, by }: Pick<Fencing, 'after' | 'by'>): FaultTimeline[] {
  return faultsOf(view).filter(
    fault => fault.effect !== 'unharmed' && fault.began <= by && after <= ended(fault) + lateFencingMs,
  )
}

/**
 * A fault on the node itself; a partition in which its side is not a majority, since either side may then win; or the
 * loss of so many others that it has no quorum, to which a watchdog may react. One node of a pair needs no quorum,
 * unless the target guarantees that. The loss of a part that has a spare is no reason.
 */
function causeOf(view: ScenarioView, down: Pick<Fencing, 'node' | 'after' | 'by'>): FaultTimeline | undefined {
  const count = nodesOf(view).length
  const faults = faultsBefore(view, down)
  const needsQuorum = count > 2 || !lacks(view, 'majority')
  const losses = faults.filter(
    fault => needsQuorum && (isPartition(fault) || fault.effect === 'off' || fault.effect === 'frozen'),
  )
  return (
    faults.findLast(({ node, effect }) => node === down.node && effect !== 'redundancy-lost') ??
    faults.findLast(fault => {
      const side = peersCutBy(view, fault)
      const others = nodesOf(view).filter(node => !side.includes(node))
      return side.includes(down.node) && !hasMajorityWithout(view, others)
    }) ??
    losses.findLast(({ began }) => {
      if (hasShrunkQuorum(view, faultsOf(view), began, 'must')) return false
      const lost = losses.filter(fault => fault.began <= began && began < ended(fault))
      return !hasMajorityWithout(
        view,
        lost.map(({ node }) => node),
      )
    })
  )
}

function asPowerLoss({ node, after, by, on, back }: Fencing): FaultTimeline {
  return {
    id: `fencing of ${node} by ${by}`,
    fault: 'fencing',
    node,
    effect: 'off',
    began: after,
    phases: {
      requested: after,
      proven: by,
      ...(on < Infinity && { healed: on }),
      ...(back < Infinity && { 'proven-healed': back }),
    },
  }
}
