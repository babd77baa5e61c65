// Follows the membership of a cluster with `quorum-shrinks`: a node that leaves gracefully gives up its vote.
import type { ScenarioView } from '../../check.ts'
import { leavesGracefully } from '../../target/votes.ts'
import { nodesOf } from './evidence.ts'
import { ended, type FaultTimeline } from './faults.ts'
import { isLoss } from './losses.ts'
import { hasMajorityWithout } from './votes.ts'

/**
 * Products differ if nodes leave together, or after another was lost. The cluster `must` serve only if every product
 * would have quorum, and `may` serve if any would.
 */
export type Obligation = 'must' | 'may'

/** Whether the nodes that these faults leave at `t` are a majority of the members. False without the guarantee. */
export function hasShrunkQuorum(
  view: ScenarioView,
  faults: readonly FaultTimeline[],
  t: number,
  obligation: Obligation,
): boolean {
  if (view.run?.target?.quorumShrinks !== true) return false
  const nodes = nodesOf(view)
  const absences = faults.filter(fault => nodes.includes(fault.node) && (isLoss(fault.effect) || isGraceful(fault)))
  const changes = new Set(absences.flatMap(fault => [fault.began, ended(fault)]).filter(time => time <= t))
  let departed: string[] = []
  let hasQuorum = true
  for (const time of [...changes].sort((a, b) => a - b)) {
    const active = absences.filter(fault => fault.began <= time && time < ended(fault))
    const away = active.map(({ node }) => node)
    const leaving = active.find(fault => fault.began === time && isGraceful(fault))
    // Only a cluster with quorum can remove a member, or admit one that returns.
    if (hasQuorum && leaving) {
      const leavesAlone = active.every(other => other === leaving || (other.phases.proven ?? Infinity) <= time)
      if (obligation === 'must' && leavesAlone) departed.push(leaving.node)
      if (obligation === 'may' && nodes.some(node => !away.includes(node))) departed = away
    }
    hasQuorum = hasMajorityWithout(view, away) || hasMajorityWithout(view, away, departed)
    if (hasQuorum) departed = departed.filter(node => away.includes(node))
  }
  return hasQuorum
}

function isGraceful({ fault, effect }: FaultTimeline): boolean {
  return leavesGracefully(fault, effect)
}
