// The one list that the outage checks filter: every time in which clients were not served, with its length and cause.
import type { ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { sayMs } from '../../time/duration.ts'
import {
  isOnFaultedNode,
  isStallOnFaultedNode,
  othersWaitedMs,
  spentOnFaultedNode,
} from '../tolerances/faulted-node.ts'
import { onLostBackend } from '../tolerances/lost-backend.ts'
import { closedPeriods, describeInterruption, type EndpointAnalysis, type ProbeInterruption } from './availability.ts'
import { causeIn, restartsToWrite, type Cause } from './causes.ts'
import { faultsOf } from './faults.ts'
import { onsetOf } from './in-flight.ts'
import { describeGroup, partialOutagesOf } from './interruption-groups.ts'
import { skewMs } from './joint-faults.ts'
import { keptWritesOf, paceOf } from './ledger.ts'
import { windowsOf } from './phases.ts'
import { refusalIn } from './refusals.ts'
import { isRefused, probeStreams, writeStream, type Stream } from './streams.ts'
import type { TimeWindow } from './windows.ts'
import {
  latestStartOf,
  leastMsOf,
  mostMsOf,
  sayPeriodOf,
  shortestOutageMs,
  stallsOf,
  type Stalls,
} from './write-stalls.ts'

export interface ClientInterruption extends TimeWindow {
  stream: Stream
  /**
   * - `total`: no attempt succeeded
   * - `partial`: a share of the attempts failed
   * - `unsampled`: a probe made no attempt
   * - `routine`: the time between two writes is too short to be noticed, but a limit is shorter still
   */
  extent: 'total' | 'partial' | 'unsampled' | 'routine'
  /** Its true length is between these. Neither includes a presenter's pause or another tolerated time. */
  shortestMs: number
  longestMs: number
  /** the best estimate */
  ms: number
  cause: Cause
  /** the latest time at which the fault that caused it can have been requested */
  causedBy: number
  /** when the stream was last served */
  servedAt: number
  /** how much of `longestMs` may be only the clients' own pace */
  paceMs: number
  /** an attempt was refused promptly, which an overloaded test host cannot explain */
  isRefused: boolean
  /** Set if its attempts went to a faulted node: how long the clients of any node waited meanwhile. */
  othersWaitedMs?: number | undefined
  /** a Kubernetes Service sent its attempts to a lost member */
  isMisrouted?: boolean
  /** the measurement, if the stream is a probe's and no attempt succeeded */
  measured?: ProbeInterruption
  /** what was observed */
  describe: () => string
}

export interface Clients {
  endpoints: EndpointAnalysis
  writes?: Writes | undefined
}

export function interruptionsOf(view: ScenarioView, { endpoints, writes }: Clients): ClientInterruption[] {
  const reads = readInterruptions(view, endpoints)
  if (!writes) return reads
  const workload = writeStream(view, endpoints, writes)
  return [
    ...reads.map(one => (restartsToWrite(view, one, reads, workload) ? { ...one, cause: 'heal' as const } : one)),
    ...writeInterruptions(view, endpoints, writes),
  ]
}

const ofProbeStream = new WeakMap<Stream, ClientInterruption[]>()

/** The part of the list that the probes of the endpoints saw. */
export function readInterruptions(view: ScenarioView, endpoints: EndpointAnalysis): ClientInterruption[] {
  return probeStreams(view, endpoints).flatMap(stream => {
    const own = ofProbeStream.get(stream) ?? completed(view, stream, ofProbe(view, stream))
    ofProbeStream.set(stream, own)
    return own
  })
}

/** The part of the list that the workload saw. It has routine gaps only if they exceed `limitMs`. */
export function writeInterruptions(
  view: ScenarioView,
  endpoints: EndpointAnalysis,
  writes: Writes,
  { found = stallsOf(view, writes, closedPeriods(view, endpoints)), limitMs = Infinity } = {},
): ClientInterruption[] {
  const stream = writeStream(view, endpoints, writes)
  const listed = found.stalls.filter(stall => mostMsOf(stall) > Math.min(shortestOutageMs(found), limitMs))
  return completed(view, stream, ofWrites(view, stream, writes, { ...found, stalls: listed }))
}

type Measured = Omit<ClientInterruption, 'stream' | 'cause'>

/** Adds the stream's partial outages, and names each cause. */
function completed(view: ScenarioView, stream: Stream, own: Measured[]): ClientInterruption[] {
  const partial = partialOutagesOf(view, stream).map((group): Measured => {
    const { from, to, provenMs, faultAt } = group
    const lengths = { shortestMs: provenMs, ms: to - from, longestMs: to - from, paceMs: 0 }
    const describe = (): string => describeGroup(group)
    return { from, to, extent: 'partial', ...lengths, causedBy: faultAt, servedAt: from, isRefused: false, describe }
  })
  const total = own.filter(({ extent }) => extent === 'total')
  return [...own, ...partial].map(one => ({ ...one, stream, cause: causeIn(view, stream, one, total) }))
}

function ofProbe(view: ScenarioView, stream: Stream): Measured[] {
  const failures = new Map(stream.failures.map(one => [one.interruption, one]))
  const misrouted = new Set(onLostBackend(view, stream))
  const own = stream.endpoints.silencesOf(view).filter(({ surface: probe }) => probe === stream.surface)
  return own.map(measured => {
    const { failed, after, before, countedFrom, provenMs, ms, mostMs } = measured
    const failure = failures.get(measured)
    return {
      from: countedFrom === undefined ? (failed?.first ?? after) : after,
      to: before,
      extent: failed ? 'total' : 'unsampled',
      shortestMs: provenMs,
      ms,
      longestMs: mostMs,
      paceMs: 0,
      causedBy: onsetOf(measured, faultsOf(view)) + skewMs,
      servedAt: after,
      isRefused: failure !== undefined && isRefused(failure),
      othersWaitedMs:
        failure && isOnFaultedNode(view, stream, failure) ? othersWaitedMs(view, stream, failure) : undefined,
      isMisrouted: failure && misrouted.has(failure),
      measured,
      describe: () => describeInterruption(measured) + describeWrongAnswer(measured),
    }
  })
}

/** Names a wrong answer, because an endpoint that gives one is easy to mistake for a working one. */
function describeWrongAnswer(measured: ProbeInterruption): string {
  const { value, error } = refusalIn(measured) ?? {}
  return value && error !== undefined ? ` (the answer was: ${error})` : ''
}

/** A write that went to a lost member or a faulted node says nothing about the others, so its time does not count. */
function ofWrites(view: ScenarioView, stream: Stream, writes: Writes, found: Stalls): Measured[] {
  const outageMs = shortestOutageMs(found)
  const intervalMs = paceOf(found.attempts ?? [])
  const misrouted = onLostBackend(view, stream).flatMap(({ attempts }) => attempts)
  const faulted = windowsOf(view, ['faulted'])
  return found.stalls.map(stall => {
    const { from, to } = stall
    const overlaps = (window: TimeWindow): boolean => window.from < to && window.to > from
    const spent = spentOnFaultedNode(view, stream, stall)
    const excused = Math.max(
      misrouted.filter(({ t }) => from <= t && t < to).length,
      // Before the failover, the other nodes may have refused those writes as well.
      spent > 0 && !faulted.some(overlaps) ? 1 + spent : 0,
    )
    const longestMs = mostMsOf(stall) - excused * intervalMs
    return {
      from,
      to,
      extent: mostMsOf(stall) > outageMs ? 'total' : 'routine',
      shortestMs: Math.min(longestMs, leastMsOf(found, stall) - (1 + spent) * intervalMs),
      ms: mostMsOf(stall),
      longestMs,
      paceMs: found.usualMs,
      // The next fault may be what stopped the very next write.
      causedBy: latestStartOf(found, from) + skewMs,
      servedAt: from,
      isRefused: false,
      othersWaitedMs: isStallOnFaultedNode(view, stream, stall) ? 0 : undefined,
      describe: () =>
        `no ${writes.thing} was acknowledged for ${sayMs(mostMsOf(stall))}, ${sayPeriodOf(stall)}` +
        describeKeptWrites(view, stall),
    }
  })
}

/** Writes on kept connections do not end a stall. If they succeed during one, it may be only the logins that fail. */
function describeKeptWrites(view: ScenarioView, { from, to }: TimeWindow): string {
  const { length } = keptWritesOf(view).filter(
    ({ outcome, invoked, completed }) => outcome === 'ok' && invoked > from && completed < to,
  )
  if (length === 0) return ''
  return ` (except for ${length} ${length === 1 ? 'write' : 'writes'} on connections that stay open)`
}
