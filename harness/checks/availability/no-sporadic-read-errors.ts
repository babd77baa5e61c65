// A fault may interrupt clients once when it begins and once when it ends. At all other times they are answered.
import { unknown, type Check } from '../../check.ts'
import { hasEndpointSamples, unsampledProbes, type EndpointAnalysis } from '../analysis/availability.ts'
import { faultsOf } from '../analysis/faults.ts'
import { conclude, finding } from '../analysis/findings.ts'
import { judgeService, describePhases } from '../analysis/in-service.ts'
import { asFastAsBefore, slowerAfterFailover } from '../analysis/latency.ts'
import { fromTo } from '../analysis/format.ts'
import { probeStreams, registerStreams } from '../analysis/streams.ts'
import { linkFlaps, lostPacket, oneInterruption, outageTolerances, settlesMs } from '../tolerances/outages.ts'
import { servesCleanly } from '../rules.ts'
import { storedId } from '../../history/stored-ids.ts'

/** `door` names the endpoints in the statement: `the VIP`. */
export function noSporadicReadErrors({
  door: endpoint,
  doors: endpoints,
}: {
  door: string
  doors: EndpointAnalysis
}): Check {
  return {
    name: storedId('check', 'no-sporadic-read-errors'),
    title: 'No failed reads outside an outage',
    topic: 'failed reads',
    judges: servesCleanly,
    required: 'after-recovery',
    statement:
      'A fault interrupts clients at most once when it begins and once when it ends. ' +
      `At other times requests to ${endpoint} fail no more often than on the healthy cluster. ${asFastAsBefore}.`,
    bounds: ['outageMs', 'readGapMs', 'recoveryGapMs'],
    tolerances: [oneInterruption, linkFlaps, lostPacket, slowerAfterFailover, ...outageTolerances],
    applies: view => faultsOf(view).length > 0 && hasEndpointSamples(view, endpoints),
    judge(view) {
      if (faultsOf(view).length === 0) return unknown('no fault was injected')
      const probes = probeStreams(view, endpoints)
      const { broken, missing, tolerated } = judgeService(view, part => [
        ...probeStreams(part, endpoints),
        ...registerStreams(part, endpoints, 'get'),
      ])
      const requests = probes.filter(({ kind }) => kind === 'http' || kind === 'request')
      return conclude({
        broken,
        tolerated: [...tolerated, ...endpoints.toleratedIn(view)],
        missing: [
          ...unsampledProbes(view, endpoints, () => 'failed reads may have been missed'),
          ...missing,
          ...endpoints
            .silencesOf(view)
            .filter(({ surface: probe, failed, mostMs }) => probe.kind !== 'ping' && !failed && mostMs > settlesMs)
            .map(({ surface: probe, after, before }) =>
              finding(`${probe.name} has no samples ${fromTo(after, before)}`, after, before),
            ),
          ...endpoints.surfacesOf(view).flatMap(({ odd }) => odd),
        ],
        seen: () =>
          finding(
            requests.length > 0
              ? `failed requests and median response time: ${describePhases(view, requests)}`
              : `failed connections and median response time: ${describePhases(view, probes)}`,
          ),
      })
    },
  }
}
