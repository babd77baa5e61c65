// After any fault the endpoints answer again within the limit, by every protocol and from every location.
import { sayObserver, sayShare } from '../../presentation.ts'
import { unknown, type Outage, type ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Writes } from '../../presentation.ts'
import { noOutage } from '../../scenario/scenario.ts'
import {
  hasEndpointSamples,
  outages,
  pingsMissing,
  unsampledProbes,
  type EndpointAnalysis,
  type ProbeInterruption,
} from '../analysis/availability.ts'
import { readInterruptions, type ClientInterruption } from '../analysis/client-interruptions.ts'
import { clientOutages, partialObservers } from '../analysis/client-outages.ts'
import { describeFault } from '../analysis/faults.ts'
import { conclude, finding, type Finding, type Findings } from '../analysis/findings.ts'
import { longestOfEach, observedOutagesOf } from '../analysis/observed-outages.ts'
import { describeWithCause, isFaultedNodesOwn, overLimit, shareIsNormalWithin } from '../analysis/over-limit.ts'
import { probeStreams } from '../analysis/streams.ts'
import { briefFault, faultedNode, lostPacket, outageTolerances, packetMs } from '../tolerances/outages.ts'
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
      const limitMs = appliedLimit.limit
      const isExcused = (one: ClientInterruption): boolean =>
        one.longestMs > limitMs && !one.measured?.open && isFaultedNodesOwn(one, limitMs)
      const all = readInterruptions(view, endpoints)
      const judged = all.filter(one => !isExcused(one))
      const open = judged.filter(({ measured }) => measured?.open && measured.failed)
      const unended = open.filter(({ ms, shortestMs }) => ms > packetMs && shortestMs <= limitMs)
      const others = judged.filter(one => !unended.includes(one))
      const { broken, missing } = overLimit(view, others, ({ extent, stream }) =>
        extent === 'partial'
          ? shareIsNormalWithin(appliedLimit)
          : {
              limit: appliedLimit,
              expected: `${stream.surface?.door.called} to answer again within ${appliedLimit.said}`,
            },
      )
      const met = judged.filter(({ longestMs }) => longestMs <= limitMs)
      const findings: Findings = {
        tolerated: [
          ...endpoints.toleratedIn(view),
          judged.length < all.length && faultedNode,
          open.some(({ ms }) => ms <= packetMs) && lostPacket,
        ],
        broken,
        missing: [
          ...met.flatMap(({ measured }) => (measured ? longSampleGaps(measured) : [])),
          ...unsampledProbes(view, endpoints, ({ called }) => `the outage of ${called} is unknown`),
          ...endpoints.surfacesOf(view).flatMap(({ odd }) => odd),
          ...pingsMissing(view, endpoints),
          ...unended.map(one => finding(`${describeWithCause(view, one)}: the outage had not ended`, one.from, one.to)),
          ...missing,
        ],
        seen: () => {
          const total =
            judged.length < all.length
              ? longestOfEach(observedOutagesOf(view, endpoints.servicesOf(view)))
              : outages(view, endpoints)
          const partial = observedOutagesOf(view, partialObservers(view, probeStreams(view, endpoints)))
          const [worst] = [...total, ...partial].sort((a, b) => b.ms - a.ms)
          if (worst) return describeLongest(worst, describeAgainstLimit(view, limit, worst.ms))
          const called = endpoints.doorsIn(view).map(endpoint => endpoint.called)
          return finding(`no fault was injected, and no outage of ${listed(called, 'or')} reached ${appliedLimit.said}`)
        },
      }
      return conclude(withUnresolved(view, outagesIn(view), findings))
    },
  }
}

/** A gap in the samples could hide an outage. Whether one may happen at all does not depend on the limit. */
function longSampleGaps({ surface: probe, after, before, mostMs }: ProbeInterruption): Finding[] {
  if (mostMs <= noOutage.limit) return []
  return gapsIn(probe.readings, { from: after, to: before }, Math.max(noOutage.limit, probe.gapMs)).map(
    ({ from, to }) => finding(`${probe.name} has no samples for ${sayMs(to - from)}, ${fromTo(from, to)}`, from, to),
  )
}

function describeLongest(worst: Outage, againstLimit: string): Finding {
  return finding(
    `the longest outage was ${worst.endedByHeal ? 'at least ' : ''}${sayMs(worst.ms)} ± ${sayMs(worst.errorMs)} ` +
      `after ${worst.beforeHealMs === undefined ? '' : 'the heal of '}${describeFault(worst)}, ` +
      `seen by ${sayObserver(worst.seenBy)}${worst.share ? ` in ${sayShare(worst.share)} attempts` : ''}; ` +
      againstLimit,
    worst.from,
    worst.to,
  )
}
