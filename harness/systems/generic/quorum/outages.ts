// When a cluster that needs a quorum is right to serve no client.
import type { ScenarioView } from '../../../check.ts'
import { dataNodesIn, lacks, nodesOf } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { demotionLimit } from '../../../checks/analysis/demotions.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { mergeWindows } from '../../../checks/analysis/windows.ts'
import { isDown, isLoss } from '../../../checks/analysis/losses.ts'
import { faultsAndFencingsOf } from '../../../checks/analysis/fencings.ts'
import { hasShrunkQuorum } from '../../../checks/analysis/shrinking-quorum.ts'
import type { TimeWindow } from '../../../checks/analysis/windows.ts'
import { withTooFew, withTooManyLost } from '../../../checks/analysis/majority.ts'
import { starvesService } from '../../../target/service-nodes.ts'
import { records } from '../writes.ts'
import { usualNoticeMs } from '../limits.ts'
import { withBoots } from '../../../checks/analysis/boots.ts'
import { hasMajorityWithout } from '../../../checks/analysis/votes.ts'

/** The periods in which too few nodes were left to serve. */
export function withoutQuorum(view: ScenarioView): TimeWindow[] {
  const needsMajority = !lacks(view, 'majority')
  // Without a need for quorum, a cluster that fences its last node has caused the outage itself.
  const isTakenDown = (fault: FaultTimeline): boolean => isDown(fault.effect) && faultsOf(view).includes(fault)
  const areTooMany = (lost: string[], t: number): boolean => {
    const leavesNoData = lost.length > 1 && dataNodesIn(view).every(node => lost.includes(node))
    const votesCount = view.run?.target?.voters === 'witnesses' || (needsMajority && lost.length > 1)
    const hasQuorum = hasMajorityWithout(view, lost) || hasShrunkQuorum(view, faultsAndFencingsOf(view), t, 'must')
    return leavesNoData || starvesService(lost, view.run?.target, { needsMajority }) || (votesCount && !hasQuorum)
  }
  // A stopped node neither votes nor serves. It only excuses an outage, since a quorum may shrink without a guarantee.
  const withStops = withTooFew(
    view,
    fault => fault.effect === 'stopped' || (needsMajority ? isLoss(fault.effect) : isTakenDown(fault)),
    (_, lost, t) => areTooMany(lost, t),
  ).map(({ from, to }) => ({ from, to }))
  return mergeWindows([...(needsMajority ? afterLosses(view) : []), ...withStops].map(one => withBoots(view, one)))
}

/**
 * The periods without quorum. If nodes keep running and wait for one that was off, the period lasts until that node
 * has booted: it cannot vote before. A cold start of all nodes is measured from power-on.
 */
function afterLosses(view: ScenarioView): TimeWindow[] {
  return withTooManyLost(view, 'must').map(({ from, to, faults }) => {
    const isAwaited = nodesOf(view).some(node => !faults.some(fault => fault.node === node && isDown(fault.effect)))
    const needed = faults.filter(fault => ended(fault) === to || isMissedMember(view, fault, from))
    const backAt = (fault: FaultTimeline): number =>
      (isAwaited && fault.effect === 'off' ? fault.phases['proven-healed'] : undefined) ?? ended(fault)
    return { from, to: Math.max(to, ...needed.map(backAt)) }
  })
}

/**
 * Whether the cluster waits for all members, and had not dropped the fault's node when it lost quorum. A write without
 * that node shows that it had. Without one, the time to notice decides.
 */
function isMissedMember(
  view: ScenarioView,
  { began, phases: { proven = began } }: FaultTimeline,
  lostT: number,
): boolean {
  return (
    view.run?.target?.quorumReturnsWith === 'all-members' &&
    proven > lostT - (demotionLimit(view)?.limit ?? usualNoticeMs) &&
    !attemptsOf(view, records).some(
      ({ outcome, invoked, completed }) => outcome === 'ok' && invoked > proven && completed < lostT,
    )
  )
}
