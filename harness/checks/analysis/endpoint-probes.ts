// Splits an endpoint's samples by probe: there is one for each protocol and each location.
import { sayObserver } from '../../presentation.ts'
import type { ScenarioView } from '../../check.ts'
import { closedAtOnce, type NotedEndpoint } from '../../endpoints/endpoint.ts'
import { readConnected, readPinged, readReply } from './answers.ts'
import { readingsOf, sourcesOf, type ProbeReading } from './evidence.ts'
import { faultsOf } from './faults.ts'
import type { Finding } from './findings.ts'

/** An endpoint as checks know it. Its samples are those of the probes that `probeNamesAt` names. */
export interface EndpointFacts extends Pick<
  NotedEndpoint,
  'request' | 'kept' | 'harnessOnly' | 'onAnyNode' | 'onPrimary'
> {
  /** the prefix of its probes: `vip` */
  name: string
  /** its name in reasons: `the VIP` */
  called: string
  /** the node that it belongs to, and may be down with; absent for a floating endpoint */
  node?: string
  /** the service that it belongs to, if the cluster has several */
  service?: string
  http?: 'http' | 'https'
  /** if it is a Kubernetes Service: to how many members it leads on the healthy cluster */
  backends?: number
  /** a client machine also pings it and records ARP claims; set for the first endpoint at a floating address */
  pinged?: true
  /** the longest allowed gap between attempts, about ten periods; default: `usualGapMs` */
  gapMs?: { tcp?: number; http?: number }
}

/** Whether all clients can go through it, as through a VIP or a load balancer. */
export function isShared({
  node,
  onAnyNode,
  onPrimary,
}: Pick<NotedEndpoint, 'node' | 'onAnyNode' | 'onPrimary'>): boolean {
  return node === undefined && !onAnyNode && !onPrimary
}

/** One protocol at one endpoint, probed from one location. */
export interface EndpointProbe {
  /** as run.json has it: `vip-tcp from harness` */
  id: string
  /** for sentences: `the TCP probe of vip` */
  name: string
  door: EndpointFacts
  probe: string
  /** `request`: a protocol other than HTTP, or a command. `kept`: requests on a connection that stays open */
  kind: 'tcp' | 'http' | 'request' | 'ping' | 'kept'
  gapMs: number
  /** how long a command takes to start */
  startUpMs?: number
  /** a wrong answer has a value, and also an error that describes it unless its status does */
  readings: ProbeReading<Served>[]
  odd: Finding[]
}

interface Served {
  ok: boolean
  status?: number
  wrong?: string
}

/** A kept connection is not used while a new one waits for its answer, which can take 6 s. */
export const usualGapMs = { tcp: 250, http: 2000, ping: 2000, request: 5000, kept: 7000 }

export const pings = {
  'ping-cached': (endpoint: string) => `pings from a client that keeps ${endpoint} in its ARP cache`,
  'ping-fresh': (endpoint: string) => `pings from a client that resolves ${endpoint} by ARP each time`,
} as const
export const pingProbes = ['ping-cached', 'ping-fresh'] as const

/** The probes that an endpoint must have samples of: `vip-tcp`, `vip-https`. The first has the highest rate. */
export function probeNamesAt(endpoint: EndpointFacts): string[] {
  return protocolsAt(endpoint).map(({ probe }) => probe)
}

export function endpointProbesOf(view: ScenarioView, endpoint: EndpointFacts): EndpointProbe[] {
  const { name, node } = endpoint
  const of = node === undefined ? '' : ` of ${node}`
  const source = node === undefined ? {} : { node }
  const gapMs = { ...usualGapMs, ...endpoint.gapMs }
  const sampled = protocolsAt(endpoint).flatMap(({ probe, kind }) =>
    locationsOf(view, { probe, kind }, endpoint).map((from): EndpointProbe => {
      const { readings, odd } = readingsOf<Served>(
        view,
        { probe, from, ...source },
        kind === 'tcp' ? readConnected : readReply,
      )
      const startUpMs = endpoint.request === 'command' ? startUpMsOf(readings, firstFault(view)) : 0
      const id = `${probe}${of} from ${from}`
      return {
        id,
        name: sayObserver(id),
        door: endpoint,
        probe,
        kind,
        gapMs: gapMs[kind],
        startUpMs,
        readings: withoutStartUp(readings, startUpMs).map(explained),
        odd,
      }
    }),
  )
  const requests = sampled.map(probe => (probe.kind === 'kept' ? asPooledClient(probe, sampled) : probe))
  // If no ping was answered before the first fault, the network blocks pings, so later failures mean nothing.
  const pinged = (endpoint.pinged ? pingProbes : [])
    .map(kind => ({
      id: pings[kind](endpoint.called),
      name: pings[kind](endpoint.called),
      door: endpoint,
      probe: `${name}-${kind}`,
      kind: 'ping' as const,
      gapMs: usualGapMs.ping,
      ...readingsOf(view, { probe: `${name}-${kind}` }, readPinged),
    }))
    .filter(({ readings }) => readings.some(({ t, value }) => value?.ok && t < firstFault(view)))
  return [...requests, ...pinged]
}

export function firstFault(view: ScenarioView): number {
  return faultsOf(view)[0]?.began ?? Infinity
}

type Protocol = Pick<EndpointProbe, 'probe' | 'kind'>

function protocolsAt({ name, http, request, kept }: EndpointFacts): Protocol[] {
  const protocols: (Protocol | false | undefined)[] = [
    (request === undefined || request === 'reply') && { probe: `${name}-tcp`, kind: 'tcp' },
    http && { probe: `${name}-${http}`, kind: 'http' },
    request && { probe: `${name}-${request}`, kind: 'request' },
    kept && { probe: `${name}-kept`, kind: 'kept' },
  ]
  return protocols.flatMap(protocol => protocol || [])
}

/** The locations that probed the endpoint or should have, so that a client without samples counts as missing. */
function locationsOf(view: ScenarioView, { probe, kind }: Protocol, endpoint: EndpointFacts): string[] {
  const clientAsks = isShared(endpoint) && (kind === 'tcp' || (kind === 'http' && !endpoint.harnessOnly))
  const client = view.run?.target?.client === true && clientAsks ? ['client'] : []
  return [...new Set([...sourcesOf(view, probe, 'from'), ...client])]
}

/** A command's fastest run before the first fault is its start-up cost, which is not the cluster's response time. */
function startUpMsOf(readings: ProbeReading<Served>[], faultT: number): number {
  const healthy = readings.filter(({ t, value }) => value?.ok && t < faultT)
  return healthy.length === 0 ? 0 : Math.min(...healthy.map(({ t, end }) => end - t))
}

/** A failure keeps its real end, because a fault that began while the command was starting may have caused it. */
function withoutStartUp(readings: ProbeReading<Served>[], startUpMs: number): ProbeReading<Served>[] {
  if (startUpMs === 0) return readings
  return readings.map(reading =>
    reading.value?.ok ? { ...reading, end: Math.max(reading.t, reading.end - startUpMs) } : reading,
  )
}

/** A wrong answer and a connection that is closed at once are refusals, not lost packets. */
function explained(reading: ProbeReading<Served>): ProbeReading<Served> {
  if (reading.error === closedAtOnce) return { ...reading, value: { ok: false } }
  return reading.value?.wrong === undefined ? reading : { ...reading, error: reading.value.wrong }
}

/** A kept connection is used only after a new one was served. While new ones fail, a pooled client is unserved too. */
function asPooledClient(kept: EndpointProbe, all: EndpointProbe[]): EndpointProbe {
  if (kept.readings.length === 0) return kept
  const unserved = all
    .filter(({ kind }) => kind === 'http' || kind === 'request')
    .flatMap(({ readings }) => readings.filter(({ from, value }) => from === 'harness' && !value?.ok))
  return { ...kept, readings: [...kept.readings, ...unserved].sort((a, b) => a.t - b.t) }
}
