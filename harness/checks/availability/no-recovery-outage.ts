// A node that returns after a heal causes no second outage.
import { unknown, type Check, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Writes } from '../../presentation.ts'
import { noOutage } from '../../scenario/scenario.ts'
import {
  anybodyAsked,
  closedPeriods,
  skewMs,
  unasked,
  sayInterruption,
  type EndpointAnalysis,
} from '../analysis/availability.ts'
import { partialOutagesOf, sayDisturbance } from '../analysis/disturbances.ts'
import { ended, faultsOf, sinceFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation } from '../analysis/findings.ts'
import { gapLimitOf } from '../analysis/no-outage.ts'
import { phaseAt } from '../analysis/phases.ts'
import { watchedTooBriefly } from '../analysis/recovery.ts'
import { limitOf, fromTo, missingLimit } from '../analysis/say.ts'
import { probeStreams, writeStream, type Stream } from '../analysis/streams.ts'
import { healedAt, isReturning } from '../analysis/expected-outages.ts'
import type { TimeWindow } from '../analysis/watch.ts'
import { longestPauseMs, outagesAmong, stallsOf } from '../analysis/write-stalls.ts'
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
    applies: view => limitOf(view, 'recoveryGapMs') !== undefined && anybodyAsked(view, endpoints),
    judge(view) {
      const limit = gapLimitOf(view, 'recoveryGapMs')
      if (!limit) return unknown(missingLimit('recoveryGapMs'))
      const heals = faultsOf(view).filter(fault => ended(fault) < Infinity).length
      const all = [
        ...probeStreams(view, endpoints).flatMap(stream => afterHeals(view, stream, gapsOf(view, stream), limit.limit)),
        // A write takes several round trips, so a limit that is meant for a single one is too short for it.
        ...(writes ? stalledWrites(view, endpoints, writes, Math.max(limit.limit, noOutage.limit)) : []),
      ]
      const gaps = all.filter(({ onFaultedNode }) => !onFaultedNode)
      const say = ({ said, from }: Gap): string => `${said()} (${sinceFault(view, from)})`
      return conclude({
        tolerated: [
          ...endpoints.toleratedIn(view),
          all.some(({ onFaultedNode, provenMs }) => onFaultedNode && provenMs > limit.limit) && faultedNode,
          gaps.some(({ provenMs, limitMs }) => provenMs > limit.limit && provenMs <= limitMs) && oneInterruption,
        ],
        broken: gaps
          .filter(({ provenMs, limitMs }) => provenMs > limitMs)
          .map(gap => {
            const { from, to, provenMs, limitMs, isRefused } = gap
            const found = violation(`no interruption longer than ${limit.said} after recovery`, say(gap), from, to)
            return isRefused ? found : tooLate({ byMs: provenMs - limitMs, from, to }, found)
          }),
        missing: [
          ...(heals === 0 ? [finding('no fault was healed, so nothing could recover')] : []),
          ...watchedTooBriefly(view),
          ...unasked(view, endpoints, () => 'an interruption may have been missed'),
          ...gaps
            .filter(({ mostMs, limitMs }) => mostMs > limitMs)
            .map(gap => finding(`an interruption may have exceeded ${limit.said}: ${say(gap)}`, gap.from, gap.to)),
        ],
        seen: () => {
          const [longest] = gaps
            .filter(({ isUnseen, limitMs }) => !isUnseen && limitMs === limit.limit)
            .sort((a, b) => b.provenMs - a.provenMs)
          return finding(
            longest
              ? `the longest interruption after a heal: ${say(longest)}; limit ${limit.said}`
              : `nothing interrupted clients after ${heals === 1 ? 'the heal' : `the ${heals} heals`}`,
          )
        },
      })
    },
  }
}

/** A time without normal service, whose length is between `provenMs` and `mostMs`. */
interface Gap extends TimeWindow {
  provenMs: number
  mostMs: number
  /** a fault that was requested by this time may be its cause */
  causedBy: number
  said: () => string
  isRefused?: boolean
  /** there are no samples */
  isUnseen?: boolean
  onFaultedNode?: boolean
}

type LimitedGap = Gap & { limitMs: number }

/** The gaps of one stream that began at a heal or later, each with its limit. */
function afterHeals(view: ScenarioView, stream: Stream, total: Gap[], limitMs: number): LimitedGap[] {
  const partial = partialOutagesOf(view, stream).map((one): Gap => ({
    ...one,
    mostMs: one.to - one.from,
    causedBy: one.faultAt,
    said: () => sayDisturbance(one),
  }))
  return [...total, ...partial].flatMap(gap => {
    const healed = healedAt(view, stream, gap.causedBy)
    if (!Number.isFinite(healed) || gap.to <= healed || gap.from < healed - settlesMs) return []
    const isAtHeal = ({ from }: Gap): boolean => from < healed + settlesMs
    // The endpoint of a node that has to boot comes back later, which the outage limit covers.
    if (
      hadFailedOver(view, stream, healed) &&
      !isReturning(view, stream, healed) &&
      !total.some(one => spans(one, healed - settlesMs))
    )
      return { ...gap, limitMs: isAtHeal(gap) ? Math.max(limitMs, noOutage.limit) : limitMs }
    const isOwnOutage = isAtHeal(gap) || total.some(one => isAtHeal(one) && spans(one, gap.from, settlesMs))
    return isOwnOutage ? [] : { ...gap, limitMs }
  })
}

function spans({ from, to, isUnseen }: Gap, t: number, afterMs = 0): boolean {
  return !isUnseen && from <= t && t < to + afterMs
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

function gapsOf(view: ScenarioView, stream: Stream): Gap[] {
  const ofFaultedNode = whileOthersServe(view, stream, noOutage.limit)
  const refused = new Set(stream.failures.flatMap(run => (run.refusals.length > 0 ? run.interruption : [])))
  return stream.endpoints
    .silencesOf(view)
    .filter(({ surface }) => surface === stream.surface)
    .map(one => ({
      from: one.countedFrom === undefined ? (one.failed?.first ?? one.after) : one.after,
      to: one.before,
      provenMs: one.provenMs,
      mostMs: one.mostMs,
      causedBy: (one.failed?.first ?? one.before) + skewMs,
      said: () => sayInterruption(one),
      isRefused: refused.has(one),
      isUnseen: !one.failed,
      onFaultedNode: ofFaultedNode.includes(one),
    }))
}

function stalledWrites(view: ScenarioView, endpoints: EndpointAnalysis, writes: Writes, limitMs: number): LimitedGap[] {
  const stream = writeStream(view, endpoints, writes)
  const found = stallsOf(view, writes, closedPeriods(view, endpoints))
  const gaps = outagesAmong(found).map(({ from, to, ms }): Gap => {
    const runs = stream.failures.filter(run => run.from < to && run.to > from)
    return {
      from,
      to,
      provenMs: ms - found.usualMs,
      mostMs: ms - found.usualMs,
      // The next fault may be what stopped the very next write.
      causedBy: from + longestPauseMs(found) + skewMs,
      said: () => `no ${writes.thing} was acknowledged for ${sayMs(ms)}, ${fromTo(from, to)}`,
      onFaultedNode: runs.length > 0 && runs.every(run => isOnFaultedNode(view, stream, run)),
    }
  })
  return afterHeals(view, stream, gaps, limitMs)
}
