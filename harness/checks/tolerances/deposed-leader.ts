// A leader that has lost its majority, as in Raft, may believe for a moment that it still leads. It commits nothing.
import type { ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import type { Tolerance } from '../../tolerance.ts'
import type { ProbeReading } from '../analysis/evidence.ts'
import { ended, faultsOf, healBegan, isPartition, type FaultTimeline } from '../analysis/faults.ts'
import type { RoleHistory } from '../analysis/primaries.ts'
import { allAttemptsOf, ledgerOf } from '../analysis/ledger.ts'
import { answersIn, spansOf, takeoversIn, type Takeover } from '../analysis/roles.ts'
import { limitOf } from '../analysis/format.ts'
import type { TimeWindow } from '../analysis/windows.ts'
import type { JudgedClaim } from './stale-claim.ts'

export const deposedLeader: Tolerance = {
  name: 'deposed-leader',
  allows:
    'a faulted leader that still calls itself leader for at most `limits.leaderOverlap` after another took over, ' +
    'or after the end of a hang, or of a disk stall during which clients wrote, if it acknowledges no write; ' +
    'only if the target file sets that limit',
  reason:
    'A Raft leader learns only by a timeout that it has lost its majority, and cannot commit without one. ' +
    'It has to run, and to store the new term, before it steps down.',
}

/** The overlaps with its successor that `deposedLeader` allows, each with the node that was deposed. */
export function deposalsOf(
  view: ScenarioView,
  { held: roles, limitMs }: RoleHistory,
  writes: Writes,
  stepDownMs = limitOf(view, 'stepDownMs')?.limit ?? 0,
): (TimeWindow & { node: string })[] {
  if (stepDownMs === 0) return []
  const spans = spansOf(roles, limitMs)
  return takeoversIn(spans).flatMap(takeover => {
    const { from: old, to: successor } = takeover
    const fault = faultsOf(view).findLast(
      one =>
        one.node === old.node &&
        one.effect !== 'unharmed' &&
        one.began <= successor.first.end &&
        ended(one) >= successor.first.t,
    )
    // Without writes, the data checks could not show that an overlap as long as the stall was harmless.
    const stalled = fault?.mechanism === 'disk-stall' && isWrittenDuring(view, writes, takeover)
    const couldStepDown = stalled ? ended(fault) : successor.first.end
    // A node that took the role during its partition was never elected.
    const promotedItself =
      fault && isPartition(fault) && old.notYet?.value === false && old.notYet.t > (fault.phases.proven ?? Infinity)
    const steppedDown = old.last.t - couldStepDown <= stepDownMs && !promotedItself
    if (!fault || !steppedDown) return []
    const last = lastClaimOnResuming(fault, roles.get(old.node), old.last, stepDownMs) ?? old.last
    const overlapping = { ...takeover, from: { ...old, last } }
    const isOutlasted = spans.some(span => span.node !== old.node && span.last.t > last.end)
    return isOutlasted && !acknowledged(view, writes, overlapping, fault.phases.proven ?? fault.began)
      ? [{ node: old.node, from: successor.first.t, to: last.end }]
      : []
  })
}

/** Whether both primaries acknowledged writes, and the read-back has ruled out a client that found the successor. */
export function hasLostOwnWrite(view: ScenarioView, { ability }: JudgedClaim, writes: Writes): boolean {
  return ability.kind === 'both-commit' && ledgerOf(view, writes).reads.length > 0
}

/** A leader that was silent while it hung first answers with the role that it had, perhaps to a much older request. */
function lastClaimOnResuming(
  fault: FaultTimeline,
  readings: ProbeReading<boolean>[] | undefined,
  before: ProbeReading<unknown>,
  stepDownMs: number,
): ProbeReading<unknown> | undefined {
  if (fault.mechanism !== 'hang') return undefined
  const later = answersIn(readings).filter(({ t }) => t > before.t)
  const isStale = ({ t, end, value }: ProbeReading<boolean>): boolean =>
    value === true && end >= healBegan(fault) && t <= ended(fault) + stepDownMs
  const until = later.find(reading => !isStale(reading))?.t ?? Infinity
  return later.findLast(({ t }) => t < until)
}

function isWrittenDuring(view: ScenarioView, writes: Writes, { from, to }: Takeover): boolean {
  return allAttemptsOf(view, writes).some(
    ({ outcome, invoked, completed }) => outcome === 'ok' && invoked >= to.first.end && completed <= from.last.t,
  )
}

/**
 * Whether the old leader acknowledged a write that was sent after the fault took effect. If clients do not record which
 * node answered, it did so if the answer came before its successor led.
 */
function acknowledged(view: ScenarioView, writes: Writes, { from, to }: Takeover, since: number): boolean {
  return allAttemptsOf(view, writes).some(
    ({ outcome, node, invoked, completed }) =>
      outcome === 'ok' &&
      invoked > since &&
      invoked <= from.last.end &&
      (node === undefined ? completed < (to.notYet?.t ?? -Infinity) : node === from.node),
  )
}
