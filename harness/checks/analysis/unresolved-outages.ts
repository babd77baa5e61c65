// Haywire's heal is not the cluster's recovery. This finds the outages that a cluster could have ended and did not: the
// runner waits for them, and no check passes one that lasted until a heal.
import type { Check, ScenarioView } from '../../check.ts'
import { sayObserver } from '../../presentation.ts'
import { sayMs } from '../../time/duration.ts'
import { briefFault, settlesMs } from '../tolerances/outages.ts'
import { couldHaveServed, lastingFaultsOf, wasBrief } from './ability-to-serve.ts'
import type { EndpointAnalysis } from './availability.ts'
import { isNormalIn, isShardServedIn, partialOutagesOf } from './interruption-groups.ts'
import { evidenceOf } from './evidence.ts'
import { ended, healBegan, describeFault, type FaultTimeline, isReboot } from './faults.ts'
import { gap, violation, type Finding, type Findings } from './findings.ts'
import { atTime } from './format.ts'
import { probeStreams, type Stream } from './streams.ts'
import { usualGapMs } from './endpoint-probes.ts'
import type { TimeWindow } from './windows.ts'
import { latestStartOf, outagesAmong, type Stalls } from './write-stalls.ts'

/** A time in which all clients of one kind, or a share of them, were not served. */
export interface ClientOutage extends TimeWindow {
  /** `the HTTP probe of vip`, `writing records` */
  seenBy: string
  /** the name of the limit that applies */
  limit: string
  /** the service may have been back this long before `to` */
  errorMs: number
  /** the history does not show its end yet */
  isOpen: boolean
}

/** A check for whose outages the runner keeps a fault in force. */
export interface OutageCheck extends Check {
  outagesIn(view: ScenarioView): ClientOutage[]
}

export function readOutagesOf(view: ScenarioView, endpoints: EndpointAnalysis, limit: string): ClientOutage[] {
  const openEnds = endpoints.silencesOf(view).flatMap(({ open, failed, before }) => (open && failed ? before : []))
  const total = endpoints.servicesOf(view).flatMap(({ name, affects, readings, interruptions }) => {
    const isKept = affects === 'kept connections'
    const seen = interruptions
      .filter(({ countedFrom }) => countedFrom === undefined)
      .map(({ from, to, lastFailure = to }) => ({
        from,
        to,
        errorMs: isKept ? 0 : to - lastFailure,
        isOpen: openEnds.includes(to),
      }))
    const all = [...seen, ...(isKept ? unanswered(view, readings) : [])]
    return all.map(one => ({ ...one, seenBy: sayObserver(name), limit }))
  })
  const shared = probeStreams(view, endpoints).filter(({ node }) => node === undefined)
  return [...total, ...shared.flatMap(stream => partialOutagesIn(view, stream, limit))]
}

export function writeOutagesOf(stalls: Stalls, head: Pick<ClientOutage, 'seenBy' | 'limit'>): ClientOutage[] {
  return outagesAmong(stalls)
    .filter(({ afterClosed }) => !afterClosed)
    .map(({ from, to }) => ({
      ...head,
      from: latestStartOf(stalls, from),
      to,
      errorMs: stalls.usualMs,
      isOpen: to === stalls.load.at(-1)?.to && to !== stalls.acknowledged.at(-1),
    }))
}

/** A partial outage ends only when attempts have succeeded for a while. */
export function partialOutagesIn(view: ScenarioView, stream: Stream, limit: string): ClientOutage[] {
  return partialOutagesOf(view, stream).map(({ from, to, interruptions, service }) => {
    // A timeout is recorded later than the successes that began after it.
    const lagMs = interruptions
      .flatMap(({ attempts }) => attempts)
      .reduce((most, { t, end }) => Math.max(most, end - t), 0)
    const since = { from: to, to: evidenceOf(view).last - lagMs }
    const isOpen = !(service === undefined ? isNormalIn(stream, since) : isShardServedIn(view, stream, since))
    return { from, to: to + settlesMs, seenBy: stream.name, limit, errorMs: 0, isOpen }
  })
}

/** Whether a running scenario still has this outage, although the cluster could end it. */
export function isUnresolved(view: ScenarioView, { from, isOpen }: ClientOutage): boolean {
  return isOpen && couldHaveServed(view, { from, to: Infinity })
}

/** Adds to a check's findings the outages that only a heal ended. Within its limit, such an outage proves nothing. */
export function withUnresolved(view: ScenarioView, outages: ClientOutage[], findings: Findings): Findings {
  const { brief = [], unresolved = [] } = Object.groupBy(endedByHeals(view, outages), ({ fault, healed }) =>
    wasBrief(view, fault, healed) ? 'brief' : 'unresolved',
  )
  const overdue = unresolved.find(({ from, healed, limit }) => healed - from > (view.bounds[limit] ?? Infinity))
  const missed = overdue && findings.broken.find(({ missedLimit }) => missedLimit && overlap(missedLimit, overdue))
  // A scenario that ends early heals at once, and passes no check anyway.
  const cutShort = view.end?.error === undefined ? unresolved.slice(0, 1) : []
  return {
    ...findings,
    tolerated: [...(findings.tolerated ?? []), brief.length > 0 && findings.broken.length === 0 && briefFault],
    broken: findings.broken.map(one => (one === missed ? neverRecovered(one) : one)),
    missing: [...findings.missing, ...cutShort.map(healedTooEarly)],
  }
}

/** A request that hangs is recorded only when it times out, so no sample since the last fault may be an outage. */
function unanswered(view: ScenarioView, readings: { t: number }[]): Omit<ClientOutage, 'seenBy' | 'limit'>[] {
  const { faults, last } = evidenceOf(view)
  const from = faults.at(-1)?.t ?? -Infinity
  const isSilent = (readings.at(-1)?.t ?? Infinity) < from && last - from < 2 * usualGapMs.kept
  return isSilent ? [{ from, to: last, errorMs: 0, isOpen: true }] : []
}

interface HealedOutage extends ClientOutage {
  fault: FaultTimeline
  /** when the fault's heal began */
  healed: number
}

/** A node's return from a reboot is no repair by Haywire, so the limit is enough to judge that outage. */
function endedByHeals(view: ScenarioView, outages: ClientOutage[]): HealedOutage[] {
  return lastingFaultsOf(view)
    .filter(fault => !fault.cutShort && !isReboot(fault) && ended(fault) < Infinity)
    .flatMap(fault => outages.map(outage => ({ ...outage, fault, healed: healBegan(fault) })))
    .filter(one => beganBeforeHeal(one) && lastedUntilHeal(view, one))
    .filter(({ from, healed }) => couldHaveServed(view, { from, to: healed }))
}

/** A fault that is healed at once, such as a restart, is one action. The heal of a killed service starts it, though. */
function beganBeforeHeal({ from, healed, fault: { mechanism, phases } }: HealedOutage): boolean {
  const { proven = Infinity } = phases
  return Math.max(from, proven) + settlesMs < healed || (mechanism === 'kill-until-heal' && from < proven + settlesMs)
}

/** An assertion may see the service return, and the heal begin, between two attempts of a probe. */
function lastedUntilHeal(view: ScenarioView, { to, errorMs, healed }: HealedOutage): boolean {
  const inDoubt = (t: number): boolean => to - errorMs <= t && t <= healed
  return to >= healed && !evidenceOf(view).steps.some(({ t, outcome }) => outcome === 'pass' && inDoubt(t))
}

function overlap(one: TimeWindow, other: TimeWindow): boolean {
  return one.from < other.to && other.from < one.to
}

function neverRecovered(missed: Finding): Finding {
  const { expected = '', observed = '' } = missed.parts ?? {}
  const explained = `${observed}; the cluster did not recover by itself before Haywire healed the fault`
  return { ...missed, ...violation(expected, explained, ...missed.at) }
}

function healedTooEarly({ seenBy, from, fault, healed }: HealedOutage): Finding {
  return gap(
    'failover',
    `it is unknown whether the cluster recovers by itself: ${seenBy} had been failing for ` +
      `${sayMs(Math.max(0, healed - from))} when Haywire healed ${describeFault(fault)} ${atTime(healed)}. ` +
      'Keep the fault until clients are served, or state that the outage is expected ' +
      '(`service: may-stop` or `plannedOutage`)',
    from,
    healed,
  )
}
