// Finds when the faults left no quorum. A cluster that needs a majority is then right to serve no client.
import type { ScenarioView } from '../../check.ts'
import { nodesOf, memoized } from './evidence.ts'
import { ended, type FaultTimeline } from './faults.ts'
import { faultsAndFencingsOf } from './fencings.ts'
import { isLoss } from './losses.ts'
import { hasShrunkQuorum, type Obligation } from './shrinking-quorum.ts'
import type { TimeWindow } from './windows.ts'
import { hasMajorityWithout } from './votes.ts'

type QuorumLoss = TimeWindow & { faults: FaultTimeline[] }

/** The periods in which at most half of the voters could reach each other, each with its faults. */
export const withoutMajority = memoized((view): QuorumLoss[] => withTooManyLost(view, 'may'))

/** The periods in which lost nodes left no quorum with which the cluster must serve, or may. */
export function withTooManyLost(view: ScenarioView, obligation: Obligation): QuorumLoss[] {
  return withTooFew(
    view,
    fault => isLoss(fault.effect),
    (_, lost, t) => !hasMajorityWithout(view, lost) && !hasShrunkQuorum(view, faultsAndFencingsOf(view), t, obligation),
  )
}

/** The periods in which the faults that take a node away left too few of them. */
export function withTooFew(
  view: ScenarioView,
  takesAway: (fault: FaultTimeline) => boolean,
  areTooFew: (left: number, lost: string[], t: number) => boolean,
): QuorumLoss[] {
  const nodes = nodesOf(view)
  const faults = faultsAndFencingsOf(view).filter(fault => nodes.includes(fault.node) && takesAway(fault))
  const changes = [...new Set(faults.flatMap(fault => [fault.began, ended(fault)]))].sort((a, b) => a - b)
  const periods: QuorumLoss[] = []
  for (const [index, from] of changes.entries()) {
    const inForce = faults.filter(fault => fault.began <= from && ended(fault) > from)
    const lost = [...new Set(inForce.map(({ node }) => node))]
    if (!areTooFew(nodes.length - lost.length, lost, from)) continue
    const to = changes[index + 1] ?? Infinity
    const last = periods.at(-1)
    if (last?.to === from) Object.assign(last, { to, faults: [...new Set([...last.faults, ...inForce])] })
    else periods.push({ from, to, faults: inForce })
  }
  return periods
}
