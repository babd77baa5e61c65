// What was broken comes back while clients are served again: nobody pays for that with another outage.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../duration.ts'
import type { Writes } from '../presentation.ts'
import { noOutage } from '../scenario.ts'
import type { Tolerance } from '../tolerance.ts'
import { anybodyAsked, skewMs, unasked, type Doors, type Silence } from './reading/availability.ts'
import { ended, faultsOf, sinceFault, type FaultStory } from './reading/faults.ts'
import { conclude, finding, tooLate, type Finding } from './reading/findings.ts'
import { gapLimitOf } from './reading/no-outage.ts'
import { outageTolerances, rejoiningNode } from './reading/outage-tolerances.ts'
import { watchedTooBriefly } from './reading/recovery.ts'
import { lateUnlessRefused } from './reading/refusals.ts'
import { boundOf, fromTo, noBound, type Bound } from './reading/say.ts'
import type { Watch } from './reading/watch.ts'
import { longestPauseMs, outagesAmong, stallsOf } from './reading/write-stalls.ts'

/**
 * A door has to answer for that long after a heal, and after its last silence, in ms: before, the outage of the fault
 * itself may not be over.
 */
const servedForMs = 3000

const stillSettling: Tolerance = {
  name: 'still-settling',
  allows: `an interruption that begins within ${sayMs(servedForMs)} of the fault's own outage, or of the heal; if the failover was over before the heal, it may last ${sayMs(noOutage.limit)}`,
  reason:
    'The outage of a short fault can begin after its heal, and a service that has just moved can stumble once more.',
}

/** `door` is the doors' name in its statement: `the VIP`. With `writes`, a stall of those is an interruption, too. */
export function recoveryInterruptsNobody({
  door,
  doors,
  writes,
}: {
  door: string
  doors: Doors
  writes?: Writes
}): Check {
  return {
    name: 'recovery-interrupts-nobody',
    title: 'No outage during recovery',
    statement: `Once ${door} has answered for ${sayMs(servedForMs)} after a heal, what recovers interrupts no client for longer than the bound.`,
    bounds: ['recoveryGapMs', 'recoveryWatchMs'],
    tolerances: [stillSettling, rejoiningNode, ...outageTolerances],
    applies: view => boundOf(view, 'recoveryGapMs') !== undefined && anybodyAsked(view, doors),
    judge(view) {
      const bound = gapLimitOf(view, 'recoveryGapMs')
      if (!bound) return unknown(noBound('recoveryGapMs'))
      const faults = faultsOf(view)
      const healed = faults.filter(fault => ended(fault) < Infinity)
      const silences = doors.silencesOf(view)
      const bySurface = Map.groupBy(
        silences.filter(({ failed }) => failed),
        ({ surface }) => surface,
      )
      const afterHeals = silences.flatMap(silence => {
        const earlier = bySurface.get(silence.surface)?.map(({ after, before }) => ({ from: after, to: before })) ?? []
        const limitMs = limitAt(
          silence.failed?.first ?? silence.before,
          earlier.filter(({ to }) => to <= silence.after),
          faults,
          bound,
        )
        return limitMs === undefined ? [] : [{ silence, limitMs, rejoins: isRejoining(view, doors, silence) }]
      })
      const late = afterHeals.filter(({ rejoins }) => !rejoins)
      const said = ({ surface, failed, after, before, ms, errorMs }: Silence): string =>
        `${surface.name} ${failed ? `got no answer for ${sayMs(ms)} ± ${sayMs(errorMs)}` : 'did not ask'}, ${fromTo(failed?.first ?? after, before)}, ${sinceFault(view, failed?.first ?? after)}`
      const overBound = afterHeals.filter(({ silence }) => silence.provenMs > bound.limit)
      return conclude({
        tolerated: [
          ...doors.toleratedIn(view),
          overBound.some(({ rejoins }) => rejoins) && rejoiningNode,
          overBound.some(({ silence, limitMs }) => silence.provenMs <= limitMs) && stillSettling,
        ],
        broken: [
          ...late
            .filter(({ silence, limitMs }) => silence.provenMs > limitMs)
            .map(({ silence, limitMs }) =>
              lateUnlessRefused(
                silence,
                silence.provenMs - limitMs,
                finding(
                  `expected no interruption longer than ${bound.said} once ${silence.surface.door.called} answers again and nothing is broken any more; ${said(silence)}`,
                  silence.after,
                  silence.before,
                ),
              ),
            ),
          ...(writes ? stalledWrites(view, doors, writes, bound.limit < noOutage.limit ? twoLostPackets : bound) : []),
        ],
        missing: [
          ...(healed.length === 0 ? [finding('no fault was healed, so nothing could recover')] : []),
          ...watchedTooBriefly(view),
          ...unasked(view, doors, () => 'nobody looked for an interruption'),
          ...late
            .filter(({ silence: { provenMs, mostMs }, limitMs }) => provenMs <= limitMs && mostMs > limitMs)
            .map(({ silence }) =>
              finding(
                `whether it was shorter than ${bound.said} cannot be told: ${said(silence)}`,
                silence.after,
                silence.before,
              ),
            ),
        ],
        seen: () => {
          const [longest] = late
            .flatMap(({ silence, limitMs }) => (silence.failed && limitMs === bound.limit ? silence : []))
            .toSorted((a, b) => b.ms - a.ms)
          return finding(
            longest
              ? `the longest interruption after a heal: ${said(longest)}; allowed are ${bound.said}`
              : `nothing interrupted clients after ${healed.length === 1 ? 'the heal' : `the ${healed.length} heals`}`,
          )
        },
      })
    },
  }
}

/**
 * How long an interruption that begins at `start` may last, in ms, given the `earlier` ones of the same observer;
 * undefined while a fault is in force.
 */
function limitAt(start: number, earlier: Watch[], faults: FaultStory[], { limit }: Bound): number | undefined {
  const begun = faults.filter(({ began }) => began <= start + skewMs)
  const healedAt = Math.max(...begun.map(ended))
  if (begun.length === 0 || start < healedAt) return undefined
  const servedSince = Math.max(...earlier.map(({ to }) => to))
  // Only the fault's own outage may stumble on, so that short interruptions cannot chain into a long one.
  if (earlier.some(({ from, to }) => from < healedAt + servedForMs && start < to + servedForMs)) return Infinity
  if (start >= healedAt + servedForMs) return limit
  // A node that was only absent has nothing to hand over when it returns: the failover was this fault's one outage.
  const last = begun.filter(fault => ended(fault) > healedAt - servedForMs)
  const failedOver = last.every(
    ({ effect, began }) => ['off', 'cut-off', 'stopped'].includes(effect) && servedSince > began,
  )
  return failedOver ? Math.max(limit, noOutage.limit) : Infinity
}

function isRejoining(view: ScenarioView, doors: Doors, { surface: { door }, after, before }: Silence): boolean {
  const hit = faultsOf(view).some(
    ({ node, began, effect }) => node === door.node && effect !== 'unharmed' && began <= after,
  )
  const nobodyServed = (): boolean =>
    doors
      .servicesOf(view)
      .some(({ interruptions }) => interruptions.some(({ from, to }) => from < before && to > after))
  return doors.nodesNeedEachOther && hit && !nobodyServed()
}

/** A write takes several round trips, so a limit that is meant for a single one is too short for it. */
const twoLostPackets: Bound = { limit: noOutage.limit, said: sayMs(noOutage.limit) }

function stalledWrites(view: ScenarioView, doors: Doors, writes: Writes, bound: Bound): Finding[] {
  const found = stallsOf(view, writes, doors.closed?.when(view) ?? [])
  const stalls = outagesAmong(found)
  return stalls.flatMap(({ from, to, ms, afterClosed }) => {
    const earlier = stalls.filter(stall => stall.to <= from)
    // The next fault may be what stopped the very next write.
    const limitMs = afterClosed ? undefined : limitAt(from + longestPauseMs(found), earlier, faultsOf(view), bound)
    const stalledMs = ms - found.usualMs
    if (limitMs === undefined || stalledMs <= limitMs || faultsOf(view).every(fault => ended(fault) > from)) return []
    return tooLate(
      { byMs: stalledMs - limitMs, from, to },
      finding(
        `expected no interruption longer than ${bound.said} after recovery; no ${writes.thing} was acknowledged for ${sayMs(ms)}, ${fromTo(from, to)}, ${sinceFault(view, from)}`,
        from,
        to,
      ),
    )
  })
}
