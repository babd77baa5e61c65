// Finds the fault behind each change of the primary. A change without one is a failback or a needless failover.
import type { ScenarioView } from '../../check.ts'
import { ended, healBegan, returnedAt, isPartition, type FaultTimeline } from './faults.ts'
import { faultsAndFencingsOf } from './fencings.ts'
import { noticeMs, stableMs } from './health.ts'
import { phaseAt } from './phases.ts'
import type { RoleHistory } from './primaries.ts'
import { spansOf, takeoversIn, wasPrimary, type RoleSamples, type Span, type Takeover } from './roles.ts'
import { during } from './sorted.ts'

export interface ExplainedTakeover extends Takeover {
  fault: FaultTimeline | undefined
  /** its number within one failover, from 1 */
  election: number
}

/** A role that moves more often than this in one failover is flapping. */
const mostElections = 3

export function takeoversOf(view: ScenarioView, { held: roles, limitMs }: RoleHistory): ExplainedTakeover[] {
  // A claim that goes on after a gap, as after a freeze, takes nothing from a primary that stays.
  const spans = spansOf(roles, limitMs).filter(
    ({ first, last, notYet }, _, all) =>
      notYet?.value !== true || !all.some(other => other.first.t < first.t && other.last.t > last.end),
  )
  const explained: ExplainedTakeover[] = []
  for (const takeover of takeoversIn(spans)) {
    const previous = explained.at(-1)
    const fault = faultBehind(view, roles, takeover, previous?.to.first.t ?? -Infinity)
    explained.push(
      !fault && previous && isSameFailover(view, previous, takeover)
        ? { ...takeover, fault: previous.fault, election: previous.election + 1 }
        : { ...takeover, fault, election: 1 },
    )
  }
  return explained
}

/** Elections that a node forced as it returned from a fault, and that the healthy primary won again. */
export function forcedElectionsOf(view: ScenarioView, { held: roles, limitMs }: RoleHistory): Takeover[] {
  const spans = spansOf(roles, limitMs).sort((a, b) => a.first.t - b.first.t)
  const faults = faultsAndFencingsOf(view)
  return spans.flatMap((to, index) => {
    const from = spans[index - 1]
    if (from?.node !== to.node) return []
    const election = { from, to, until: Infinity }
    // A lone sample may be a flicker of the status command.
    const [lost, confirmed] = during({ from: from.last.t, to: to.first.t }, roles.get(to.node) ?? []).filter(
      ({ value }) => value === false,
    )
    if (!lost || !confirmed || faultBehind(view, roles, election, from.first.t)) return []
    const hasForced = (fault: FaultTimeline): boolean => {
      const healed = healBegan(fault)
      if (healed <= from.first.t || lost.t < healed || lost.t > returnedAt(fault) + noticeMs) return false
      // The election must not be a late reaction to a fault. A fault that the cluster has dealt with causes none.
      const isDealtWith = ({ began }: FaultTimeline): boolean =>
        began < healed - noticeMs && phaseAt(view, healed - 1).name === 'failed-over'
      return faults.filter(({ began }) => from.first.t < began && began <= to.first.t).every(isDealtWith)
    }
    return faults.some(fault => fault.effect !== 'unharmed' && hasForced(fault)) ? election : []
  })
}

/** A fault that hit the old primary during its term, and from which it had not recovered when it lost the role. */
function faultBehind(
  view: ScenarioView,
  roles: RoleSamples,
  { from, to }: Takeover,
  termBegan: number,
): FaultTimeline | undefined {
  return faultsAndFencingsOf(view).findLast(
    fault =>
      fault.node === from.node &&
      !isPartOfPartition(view, fault) &&
      fault.began <= to.first.end &&
      ended(fault) >= termBegan &&
      Math.min(from.last.t, to.first.t) <= stableAfter(view, fault) &&
      !isRestored(roles, from, fault),
  )
}

/** A peer's firewall rule is no fault of that peer. Other unharmed faults, such as a migration, may move the role. */
function isPartOfPartition(view: ScenarioView, rule: FaultTimeline): boolean {
  return (
    rule.effect === 'unharmed' &&
    faultsAndFencingsOf(view).some(
      other => isPartition(other) && other.began < ended(rule) && rule.began < ended(other),
    )
  )
}

/** When the recovery from a fault had lasted long enough to count. */
function stableAfter(view: ScenarioView, { began, node, effect }: FaultTimeline): number {
  const { episode } = phaseAt(view, began, effect === 'unharmed' ? undefined : node)
  if (!episode) return began
  return Math.max(episode.healed + noticeMs, Math.min(episode.recovered + stableMs, episode.until))
}

/** Whether the node lost the role to the fault, got it back, and kept it. That is a recovery even before the heal. */
function isRestored(roles: RoleSamples, { node, notYet, first, last }: Span, { began }: FaultTimeline): boolean {
  const wasLost = wasPrimary(roles, node, began) === true && notYet?.value === false && notYet.t > began
  return wasLost && last.t - first.end > noticeMs
}

/** Whether the survivors elected again before the failover was complete, and not because a node returned. */
function isSameFailover(view: ScenarioView, previous: ExplainedTakeover, { from, to }: Takeover): boolean {
  const elected = previous.to.first.t
  if (!previous.fault || previous.fault.effect === 'unharmed' || previous.election >= mostElections) return false
  const { faults = [], failedOver = elected, healed = elected } = phaseAt(view, previous.fault.began).episode ?? {}
  const hasReturned = (fault: FaultTimeline): boolean =>
    fault.node === to.node ||
    (healBegan(fault) <= to.first.end && elected <= (fault.phases['proven-healed'] ?? Infinity))
  const isComplete = from.last.t - elected >= stableMs && from.last.t >= Math.min(failedOver, healed)
  return !isComplete && !faults.some(fault => fault.effect !== 'unharmed' && hasReturned(fault))
}
