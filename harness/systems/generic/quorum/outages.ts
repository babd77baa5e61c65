// When a cluster that needs a quorum is right to serve no client.
import type { ScenarioView } from '../../../check.ts'
import { dataNodesIn, lacks } from '../../../checks/analysis/evidence.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { demotionLimit } from '../../../checks/analysis/demotions.ts'
import { attemptsOf } from '../../../checks/analysis/ledger.ts'
import { mergeWindows } from '../../../checks/analysis/watch.ts'
import { isDown, isLoss } from '../../../checks/analysis/losses.ts'
import { minoritiesOf } from '../../../checks/analysis/minorities.ts'
import type { TimeWindow } from '../../../checks/analysis/watch.ts'
import { withoutMajority, withTooFew } from '../../../checks/analysis/majority.ts'
import { records } from '../writes.ts'
import { usualNoticeMs } from '../limits.ts'
import { hasMajorityWithout } from '../../../checks/analysis/votes.ts'

/** The periods in which too few nodes were left to serve. */
export function withoutQuorum(view: ScenarioView): TimeWindow[] {
  const needsMajority = !lacks(view, 'majority')
  // Without a need for quorum, a cluster that fences its last node has caused the outage itself.
  const isTakenDown = (fault: FaultTimeline): boolean => isDown(fault.effect) && faultsOf(view).includes(fault)
  const areTooMany = (lost: string[]): boolean => {
    const leavesNoData = lost.length > 1 && dataNodesIn(view).every(node => lost.includes(node))
    const votesCount = view.run?.target?.voters === 'witnesses' || (needsMajority && lost.length > 1)
    return leavesNoData || (votesCount && !hasMajorityWithout(view, lost))
  }
  // A stopped node neither votes nor serves. Some clusters shrink their quorum for it, so it only excuses an outage.
  const withStops = withTooFew(
    view,
    fault => fault.effect === 'stopped' || (needsMajority ? isLoss(fault.effect) : isTakenDown(fault)),
    (_, lost) => areTooMany(lost),
  ).map(({ from, to }) => ({ from, to }))
  return mergeWindows([...(needsMajority ? afterLosses(view) : []), ...withStops])
}

/**
 * The periods without quorum. If nodes keep running and wait for one that was off, the period lasts until that node
 * has booted: it cannot vote before. A cold start of all nodes is measured from power-on.
 */
function afterLosses(view: ScenarioView): TimeWindow[] {
  const waiting = minoritiesOf(view).filter(
    ({ isAlone, nodes }) => isAlone && nodes.some(({ until }) => until === Infinity),
  )
  return withoutMajority(view).map(({ from, to, faults }) => {
    const isAwaited = waiting.some(minority => minority.from === from)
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
