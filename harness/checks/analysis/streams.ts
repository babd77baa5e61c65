// Everything that clients do, in one form: the requests of probes, the writes of records, and register operations.
import type { ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { registerOps } from '../../workload/register-ops.ts'
import { packetMs } from '../tolerances/outages.ts'
import {
  closedPeriods,
  promptMs,
  type EndpointAnalysis,
  type ProbeInterruption,
  type EndpointProbe,
} from './availability.ts'
import { evidenceOf, nodesOf } from './evidence.ts'
import { attemptsOf } from './ledger.ts'
import { isRefusal } from './refusals.ts'
import { during } from './sorted.ts'
import { firstFault, isShared } from './endpoint-probes.ts'
import type { TimeWindow } from './windows.ts'

export interface Attempt {
  t: number
  end: number
  /** absent if it succeeded */
  error?: string
  /** its client timed out before it could send it; the probes judge connections */
  unsent?: boolean
}

/**
 * Consecutive failed attempts, from the start of the first to the next success. One failed request is the shortest.
 * docs/internals/architecture.md lists the types that are named after it.
 */
export interface Interruption extends TimeWindow {
  attempts: Attempt[]
  /** those that failed promptly; the others waited in vain, whatever their client calls that */
  refusals: Attempt[]
  /** the lower end of its length */
  provenMs: number
  /** its measurement, if the stream is a probe's */
  interruption?: ProbeInterruption
}

/** One kind of operation at one place. */
export interface Stream {
  /** `the HTTP probe of vip`, `writing records` */
  name: string
  kind: EndpointProbe['kind'] | 'records' | 'registers'
  /** the node that it always asks */
  node: string | undefined
  /** its client has no VIP or load balancer to go through */
  picksNodes: boolean
  endpoints: EndpointAnalysis
  surface?: EndpointProbe
  /** in order of their start */
  attempts: Attempt[]
  /** those that ended before the first fault */
  baseline: Attempt[]
  failures: Interruption[]
}

/** With one dead node of three, this many failures in a row happen by chance once in 60,000 tries. */
export const totalAfter = 10

export const isTotal = (one: Interruption): boolean => one.attempts.length >= totalAfter && outlastsPacketLoss(one)

export const outlastsPacketLoss = ({ provenMs }: Interruption): boolean => provenMs > packetMs

export const isRefused = ({ refusals }: Interruption): boolean => refusals.length > 0

export const hasFailed = ({ error }: Attempt): boolean => error !== undefined

const streamOfProbe = new WeakMap<EndpointProbe, Stream>()

export function probeStreams(view: ScenarioView, endpoints: EndpointAnalysis): Stream[] {
  return endpoints.surfacesOf(view).map(probe => {
    const stream = streamOfProbe.get(probe) ?? probeStream(view, endpoints, probe)
    streamOfProbe.set(probe, stream)
    return stream
  })
}

/** A write that is still in flight is left out. */
export function writeStream(view: ScenarioView, endpoints: EndpointAnalysis, writes: Writes): Stream {
  const attempts = attemptsOf(view, writes)
    .filter(({ completed, relayFailed }) => completed < Infinity && !relayFailed)
    .map(({ invoked, completed, outcome, error }) => attemptOf(invoked, completed, outcome, error))
  return clientStream(view, { name: `writing ${writes.thing}s`, kind: 'records', node: undefined, endpoints, attempts })
}

/** If a node refuses the operation while all are healthy, that depends on its role, and no single node is judged. */
export function registerStreams(view: ScenarioView, endpoints: EndpointAnalysis, f: 'get' | 'set'): Stream[] {
  const ops = evidenceOf(view).ops.filter(op => op.key !== undefined && op.f === registerOps[f] && !op.relayFailed)
  const streams = [...Map.groupBy(ops, ({ node }) => node)].map(([place, own]) =>
    clientStream(view, {
      name: `${f === 'get' ? 'reading' : 'updating'} registers${place === undefined ? '' : ` at ${place}`}`,
      kind: 'registers',
      node: nodesOf(view).find(node => node === place),
      endpoints,
      attempts: own.map(({ t, tookMs = 0, phase, error }) => attemptOf(t, t + tookMs, phase, error)),
    }),
  )
  const dependsOnRole = streams.some(({ baseline }) => baseline.length > 0 && baseline.every(hasFailed))
  return streams.filter(({ node }) => node === undefined || !dependsOnRole)
}

/** The median response time of the attempts that succeeded; NaN if none did. */
export function medianMs(attempts: Attempt[]): number {
  const times = new Float64Array(attempts.filter(one => !hasFailed(one)).map(({ t, end }) => end - t)).sort()
  return times[times.length >> 1] ?? NaN
}

/** Late answers are a matter of latency, unless nothing else was answered meanwhile: then the service hung. */
function probeStream(view: ScenarioView, endpoints: EndpointAnalysis, probe: EndpointProbe): Stream {
  const attempts = probe.readings.map(requestOf)
  const failures = endpoints.silencesOf(view).flatMap((interruption): Interruption[] => {
    const { failed, before, answered, provenMs } = interruption
    if (interruption.surface !== probe || !failed || (answered && provenMs <= packetMs)) return []
    const own = during({ from: failed.first, to: failed.last }, probe.readings)
    const refusals = own.filter(one => isRefusal(one) && one.end - one.t <= promptMs).map(requestOf)
    return [{ from: failed.first, to: before, attempts: own.map(requestOf), refusals, provenMs, interruption }]
  })
  const { name, kind, door: endpoint } = probe
  const baseline = baselineOf(view, attempts)
  return { name, kind, node: endpoint.node, picksNodes: false, endpoints, surface: probe, attempts, baseline, failures }
}

function requestOf({ t, end, value, error }: EndpointProbe['readings'][number]): Attempt {
  if (value?.ok) return { t, end }
  return { t, end, error: error ?? (value?.status === undefined ? 'not connected' : `http ${value.status}`) }
}

function attemptOf(t: number, end: number, outcome: string, error = 'no reason given'): Attempt {
  return outcome === 'ok' ? { t, end } : { t, end, error, unsent: outcome === 'fail' && error.endsWith('timeout') }
}

function baselineOf(view: ScenarioView, attempts: Attempt[]): Attempt[] {
  const to = firstFault(view)
  return during({ from: -Infinity, to }, attempts).filter(({ end }) => end < to)
}

/** An attempt that takes longer has waited. */
export function slowAfterMs(baseline: Attempt[]): number {
  return promptMs + (medianMs(baseline) || 0)
}

function clientStream(view: ScenarioView, head: Omit<Stream, 'picksNodes' | 'baseline' | 'failures'>): Stream {
  const { attempts, endpoints } = head
  const baseline = baselineOf(view, attempts)
  const waitedMs = slowAfterMs(baseline)
  const closed = closedPeriods(view, endpoints)
  const failures: Interruption[] = []
  let current: Interruption | undefined
  for (const attempt of attempts) {
    const { t, end, error } = attempt
    if (current) current.to = t
    if (error === undefined || closed.some(({ from, to }) => end >= from && t <= to)) current = undefined
    else if (!attempt.unsent) {
      if (!current) failures.push((current = { from: t, to: t, attempts: [], refusals: [], provenMs: 0 }))
      current.attempts.push(attempt)
      current.provenMs = t - current.from
      if (end - t <= waitedMs && !error.endsWith('timeout')) current.refusals.push(attempt)
    }
  }
  const hasNoVip = !endpoints.doorsIn(view).some(isShared)
  return { ...head, picksNodes: endpoints.usersClients && hasNoVip && head.node === undefined, baseline, failures }
}
