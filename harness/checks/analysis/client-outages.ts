// The outage that a run reports for each fault: the longest time in which clients could not read or write.
import type { Measures, Outage, ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { closedPeriods, type EndpointAnalysis } from './availability.ts'
import { partialOutagesOf, shareOf } from './interruption-groups.ts'
import { probeStreams, writeStream, type Stream } from './streams.ts'
import { during } from './sorted.ts'
import { mayLoseBackend } from '../tolerances/lost-backend.ts'
import { writeLimitName } from './no-outage.ts'
import { longestOfEach, observedOutagesOf, type ObservedInterruption, type Observer } from './observed-outages.ts'
import { otherOutagesOf } from './other-outages.ts'
import { heldBackMsOf, latestStartOf, outagesAmong, stallsOf } from './write-stalls.ts'
import { plannedOutagesOf } from '../tolerances/planned-outages.ts'
import { faultsOf } from './faults.ts'

/** `sightings` has the figure of every observer, `outages` the longest of those that stand for all clients. */
export function clientOutages(view: ScenarioView, endpoints: EndpointAnalysis, writes: Writes | undefined): Measures {
  const ofNodes = endpoints.surfacesOf(view).filter(({ door: endpoint }) => endpoint.node !== undefined)
  const writers = writes ? writeObservers(view, endpoints, writes) : []
  const limited = (outage: Outage): Outage =>
    writes && outage.affects === 'writes'
      ? withWriteLimit(outage, view, () => writeStream(view, endpoints, writes))
      : outage
  const stalled = observedOutagesOf(view, writers).map(limited)
  const partial = partialObservers(view, probeStreams(view, endpoints))
  const onlyConnects = endpoints.surfacesOf(view).every(({ kind }) => kind === 'tcp' || kind === 'ping')
  const services = endpoints.servicesOf(view).map(service => ({
    ...service,
    ...(onlyConnects && { connectionsOnly: true as const }),
    interruptions: [service, ...partial.filter(({ name }) => name === service.name)].flatMap(one => one.interruptions),
  }))
  const served = observedOutagesOf(view, services).map(outage => withPlannedStart(outage, view, endpoints))
  const outages = longestOfEach([...served, ...stalled.filter(({ ms }) => ms > 0)])
  const otherOutages = otherOutagesOf(view, [...services, ...writers], outages).map(limited)
  return {
    outages,
    ...(otherOutages.length > 0 && { otherOutages }),
    sightings: [...observedOutagesOf(view, endpoints.observersOf(view, ofNodes)), ...served, ...stalled],
  }
}

/** The streams that had a partial outage, as observers of it. */
export function partialObservers(view: ScenarioView, streams: Stream[]): Observer[] {
  return streams.flatMap(stream => {
    const interruptions = partialOutagesOf(view, stream).map(({ from, to, faultAt, interruptions: parts }) => ({
      from,
      to,
      latestStart: Math.max(from, faultAt),
      ms: to - from,
      share: shareOf(during({ from, to }, stream.attempts)),
      // The share may have been abnormal until the next failure was due.
      errorMs: (to - (parts[0]?.to ?? from)) / parts.length,
    }))
    return interruptions.length > 0
      ? { name: stream.surface?.id ?? stream.name, readings: stream.attempts, interruptions }
      : []
  })
}

/** The limit for a time in which a share of the writes fails. */
export function partialLimitName(view: ScenarioView, stream: Stream): 'writeStallMs' | 'outageMs' {
  return mayLoseBackend(view, stream) ? 'outageMs' : writeLimitName(view)
}

/** A service that is back at once after a planned outage must not be reported as never interrupted. */
function withPlannedStart(outage: Outage, view: ScenarioView, endpoints: EndpointAnalysis): Outage {
  const began = faultsOf(view).find(({ id }) => id === outage.id)?.began ?? -Infinity
  const planned = plannedOutagesOf(view).find(({ from, to }) => from <= began && began < to)
  if (!planned || outage.countedFrom !== undefined) return outage
  const hasStopped = endpoints
    .surfacesOf(view)
    .some(({ readings }) => during(planned, readings).some(({ value }) => !value?.ok))
  return hasStopped ? { ...outage, countedFrom: planned.until } : outage
}

function writeObservers(view: ScenarioView, endpoints: EndpointAnalysis, writes: Writes): Observer[] {
  const closed = closedPeriods(view, endpoints)
  const found = stallsOf(view, writes, closed)
  const { usualMs, acknowledged } = found
  if (acknowledged.length === 0) return []
  const interruptions = outagesAmong(found).map((stall): ObservedInterruption => {
    const { from, to, ms, untriedMs = 0, afterClosed } = stall
    const heldBackMs = heldBackMsOf(found, stall)
    return {
      // The first unacknowledged write was due one usual interval after the last acknowledged one.
      from: afterClosed ? from : from + usualMs,
      to,
      latestStart: latestStartOf(found, from),
      ms: ms + (untriedMs - heldBackMs) / 2 - (afterClosed ? 0 : usualMs),
      errorMs: usualMs + (untriedMs + heldBackMs) / 2,
      ...(afterClosed && { countedFrom: closed.find(period => period.to === from)?.until }),
    }
  })
  const stream = writeStream(view, endpoints, writes)
  interruptions.push(...partialObservers(view, [stream]).flatMap(one => one.interruptions))
  const ofShards = interruptions.map(one => {
    const failover = endpoints.shardFailoversIn?.(view).find(({ from, to }) => from < one.to && one.from < to)
    return failover ? { ...one, service: failover.service } : one
  })
  return [{ name: 'writes', affects: 'writes', readings: acknowledged.map(t => ({ t })), interruptions: ofShards }]
}

function withWriteLimit(outage: Outage, view: ScenarioView, stream: () => Stream): Outage {
  return { ...outage, limitName: outage.share ? partialLimitName(view, stream()) : writeLimitName(view) }
}
