// After any fault the endpoints answer again within the limit, by every protocol and from every location.
import { sayObserver, sayShare } from '../../presentation.ts'
import { unknown, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Writes } from '../../presentation.ts'
import { noOutage } from '../../scenario/scenario.ts'
import {
  hasEndpointSamples,
  outages,
  pingsMissing,
  describeOutageOf,
  unsampledProbes,
  describeInterruption,
  type EndpointAnalysis,
  type ProbeInterruption,
} from '../analysis/availability.ts'
import { clientOutages, partialObservers } from '../analysis/client-outages.ts'
import { faultsOf, describeFault } from '../analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Findings } from '../analysis/findings.ts'
import { longestOfEach, observedOutagesOf } from '../analysis/observed-outages.ts'
import { partialOutagesBeyond } from '../analysis/interruption-groups.ts'
import { probeStreams } from '../analysis/streams.ts'
import { whileOthersServe } from '../tolerances/faulted-node.ts'
import { briefFault, faultedNode, lostPacket, outageTolerances, packetMs } from '../tolerances/outages.ts'
import { refusalIn } from '../analysis/refusals.ts'
import { limitOf, fromTo, listed, missingLimit, describeAgainstLimit } from '../analysis/format.ts'
import { readOutagesOf, withUnresolved, type OutageCheck } from '../analysis/unresolved-outages.ts'
import { gapsIn } from '../analysis/windows.ts'
import { always } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

export function outageWithinLimit({
  name = storedId('check', 'outage-within-limit'),
  limit = 'outageMs',
  title = 'Outage duration',
  statement,
  doors: endpoints,
  writes,
}: {
  name?: string
  title?: string
  /** the name of the limit */
  limit?: string
  statement: string
  doors: EndpointAnalysis
  /** the workload's writes; the reported outage includes their stalls */
  writes?: Writes
}): OutageCheck {
  const outagesIn: OutageCheck['outagesIn'] = view => readOutagesOf(view, endpoints, limit)
  return {
    name,
    title,
    topic: 'outage',
    judges: always,
    ...(limit === 'outageMs' && { failureIsFinal: () => 'after-recovery' }),
    statement,
    bounds: [limit],
    tolerances: [lostPacket, briefFault, ...outageTolerances],
    outagesIn,
    applies: view => limitOf(view, limit) !== undefined && hasEndpointSamples(view, endpoints),
    // Measure only once, even if a system has this check for several limits.
    ...(limit === 'outageMs' ? { measure: (view: ScenarioView) => clientOutages(view, endpoints, writes) } : {}),
    judge(view) {
      const appliedLimit = limitOf(view, limit)
      if (!appliedLimit) return unknown(missingLimit(limit))
      const faults = faultsOf(view)
      const streams = probeStreams(view, endpoints)
      const partial = partialOutagesBeyond(view, streams, appliedLimit)
      const ofFaultedNodes = streams
        .flatMap(stream => whileOthersServe(view, stream, appliedLimit.limit))
        .filter(({ open, mostMs }) => !open && mostMs > appliedLimit.limit)
      const interruptions = endpoints.silencesOf(view).filter(one => !ofFaultedNodes.includes(one))
      const tooLong = interruptions.filter(({ provenMs }) => provenMs > appliedLimit.limit)
      const unended = interruptions.filter(
        ({ open, ms, provenMs }) => open && ms > packetMs && provenMs <= appliedLimit.limit,
      )
      const unclear = interruptions.filter(
        interruption =>
          interruption.provenMs <= appliedLimit.limit &&
          interruption.mostMs > appliedLimit.limit &&
          !unended.includes(interruption),
      )
      // A gap in the samples could hide an outage. Whether one may happen at all does not depend on the limit.
      const unchecked = interruptions
        .filter(({ mostMs }) => mostMs > noOutage.limit && mostMs <= appliedLimit.limit)
        .flatMap(({ surface: probe, after, before }) =>
          gapsIn(probe.readings, { from: after, to: before }, Math.max(noOutage.limit, probe.gapMs)).map(gap => ({
            surface: probe,
            ...gap,
          })),
        )
      const findings: Findings = {
        tolerated: [
          ...endpoints.toleratedIn(view),
          ofFaultedNodes.length > 0 && faultedNode,
          interruptions.some(({ open, failed, ms }) => open && failed && ms <= packetMs) && lostPacket,
        ],
        broken: tooLong
          .map(interruption =>
            tooLate(
              { byMs: interruption.provenMs - appliedLimit.limit, from: interruption.after, to: interruption.before },
              violation(
                `${interruption.surface.door.called} to answer again within ${appliedLimit.said}`,
                `${describeInterruption(interruption)}, ${describeOutageOf(faults, interruption)}` +
                  describeWrongAnswer(interruption),
                interruption.failed?.first ?? interruption.after,
                interruption.before,
              ),
            ),
          )
          .concat(partial.broken),
        missing: [
          ...partial.missing,
          ...unchecked.map(({ surface: probe, from, to }) =>
            finding(`${probe.name} has no samples for ${sayMs(to - from)}, ${fromTo(from, to)}`, from, to),
          ),
          ...unsampledProbes(view, endpoints, ({ called }) => `the outage of ${called} is unknown`),
          ...endpoints.surfacesOf(view).flatMap(({ odd }) => odd),
          ...pingsMissing(view, endpoints),
          ...unended.map(interruption =>
            finding(
              `${interruption.surface.name} got no answer for the last ${sayMs(interruption.ms)}, ` +
                `${fromTo(interruption.after, interruption.before)}, ${describeOutageOf(faults, interruption)}: ` +
                'the outage had not ended',
              interruption.after,
              interruption.before,
            ),
          ),
          ...unclear.map(interruption =>
            finding(
              `it is unknown whether ${interruption.surface.door.called} answered within ${appliedLimit.said}: ` +
                `${describeUnclear(interruption)}, ${describeOutageOf(faults, interruption)}`,
              interruption.after,
              interruption.before,
            ),
          ),
        ],
        seen: () => {
          const judged =
            ofFaultedNodes.length > 0
              ? longestOfEach(observedOutagesOf(view, endpoints.servicesOf(view)))
              : outages(view, endpoints)
          const worst = [...judged, ...observedOutagesOf(view, partialObservers(view, streams))].sort(
            (a, b) => b.ms - a.ms,
          )[0]
          const called = endpoints.doorsIn(view).map(endpoint => endpoint.called)
          if (!worst)
            return finding(
              `no fault was injected, and no outage of ${listed(called, 'or')} reached ${appliedLimit.said}`,
            )
          return finding(
            `the longest outage was ${worst.endedByHeal ? 'at least ' : ''}` +
              `${sayMs(worst.ms)} ± ${sayMs(worst.errorMs)} ` +
              `after ${worst.beforeHealMs === undefined ? '' : 'the heal of '}${describeFault(worst)}, ` +
              `seen by ${sayObserver(worst.seenBy)}${worst.share ? ` in ${sayShare(worst.share)} attempts` : ''}; ` +
              describeAgainstLimit(view, limit, worst.ms),
            worst.from,
            worst.to,
          )
        },
      }
      return conclude(withUnresolved(view, outagesIn(view), findings))
    },
  }
}

function describeUnclear({ surface: probe, failed, mostMs, after, before }: ProbeInterruption): string {
  return failed
    ? `${probe.name} got no answer for up to ${sayMs(mostMs)}, starting at about ${sayMs(after)}`
    : `${probe.name} has no samples for ${sayMs(mostMs)}, ${fromTo(after, before)}`
}

/** Names a wrong answer, because an endpoint that gives one is easy to mistake for a working one. */
function describeWrongAnswer(interruption: ProbeInterruption): string {
  const { value, error } = refusalIn(interruption) ?? {}
  return value && error !== undefined ? ` (the answer was: ${error})` : ''
}
