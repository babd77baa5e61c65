// However a fault hits, clients get answers where they come in again before the bound, from every place and by every
// protocol that asks.
import { unknown, type Check, type ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Writes } from '../presentation.ts'
import { noOutage } from '../scenario.ts'
import type { Tolerance } from '../tolerance.ts'
import {
  anybodyAsked,
  outages,
  pingsMissing,
  sayOutageOf,
  unasked,
  type EndpointAnalysis,
  type Interruption,
} from './analysis/availability.ts'
import { clientOutages } from './analysis/client-outages.ts'
import { faultsOf } from './analysis/faults.ts'
import { conclude, finding, tooLate } from './analysis/findings.ts'
import { lateHost } from './tolerances/overloaded-host.ts'
import { outageTolerances } from './tolerances/outages.ts'
import { refusalIn } from './analysis/refusals.ts'
import { limitOf, fromTo, isStated, listed, margin, missingLimit } from './analysis/say.ts'
import { gapsIn } from './analysis/watch.ts'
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

export function outageShorterThanLimit({
  name = 'outage-shorter-than-bound',
  limit = 'outageMs',
  title = 'Outage within the limit',
  statement,
  doors: endpoints,
  writes,
}: {
  name?: string
  title?: string
  /** the bound's name */
  limit?: string
  statement: string
  doors: EndpointAnalysis
  /** what clients write all the time: the outage that is reported includes its stalls */
  writes?: Writes
}): Check {
  return {
    name,
    title,
    statement,
    bounds: [limit],
    tolerances: [silentAtTheEnd, ...outageTolerances],
    applies: view => limitOf(view, limit) !== undefined && anybodyAsked(view, endpoints),
    // Once, whichever limits they are held to.
    ...(limit === 'outageMs' ? { measure: (view: ScenarioView) => clientOutages(view, endpoints, writes) } : {}),
    judge(view) {
      const appliedLimit = limitOf(view, limit)
      if (!appliedLimit) return unknown(missingLimit(limit))
      const faults = faultsOf(view)
      const interruptions = endpoints.silencesOf(view)
      const tooLong = interruptions.filter(({ provenMs }) => provenMs > appliedLimit.limit)
      const unended = interruptions.filter(
        ({ open, ms, provenMs }) => open && ms > silentAtTheEndMs && provenMs <= appliedLimit.limit,
      )
      const unclear = interruptions.filter(
        interruption =>
          interruption.provenMs <= appliedLimit.limit &&
          interruption.mostMs > appliedLimit.limit &&
          !unended.includes(interruption),
      )
      // An outage of any length could hide there, and whether there may be one does not depend on the limit.
      const unchecked = interruptions
        .filter(({ mostMs }) => mostMs > noOutage.limit && mostMs <= appliedLimit.limit)
        .flatMap(({ surface, after, before }) =>
          gapsIn(surface.readings, { from: after, to: before }, Math.max(noOutage.limit, surface.gapMs)).map(gap => ({
            surface,
            ...gap,
          })),
        )
      return conclude({
        tolerated: [
          ...endpoints.toleratedIn(view),
          interruptions.some(({ open, failed, ms }) => open && failed && ms <= silentAtTheEndMs) && silentAtTheEnd,
        ],
        broken: tooLong.map(interruption =>
          tooLate(
            { byMs: interruption.provenMs - appliedLimit.limit, from: interruption.after, to: interruption.before },
            finding(
              `expected answers at ${interruption.surface.door.called} again within ${appliedLimit.said}; ${interruption.surface.name} got none for ${sayMs(interruption.ms)} ± ${sayMs(interruption.errorMs)}, ${fromTo(interruption.failed?.first ?? interruption.after, interruption.before)}, ${sayOutageOf(faults, interruption)}${sayWrongAnswer(interruption)}`,
              interruption.failed?.first ?? interruption.after,
              interruption.before,
            ),
          ),
        ),
        missing: [
          ...[lateHost(view) ?? []].flat(),
          ...unchecked.map(({ surface, from, to }) =>
            finding(`${surface.name} did not ask for ${sayMs(to - from)}, ${fromTo(from, to)}`, from, to),
          ),
          ...unasked(view, endpoints, ({ called }) => `it cannot be said how long ${called} was silent`),
          ...endpoints.surfacesOf(view).flatMap(({ odd }) => odd),
          ...pingsMissing(view, endpoints),
          ...unended.map(interruption =>
            finding(
              `${interruption.surface.name} got no answer for the last ${sayMs(interruption.ms)}, ${fromTo(interruption.after, interruption.before)}, ${sayOutageOf(faults, interruption)}: nobody knows when it would have ended`,
              interruption.after,
              interruption.before,
            ),
          ),
          ...unclear.map(interruption =>
            finding(
              `whether ${interruption.surface.door.called} answered within ${appliedLimit.said} cannot be told: ${
                interruption.failed
                  ? `${interruption.surface.name} got no answer for ${sayMs(interruption.ms)} ± ${sayMs(interruption.errorMs)}`
                  : `${interruption.surface.name} did not ask for ${sayMs(interruption.mostMs)}`
              }, ${fromTo(interruption.after, interruption.before)}, ${sayOutageOf(faults, interruption)}`,
              interruption.after,
              interruption.before,
            ),
          ),
        ],
        seen: () => {
          const worst = outages(view, endpoints).sort((a, b) => b.ms - a.ms)[0]
          if (!worst)
            return finding(
              `no fault was injected, and ${listed(
                endpoints.doorsIn(view).map(({ called }) => called),
                'or',
              )} was never silent for ${appliedLimit.said}`,
            )
          return finding(
            `the longest outage was ${sayMs(worst.ms)} ± ${sayMs(worst.errorMs)} after ${worst.fault} on ${worst.node}, by ${worst.seenBy}; ${isStated(view, limit) ? `allowed are ${appliedLimit.said}: ${margin(worst.ms, appliedLimit.limit)}` : `no limit is set (${limitName(limit)})`}`,
            worst.from,
            worst.to,
          )
        },
      })
    },
  }
}

/** Answers that came and were no service are easy to mistake for a working endpoint. */
function sayWrongAnswer(interruption: Interruption): string {
  const { value, error } = refusalIn(interruption) ?? {}
  return value && error !== undefined ? ` (the answer was: ${error})` : ''
}
