// However a fault hits, clients get answers where they come in again before the bound, from every place and by every
// protocol that asks.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../duration.ts'
import type { Writes } from '../presentation.ts'
import { noOutage } from '../scenario.ts'
import type { Tolerance } from '../tolerance.ts'
import {
  anybodyAsked,
  outages,
  pingsMissing,
  sayOutageOf,
  unasked,
  type Doors,
  type Silence,
} from './reading/availability.ts'
import { clientOutages } from './reading/client-outages.ts'
import { faultsOf } from './reading/faults.ts'
import { conclude, finding, tooLate } from './reading/findings.ts'
import { lateHost } from './reading/host.ts'
import { outageTolerances } from './reading/outage-tolerances.ts'
import { refusalIn } from './reading/refusals.ts'
import { boundOf, fromTo, isStated, listed, margin, noBound } from './reading/say.ts'
import { gapsIn } from './reading/watch.ts'
import { limitName } from '../limit-names.ts'

/**
 * A door was silent for longer than that at the end, in ms: no lost packet, and no outage that is known to have been
 * short.
 */
const silentAtTheEndMs = 2000

const silentAtTheEnd: Tolerance = {
  name: 'silent-at-the-end',
  allows: `an endpoint that has given no answer for at most ${sayMs(silentAtTheEndMs)} when its probes stop`,
  reason: 'The last attempts may have lost a packet, which is sent again after 1 s (RFC 6298).',
}

export function outageShorterThanBound({
  name = 'outage-shorter-than-bound',
  limit = 'outageMs',
  title = 'Outage within the limit',
  statement,
  doors,
  writes,
}: {
  name?: string
  title?: string
  /** the bound's name */
  limit?: string
  statement: string
  doors: Doors
  /** what clients write all the time: the outage that is reported includes its stalls */
  writes?: Writes
}): Check {
  return {
    name,
    title,
    statement,
    bounds: [limit],
    tolerances: [silentAtTheEnd, ...outageTolerances],
    applies: view => boundOf(view, limit) !== undefined && anybodyAsked(view, doors),
    // Once, whichever limits they are held to.
    ...(limit === 'outageMs' ? { measure: (view: ScenarioView) => clientOutages(view, doors, writes) } : {}),
    judge(view) {
      const bound = boundOf(view, limit)
      if (!bound) return unknown(noBound(limit))
      const faults = faultsOf(view)
      const silences = doors.silencesOf(view)
      const tooLong = silences.filter(({ provenMs }) => provenMs > bound.limit)
      const unended = silences.filter(
        ({ open, ms, provenMs }) => open && ms > silentAtTheEndMs && provenMs <= bound.limit,
      )
      const unclear = silences.filter(
        silence => silence.provenMs <= bound.limit && silence.mostMs > bound.limit && !unended.includes(silence),
      )
      // An outage of any length could hide there, and whether there may be one does not depend on the limit.
      const unwatched = silences
        .filter(({ mostMs }) => mostMs > noOutage.limit && mostMs <= bound.limit)
        .flatMap(({ surface, after, before }) =>
          gapsIn(surface.readings, { from: after, to: before }, Math.max(noOutage.limit, surface.gapMs)).map(gap => ({
            surface,
            ...gap,
          })),
        )
      return conclude({
        tolerated: [
          ...doors.toleratedIn(view),
          silences.some(({ open, failed, ms }) => open && failed && ms <= silentAtTheEndMs) && silentAtTheEnd,
        ],
        broken: tooLong.map(silence =>
          tooLate(
            { byMs: silence.provenMs - bound.limit, from: silence.after, to: silence.before },
            finding(
              `expected answers at ${silence.surface.door.called} again within ${bound.said}; ${silence.surface.name} got none for ${sayMs(silence.ms)} ± ${sayMs(silence.errorMs)}, ${fromTo(silence.failed?.first ?? silence.after, silence.before)}, ${sayOutageOf(faults, silence)}${sayWrongAnswer(silence)}`,
              silence.failed?.first ?? silence.after,
              silence.before,
            ),
          ),
        ),
        missing: [
          ...[lateHost(view) ?? []].flat(),
          ...unwatched.map(({ surface, from, to }) =>
            finding(`${surface.name} did not ask for ${sayMs(to - from)}, ${fromTo(from, to)}`, from, to),
          ),
          ...unasked(view, doors, ({ called }) => `it cannot be said how long ${called} was silent`),
          ...doors.surfacesOf(view).flatMap(({ odd }) => odd),
          ...pingsMissing(view, doors),
          ...unended.map(silence =>
            finding(
              `${silence.surface.name} got no answer for the last ${sayMs(silence.ms)}, ${fromTo(silence.after, silence.before)}, ${sayOutageOf(faults, silence)}: nobody knows when it would have ended`,
              silence.after,
              silence.before,
            ),
          ),
          ...unclear.map(silence =>
            finding(
              `whether ${silence.surface.door.called} answered within ${bound.said} cannot be told: ${
                silence.failed
                  ? `${silence.surface.name} got no answer for ${sayMs(silence.ms)} ± ${sayMs(silence.errorMs)}`
                  : `${silence.surface.name} did not ask for ${sayMs(silence.mostMs)}`
              }, ${fromTo(silence.after, silence.before)}, ${sayOutageOf(faults, silence)}`,
              silence.after,
              silence.before,
            ),
          ),
        ],
        seen: () => {
          const worst = outages(view, doors).sort((a, b) => b.ms - a.ms)[0]
          if (!worst)
            return finding(
              `no fault was injected, and ${listed(
                doors.doorsIn(view).map(({ called }) => called),
                'or',
              )} was never silent for ${bound.said}`,
            )
          return finding(
            `the longest outage was ${sayMs(worst.ms)} ± ${sayMs(worst.errorMs)} after ${worst.fault} on ${worst.node}, by ${worst.seenBy}; ${isStated(view, limit) ? `allowed are ${bound.said}: ${margin(worst.ms, bound.limit)}` : `no limit is set (${limitName(limit)})`}`,
            worst.from,
            worst.to,
          )
        },
      })
    },
  }
}

/** Answers that came and were no service are easy to mistake for a working endpoint. */
function sayWrongAnswer(silence: Silence): string {
  const { value, error } = refusalIn(silence) ?? {}
  return value && error !== undefined ? ` (the answer was: ${error})` : ''
}
