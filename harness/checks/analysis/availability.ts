// Finds the outages at a system's endpoints, for each protocol and location, with their measurement errors.
import type { Outage, ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import type { Tolerance } from '../../tolerance.ts'
import { whileNoNodeServed } from './any-node.ts'
import { evidenceOf, memoized, readingsOf } from './evidence.ts'
import { inMinority, withItsNode, type ExclusionWindow } from '../tolerances/exclusion-windows.ts'
import { faultsOf } from './faults.ts'
import { finding, type Finding } from './findings.ts'
import { readConnected } from './answers.ts'
import { onsetOf } from './in-flight.ts'
import { blockedPings, lateDuringAudits, noMajority, presenterPause } from '../tolerances/outages.ts'
import { longestOfEach, observedOutagesOf, type Observer } from './observed-outages.ts'
import { isSlowedByAudits, probeInterruptionsOf, withoutPauses, type ProbeInterruption } from './interruptions.ts'
import {
  firstFault,
  pingProbes,
  pings,
  probeNamesAt,
  endpointProbesOf,
  usualGapMs,
  type EndpointFacts,
  type EndpointProbe,
} from './endpoint-probes.ts'
import type { TimeWindow } from './windows.ts'
import { fromTo } from './format.ts'
import { sayMs } from '../../time/duration.ts'
import { plannedOutagesOf } from '../tolerances/planned-outages.ts'

export { takesEndpointAway } from '../tolerances/exclusion-windows.ts'
export { skewMs } from './joint-faults.ts'
export { promptMs, type ProbeInterruption } from './interruptions.ts'
export type { EndpointFacts, EndpointProbe } from './endpoint-probes.ts'

/** The analysis of a system's endpoints that all its checks share. */
export interface EndpointAnalysis {
  doorsIn(view: ScenarioView): EndpointFacts[]
  surfacesOf(view: ScenarioView): EndpointProbe[]
  /** Every interruption of any probe: failed attempts, and gaps between samples that exceed the probe's `gapMs`. */
  silencesOf(view: ScenarioView): ProbeInterruption[]
  /** These probes, each with the interruptions in which its attempts failed. */
  observersOf(view: ScenarioView, probes: EndpointProbe[]): Observer[]
  /** What clients see: each floating endpoint, and the endpoints of single nodes taken together. */
  servicesOf(view: ScenarioView): Observer[]
  /** The tolerances that kept a failed attempt out of `silencesOf`. */
  toleratedIn(view: ScenarioView): Tolerance[]
  closed: Closed | undefined
  /** A node's endpoint depends on its peers: it may refuse clients in a minority, and restart to rejoin. */
  nodesNeedEachOther: boolean
  /** The user supplies the clients, which may pick nodes themselves or fail now and then on a healthy cluster. */
  usersClients: boolean
  /** The workload's writes, if an endpoint may be probed only by connecting to it. */
  writes?: Writes
  /** If the writes are spread over shards: when one of them had lost its primary. */
  shardFailoversIn?(view: ScenarioView): ShardFailover[]
  /** Over how many shards the writes are spread; default: 1. */
  shardCountIn?(view: ScenarioView): number
}

/** The writes that fail in this time are one outage, that of `service`, although those to other shards succeed. */
export interface ShardFailover extends TimeWindow {
  service: string
}

/** The periods in which a cluster is right to serve no client. */
export interface Closed {
  when(view: ScenarioView): TimeWindow[]
  /** what ends such a period, and so starts the outage clock: `a majority of the nodes was back` */
  until: string
}

/** A system calls this once and passes the result to all its checks. */
export function analyzeEndpoints(
  facts: (view: ScenarioView) => EndpointFacts[],
  closed?: Closed,
  { nodesNeedEachOther = false, usersClients = false } = {},
): EndpointAnalysis {
  const endpointsIn = memoized(facts)
  const probesOf = memoized((view): EndpointProbe[] =>
    endpointsIn(view).flatMap(endpoint => endpointProbesOf(view, endpoint)),
  )
  const exclusionsOf = (view: ScenarioView, probe: EndpointProbe): ExclusionWindow[] => [
    ...closedPeriods(view, { closed }),
    ...withItsNode(view, probe),
    ...(nodesNeedEachOther ? inMinority(view, probe) : []),
  ]
  const judged = memoized((view): { interruptions: ProbeInterruption[]; tolerated: Tolerance[] } => {
    const tolerated = new Set(arePingsBlocked(view, endpointsIn(view), probesOf(view)) ? [blockedPings] : [])
    const interruptions = probesOf(view).flatMap(probe => {
      const exclusions = exclusionsOf(view, probe)
      for (const { from, to, tolerance } of exclusions)
        if (probe.readings.some(({ t, end, value }) => !value?.ok && end >= from && t <= to)) tolerated.add(tolerance)
      return probeInterruptionsOf(view, probe, exclusions).flatMap((interruption): ProbeInterruption[] => {
        if (isSlowedByAudits(view, interruption)) {
          tolerated.add(lateDuringAudits)
          return []
        }
        const counted = withoutPauses(view, interruption)
        if (counted !== interruption) tolerated.add(presenterPause)
        const countedFrom = exclusions.find(({ to }) => to === interruption.after)?.until
        return [countedFrom === undefined ? counted : { ...counted, countedFrom }]
      })
    })
    return { interruptions, tolerated: [...tolerated] }
  })
  const observerOf = (view: ScenarioView, probe: EndpointProbe): Observer => ({
    name: probe.id,
    ...(probe.door.service !== undefined && { service: probe.door.service }),
    readings: probe.readings,
    interruptions: judged(view).interruptions.flatMap(one => {
      const { surface: of, failed, before, ms, errorMs, countedFrom } = one
      if (of !== probe || !failed) return []
      const times = { from: failed.first, to: before, latestStart: onsetOf(one, faultsOf(view)) }
      return { ...times, lastFailure: failed.last, ms, errorMs, ...(countedFrom && { countedFrom }) }
    }),
  })
  const servicesOf = memoized((view): Observer[] =>
    [...Map.groupBy(probesOf(view), withoutNode)].flatMap(([name, probes]) => {
      const affects = probes[0]?.kind === 'kept' ? ('kept connections' as const) : ('reads' as const)
      const observers = probes.map(one => ({ ...observerOf(view, one), affects, away: exclusionsOf(view, one) }))
      if (probes.every(({ door: endpoint }) => endpoint.node === undefined)) return observers
      const readings = observers.flatMap(observer => observer.readings).sort((a, b) => a.t - b.t)
      const service = probes[0]?.door.service
      return {
        name,
        affects,
        ...(service !== undefined && { service }),
        readings,
        interruptions: whileNoNodeServed(observers),
      }
    }),
  )
  return {
    doorsIn: endpointsIn,
    surfacesOf: probesOf,
    silencesOf: view => judged(view).interruptions,
    observersOf: (view, probes) => probes.map(probe => observerOf(view, probe)),
    servicesOf,
    toleratedIn: view => judged(view).tolerated,
    closed,
    nodesNeedEachOther,
    usersClients,
  }
}

/** When no client need be served: by the system's own rules, or in a planned outage. */
export function closedPeriods(view: ScenarioView, { closed }: Pick<EndpointAnalysis, 'closed'>): ExclusionWindow[] {
  return [
    ...(closed?.when(view).map(({ from, to }) => ({ from, to, tolerance: noMajority, until: closed.until })) ?? []),
    ...plannedOutagesOf(view),
  ]
}

/** Pings were sent, and `endpointProbesOf` has left them out. */
function arePingsBlocked(view: ScenarioView, endpoints: EndpointFacts[], probes: EndpointProbe[]): boolean {
  return endpoints
    .flatMap(({ name, pinged }) => (pinged ? pingProbes.map(kind => `${name}-${kind}`) : []))
    .some(probe => evidenceOf(view).samples.has(probe) && !probes.some(endpointProbe => endpointProbe.probe === probe))
}

function withoutNode({ id, door: { node } }: EndpointProbe): string {
  return node === undefined ? id : id.replace(` of ${node}`, ' of any node')
}

/** Whether any endpoint has samples. */
export function hasEndpointSamples(view: ScenarioView, { doorsIn: endpointsIn }: EndpointAnalysis): boolean {
  return endpointsIn(view).some(endpoint => probeNamesAt(endpoint).some(probe => evidenceOf(view).samples.has(probe)))
}

/** One finding for each probe without samples. `consequence` says what may have been missed. */
export function unsampledProbes(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  consequence: (endpoint: EndpointFacts) => string,
): Finding[] {
  const probes = endpoints.surfacesOf(view).filter(({ readings }) => readings.length > 0)
  return endpoints.doorsIn(view).flatMap(endpoint =>
    probeNamesAt(endpoint)
      .filter(probe => !probes.some(endpointProbe => endpointProbe.door === endpoint && endpointProbe.probe === probe))
      .map(probe =>
        finding(
          `there are no ${probe} samples${endpoint.node ? ` of ${endpoint.node}` : ''}, so ${consequence(endpoint)}`,
        ),
      ),
  )
}

/** A twin's network passes pings. If its client could connect but no ping was answered, evidence is missing. */
export function pingsMissing(view: ScenarioView, endpoints: EndpointAnalysis): Finding[] {
  const early = firstFault(view) - usualGapMs.ping
  return endpoints
    .doorsIn(view)
    .filter(
      ({ name, pinged }) =>
        pinged &&
        view.run?.target?.twin === true &&
        readingsOf(view, { probe: `${name}-tcp`, from: 'client' }, readConnected).readings.some(
          ({ end, value }) => value?.ok && end < early,
        ),
    )
    .flatMap(endpoint =>
      pingProbes
        .filter(kind => !endpoints.surfacesOf(view).some(({ probe }) => probe === `${endpoint.name}-${kind}`))
        .map(kind =>
          finding(
            `no answers to ${pings[kind](endpoint.called)} were seen before the first fault, ` +
              `so that client's view is missing`,
          ),
        ),
    )
}

/** For each fault, the longest proven outage of any probe; 0 with its error if there was none. */
export function outages(view: ScenarioView, endpoints: EndpointAnalysis): Outage[] {
  return longestOfEach(outagesByObserver(view, endpoints))
}

/** For each fault and each probe, the longest outage; 0 with its error if there was none. */
export function outagesByObserver(view: ScenarioView, endpoints: EndpointAnalysis): Outage[] {
  return observedOutagesOf(view, endpoints.observersOf(view, endpoints.surfacesOf(view)))
}

/** `the TCP probe of vip got no answer for 8 s ± 10 ms, from 10 s to 18 s` */
export function describeInterruption({
  surface: probe,
  failed,
  after,
  before,
  ms,
  errorMs,
}: ProbeInterruption): string {
  const wrong = probe.readings.some(({ t, value }) => value?.ok === false && value.status && after < t && t < before)
  const seen = failed ? `got no ${wrong ? 'good ' : ''}answer for ${sayMs(ms)} ± ${sayMs(errorMs)},` : 'has no samples'
  return `${probe.name} ${seen} ${fromTo(failed?.first ?? after, before)}`
}
