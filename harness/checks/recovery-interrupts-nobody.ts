// A node that returns after a heal causes no second outage.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Writes } from '../presentation.ts'
import { noOutage } from '../scenario.ts'
import type { Tolerance } from '../tolerance.ts'
import {
  anybodyAsked,
  skewMs,
  unasked,
  sayInterruption,
  type EndpointAnalysis,
  type Interruption,
} from './analysis/availability.ts'
import { ended, faultsOf, sinceFault, type FaultTimeline } from './analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from './analysis/findings.ts'
import { gapLimitOf } from './analysis/no-outage.ts'
import { outageTolerances, rejoiningNode } from './tolerances/outages.ts'
import { watchedTooBriefly } from './analysis/recovery.ts'
import { lateUnlessRefused } from './analysis/refusals.ts'
import { limitOf, fromTo, missingLimit, type AppliedLimit } from './analysis/say.ts'
import type { TimeWindow } from './analysis/watch.ts'
import { longestPauseMs, outagesAmong, stallsOf } from './analysis/write-stalls.ts'

/** The fault's own outage counts as over once the endpoint has answered for this long after the heal. */
const servedForMs = 3000

const stillSettling: Tolerance = {
  name: 'still-settling',
  allows:
    `an interruption that begins within ${sayMs(servedForMs)} of the fault's own outage, or of the heal; ` +
    `if the failover was over before the heal, it may last ${sayMs(noOutage.limit)}`,
  reason:
    'The outage of a short fault can begin after its heal, ' +
    'and a service that has just moved can fail briefly once more.',
}

/** `door` names the endpoints in the statement: `the VIP`. With `writes`, a write stall is an interruption too. */
export function recoveryInterruptsNobody({
  door: endpoint,
  doors: endpoints,
  writes,
}: {
  door: string
  doors: EndpointAnalysis
  writes?: Writes
}): Check {
  return {
    name: 'recovery-interrupts-nobody',
    title: 'No outage during recovery',
    statement:
      `Once ${endpoint} has answered for ${sayMs(servedForMs)} after a heal, ` +
      'the recovery interrupts no client for longer than the limit.',
    bounds: ['recoveryGapMs', 'recoveryWatchMs'],
    tolerances: [stillSettling, rejoiningNode, ...outageTolerances],
    applies: view => limitOf(view, 'recoveryGapMs') !== undefined && anybodyAsked(view, endpoints),
    judge(view) {
      const limit = gapLimitOf(view, 'recoveryGapMs')
      if (!limit) return unknown(missingLimit('recoveryGapMs'))
      const faults = faultsOf(view)
      const healed = faults.filter(fault => ended(fault) < Infinity)
      const interruptions = endpoints.silencesOf(view)
      const bySurface = Map.groupBy(
        interruptions.filter(({ failed }) => failed),
        ({ surface }) => surface,
      )
      const closed = endpoints.closed?.when(view) ?? []
      const afterHeals = interruptions.flatMap(interruption => {
        // Nothing was answered since quorum came back, so this is still the fault's own outage.
        if (closed.some(({ to }) => to === interruption.after)) return []
        const earlier =
          bySurface.get(interruption.surface)?.map(({ after, before }) => ({ from: after, to: before })) ?? []
        const limitMs = limitAt(
          interruption.failed?.first ?? interruption.before,
          earlier.filter(({ to }) => to <= interruption.after),
          faults,
          limit,
        )
        return limitMs === undefined
          ? []
          : [{ silence: interruption, limitMs, rejoins: isRejoining(view, endpoints, interruption) }]
      })
      const late = afterHeals.filter(({ rejoins }) => !rejoins)
      const said = (interruption: Interruption): string =>
        `${sayInterruption(interruption)} (${sinceFault(view, interruption.failed?.first ?? interruption.after)})`
      const overLimit = afterHeals.filter(({ silence: interruption }) => interruption.provenMs > limit.limit)
      return conclude({
        tolerated: [
          ...endpoints.toleratedIn(view),
          overLimit.some(({ rejoins }) => rejoins) && rejoiningNode,
          overLimit.some(({ silence: interruption, limitMs }) => interruption.provenMs <= limitMs) && stillSettling,
        ],
        broken: [
          ...late
            .filter(({ silence: interruption, limitMs }) => interruption.provenMs > limitMs)
            .map(({ silence: interruption, limitMs }) =>
              lateUnlessRefused(
                interruption,
                interruption.provenMs - limitMs,
                violation(
                  `no interruption longer than ${limit.said} after recovery`,
                  said(interruption),
                  interruption.after,
                  interruption.before,
                ),
              ),
            ),
          ...(writes
            ? stalledWrites(view, endpoints, writes, limit.limit < noOutage.limit ? twoLostPackets : limit)
            : []),
        ],
        missing: [
          ...(healed.length === 0 ? [finding('no fault was healed, so nothing could recover')] : []),
          ...watchedTooBriefly(view),
          ...unasked(view, endpoints, () => 'an interruption may have been missed'),
          ...late
            .filter(({ silence: { provenMs, mostMs }, limitMs }) => provenMs <= limitMs && mostMs > limitMs)
            .map(({ silence: interruption }) =>
              finding(
                `an interruption may have exceeded ${limit.said}: ${said(interruption)}`,
                interruption.after,
                interruption.before,
              ),
            ),
        ],
        seen: () => {
          const [longest] = late
            .flatMap(({ silence: interruption, limitMs }) =>
              interruption.failed && limitMs === limit.limit ? interruption : [],
            )
            .toSorted((a, b) => b.ms - a.ms)
          return finding(
            longest
              ? `the longest interruption after a heal: ${said(longest)}; limit ${limit.said}`
              : `nothing interrupted clients after ${healed.length === 1 ? 'the heal' : `the ${healed.length} heals`}`,
          )
        },
      })
    },
  }
}

/**
 * How long an interruption that begins at `start` may last, in ms, given the `earlier` ones of the same observer;
 * undefined while a fault is in effect.
 */
function limitAt(
  start: number,
  earlier: TimeWindow[],
  faults: FaultTimeline[],
  { limit }: AppliedLimit,
): number | undefined {
  const begun = faults.filter(({ began }) => began <= start + skewMs)
  const healedAt = Math.max(...begun.map(ended))
  if (begun.length === 0 || start < healedAt) return undefined
  const servedSince = Math.max(...earlier.map(({ to }) => to))
  // Only the fault's own outage may be extended, so that short interruptions cannot chain into a long one.
  if (earlier.some(({ from, to }) => from < healedAt + servedForMs && start < to + servedForMs)) return Infinity
  if (start >= healedAt + servedForMs) return limit
  // A node that was only absent has nothing to hand over when it returns: the failover was this fault's one outage.
  const last = begun.filter(fault => ended(fault) > healedAt - servedForMs)
  const failedOver = last.every(
    ({ effect, began }) => ['off', 'cut-off', 'stopped'].includes(effect) && servedSince > began,
  )
  return failedOver ? Math.max(limit, noOutage.limit) : Infinity
}

function isRejoining(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  { surface: { door: endpoint }, after, before }: Interruption,
): boolean {
  const hit = faultsOf(view).some(
    ({ node, began, effect }) => node === endpoint.node && effect !== 'unharmed' && began <= after,
  )
  const nobodyServed = (): boolean =>
    endpoints
      .servicesOf(view)
      .some(({ interruptions }) => interruptions.some(({ from, to }) => from < before && to > after))
  return endpoints.nodesNeedEachOther && hit && !nobodyServed()
}

/** A write takes several round trips, so a limit that is meant for a single one is too short for it. */
const twoLostPackets: AppliedLimit = { limit: noOutage.limit, said: sayMs(noOutage.limit) }

function stalledWrites(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  writes: Writes,
  limit: AppliedLimit,
): Finding[] {
  const found = stallsOf(view, writes, endpoints.closed?.when(view) ?? [])
  const stalls = outagesAmong(found)
  return stalls.flatMap(({ from, to, ms, afterClosed }) => {
    const earlier = stalls.filter(stall => stall.to <= from)
    // The next fault may be what stopped the very next write.
    const limitMs = afterClosed ? undefined : limitAt(from + longestPauseMs(found), earlier, faultsOf(view), limit)
    const stalledMs = ms - found.usualMs
    if (limitMs === undefined || stalledMs <= limitMs || faultsOf(view).every(fault => ended(fault) > from)) return []
    return tooLate(
      { byMs: stalledMs - limitMs, from, to },
      violation(
        `no interruption longer than ${limit.said} after recovery`,
        `no ${writes.thing} was acknowledged for ${sayMs(ms)}, ${fromTo(from, to)} (${sinceFault(view, from)})`,
        from,
        to,
      ),
    )
  })
}
