// A node that returns after a heal causes no second outage.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Writes } from '../../presentation.ts'
import { noOutage } from '../../scenario/scenario.ts'
import {
  hasEndpointSamples,
  closedPeriods,
  skewMs,
  unsampledProbes,
  describeInterruption,
  type EndpointAnalysis,
} from '../analysis/availability.ts'
import { partialOutagesOf, describeGroup } from '../analysis/interruption-groups.ts'
import { ended, faultsOf, sinceFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation } from '../analysis/findings.ts'
import { onsetOf } from '../analysis/in-flight.ts'
import { gapLimitOf } from '../analysis/no-outage.ts'
import { phaseAt } from '../analysis/phases.ts'
import { watchedTooBriefly } from '../analysis/recovery.ts'
import { limitOf, missingLimit } from '../analysis/format.ts'
import { probeStreams, writeStream, type Stream } from '../analysis/streams.ts'
import { healedAt, isReturning } from '../analysis/expected-outages.ts'
import type { TimeWindow } from '../analysis/windows.ts'
import { latestStartOf, leastMsOf, mostMsOf, outagesAmong, sayPeriodOf, stallsOf } from '../analysis/write-stalls.ts'
import { isOnFaultedNode, whileOthersServe } from '../tolerances/faulted-node.ts'
import { faultedNode, oneInterruption, outageTolerances, settlesMs } from '../tolerances/outages.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

/** `door` names the endpoints in the statement: `the VIP`. With `writes`, a write stall is an interruption too. */
export function noRecoveryOutage({
  door: endpoint,
  doors: endpoints,
  writes,
}: {
  door: string
  doors: EndpointAnalysis
  writes?: Writes
}): Check {
  return {
    name: storedId('check', 'no-recovery-outage'),
    title: 'No outage during recovery',
    topic: 'outage during recovery',
    judges: always,
    required: 'after-recovery',
    statement:
      `Once ${endpoint} has answered for ${sayMs(settlesMs)} after a heal, ` +
      'the recovery interrupts no client for longer than the limit.',
    bounds: ['recoveryGapMs', 'recoveryWatchMs'],
    tolerances: [oneInterruption, ...outageTolerances],
    applies: view => limitOf(view, 'recoveryGapMs') !== undefined && hasEndpointSamples(view, endpoints),
    judge(view) {
      const limit = gapLimitOf(view, 'recoveryGapMs')
      if (!limit) return unknown(missingLimit('recoveryGapMs'))
      const heals = faultsOf(view).filter(fault => ended(fault) < Infinity).length
      const all = [
        ...probeStreams(view, endpoints).flatMap(stream =>
          afterHeals(view, stream, interruptedReads(view, stream), limit.limit),
        ),
        // A write takes several round trips, so a limit that is meant for a single one is too short for it.
        ...(writes ? stalledWrites(view, endpoints, writes, Math.max(limit.limit, noOutage.limit)) : []),
      ]
      const interruptions = all.filter(({ onFaultedNode }) => !onFaultedNode)
      const describeWithCause = ({ describe, from }: RecoveryInterruption): string =>
        `${describe()} (${sinceFault(view, from)})`
      return conclude({
        tolerated: [
          ...endpoints.toleratedIn(view),
          all.some(({ onFaultedNode, provenMs }) => onFaultedNode && provenMs > limit.limit) && faultedNode,
          interruptions.some(({ provenMs, limitMs }) => provenMs > limit.limit && provenMs <= limitMs) &&
            oneInterruption,
        ],
        broken: interruptions
          .filter(({ provenMs, limitMs }) => provenMs > limitMs)
          .map(one => {
            const { from, to, provenMs, limitMs, isRefused } = one
            const found = violation(
              `no interruption longer than ${limit.said} after recovery`,
              describeWithCause(one),
              from,
              to,
            )
            return isRefused ? found : tooLate({ byMs: provenMs - limitMs, from, to }, found)
          }),
        missing: [
          ...(heals === 0 ? [finding('no fault was healed, so nothing could recover')] : []),
          ...watchedTooBriefly(view),
          ...unsampledProbes(view, endpoints, () => 'an interruption may have been missed'),
          ...interruptions
            .filter(({ mostMs, limitMs }) => mostMs > limitMs)
            .map(one =>
              finding(`an interruption may have exceeded ${limit.said}: ${describeWithCause(one)}`, one.from, one.to),
            ),
        ],
        seen: () => {
          const [longest] = interruptions
            .filter(({ isUnsampled, limitMs }) => !isUnsampled && limitMs === limit.limit)
            .sort((a, b) => b.provenMs - a.provenMs)
          return finding(
            longest
              ? `the longest interruption after a heal: ${describeWithCause(longest)}; limit ${limit.said}`
              : `nothing interrupted clients after ${heals === 1 ? 'the heal' : `the ${heals} heals`}`,
          )
        },
      })
    },
  }
}

/** A time without normal service, whose length is between `provenMs` and `mostMs`. */
interface RecoveryInterruption extends TimeWindow {
  provenMs: number
  mostMs: number
  /** a fault that was requested by this time may be its cause */
  causedBy: number
  describe: () => string
  isRefused?: boolean
  /** there are no samples */
  isUnsampled?: boolean
  onFaultedNode?: boolean
}

type LimitedInterruption = RecoveryInterruption & { limitMs: number }

/** The interruptions of one stream that began at a heal or later, each with its limit. */
function afterHeals(
  view: ScenarioView,
  stream: Stream,
  total: RecoveryInterruption[],
  limitMs: number,
): LimitedInterruption[] {
  const partial = partialOutagesOf(view, stream).map((one): RecoveryInterruption => ({
    ...one,
    mostMs: one.to - one.from,
    causedBy: one.faultAt,
    describe: () => describeGroup(one),
  }))
  return [...total, ...partial].flatMap(interruption => {
    const healed = healedAt(view, stream, interruption.causedBy)
    if (!Number.isFinite(healed) || interruption.to <= healed || interruption.from < healed - settlesMs) return []
    const isAtHeal = ({ from }: RecoveryInterruption): boolean => from < healed + settlesMs
    // The endpoint of a node that has to boot comes back later, which the outage limit covers.
    if (
      hadFailedOver(view, stream, healed) &&
      !isReturning(view, stream, healed) &&
      !total.some(one => spans(one, healed - settlesMs))
    )
      return { ...interruption, limitMs: isAtHeal(interruption) ? Math.max(limitMs, noOutage.limit) : limitMs }
    const isOwnOutage =
      isAtHeal(interruption) || total.some(one => isAtHeal(one) && spans(one, interruption.from, settlesMs))
    return isOwnOutage ? [] : { ...interruption, limitMs }
  })
}

function spans({ from, to, isUnsampled }: RecoveryInterruption, t: number, afterMs = 0): boolean {
  return !isUnsampled && from <= t && t < to + afterMs
}

/** A node that was only absent has nothing to hand over when it returns: the failover was its fault's one outage. */
function hadFailedOver(view: ScenarioView, { node }: Stream, healed: number): boolean {
  const { name, episode } = phaseAt(view, healed - settlesMs)
  // A node that was only hurt may take a shared endpoint back, but not that of another node.
  const present = ['blips', 'restarted', 'upgraded', ...(node === undefined ? ['hurt'] : [])]
  const wasPresent = episode?.faults.some(({ effect }) => present.includes(effect))
  return (
    name === 'failed-over' && !wasPresent && episode?.faults.every(({ began }) => began < healed - settlesMs) === true
  )
}

function interruptedReads(view: ScenarioView, stream: Stream): RecoveryInterruption[] {
  const ofFaultedNode = whileOthersServe(view, stream, noOutage.limit)
  const refused = new Set(stream.failures.flatMap(one => (one.refusals.length > 0 ? one.interruption : [])))
  return stream.endpoints
    .silencesOf(view)
    .filter(({ surface: probe }) => probe === stream.surface)
    .map(one => ({
      from: one.countedFrom === undefined ? (one.failed?.first ?? one.after) : one.after,
      to: one.before,
      provenMs: one.provenMs,
      mostMs: one.mostMs,
      causedBy: onsetOf(one, faultsOf(view)) + skewMs,
      describe: () => describeInterruption(one),
      isRefused: refused.has(one),
      isUnsampled: !one.failed,
      onFaultedNode: ofFaultedNode.includes(one),
    }))
}

function stalledWrites(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  writes: Writes,
  limitMs: number,
): LimitedInterruption[] {
  const stream = writeStream(view, endpoints, writes)
  const found = stallsOf(view, writes, closedPeriods(view, endpoints))
  const interruptions = outagesAmong(found).map((stall): RecoveryInterruption => {
    const { from, to } = stall
    const overlapping = stream.failures.filter(one => one.from < to && one.to > from)
    return {
      from,
      to,
      provenMs: leastMsOf(found, stall) - found.usualMs,
      mostMs: mostMsOf(stall) - found.usualMs,
      // The next fault may be what stopped the very next write.
      causedBy: latestStartOf(found, from) + skewMs,
      describe: () => `no ${writes.thing} was acknowledged for ${sayMs(mostMsOf(stall))}, ${sayPeriodOf(stall)}`,
      onFaultedNode: overlapping.length > 0 && overlapping.every(one => isOnFaultedNode(view, stream, one)),
    }
  })
  return afterHeals(view, stream, interruptions, limitMs)
}
