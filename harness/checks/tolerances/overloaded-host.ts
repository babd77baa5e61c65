// Detects an overloaded test host, whose delays must not be blamed on the cluster.
import type { MissedLimit, ScenarioView, Verdict } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { HistoryEvent } from '../../history/history.ts'
import { message, nested } from '../../message.ts'
import { evidenceOf, isRecord, memoized, readingsOf } from '../analysis/evidence.ts'
import { finding, type Finding } from '../analysis/findings.ts'
import { atTime, limitOf, fromTo, type AppliedLimit } from '../analysis/format.ts'
import { hostPeriodMs, stallsOf } from '../analysis/stalls.ts'
import { observationWindowOf, type TimeWindow } from '../analysis/windows.ts'

/** The default if the history has no `hostLateMs`. */
const usualLateMs = 500

/**
 * Set if probes ran late in at least 5 % of the seconds. A single stall does not count: it shows in the errors and gaps
 * of the samples around it.
 */
export const lateHost = memoized((view): Finding | undefined => {
  const limit = lateLimit(view)
  const p95 = latenessOf(view).at95
  if (!p95 || p95.lateMs <= limit.limit) return undefined
  return finding(
    message(
      'reason.host-too-busy',
      'the test host was overloaded: probes ran at least {late} late in 5 % of the seconds; limit {limit}',
      { late: sayMs(p95.lateMs), limit: nested(limit.said) },
    ),
    p95.t,
  )
})

/**
 * Set if the host's probes ran late or its CPUs were overloaded, so that lateness cannot be blamed on the cluster.
 * Anything that was on time still counts.
 */
export const busyHost = memoized((view): Finding | undefined => {
  const { from, to } = observationWindowOf(view)
  const p95 = at95(waits(view.events).filter(({ t }) => t >= from && t <= to))
  return lateHost(view) ?? (p95 && p95.lateMs > cpuWaitLimit(view).limit ? cpuOverload(view, p95) : undefined)
})

/** Set if the host was late or overloaded at each of these moments. Without any, it is the same as `busyHost`. */
export function lateWithHost(view: ScenarioView, moments: readonly number[]): Finding | undefined {
  if (moments.length === 0) return busyHost(view)
  const longWaits = cpuWaitSamples(view)
  const around = (moment: number): Lateness | undefined =>
    longWaits.find(({ t }) => moment >= t - cpuWaitLastsMs && moment <= t + aroundMs)
  if (!moments.every(moment => stoodStill(view, moment) || around(moment))) return undefined
  if (lateHost(view)) return lateHost(view)
  const longWait = moments.map(around).find(sample => sample !== undefined)
  return longWait
    ? cpuOverload(view, longWait)
    : finding(
        message('reason.host-stalled', 'the test host stalled: probes ran more than {limit} late', {
          limit: nested(lateLimit(view).said),
        }),
        ...moments.slice(0, 1),
      )
}

/** Why the host explains all of these missed limits; undefined if one was missed by more than the measured stall. */
export function explainedByHost(
  view: ScenarioView,
  missed: readonly MissedLimit[],
  { withClient = true }: { withClient?: boolean } = {},
): Finding | undefined {
  const overloads = overloadsOf(view).filter(({ onlyClient }) => withClient || !onlyClient)
  const reasons = missed.map(({ byMs, from, to, ofReader }) => {
    const busy = ofReader && lateWithHost(view, [to])
    if (busy) return busy
    const stalls = overloads.filter(stall => stall.to >= from && stall.from <= to)
    const stoodMs = stalls.reduce((sum, { ms }) => sum + ms, 0)
    if (!stalls[0] || byMs > stoodMs) return undefined
    const who = stalls.every(({ ofProbes }) => ofProbes) ? 'the probes' : 'a node or client'
    return finding(`the test host was overloaded: ${who} had no CPU for ${sayMs(stoodMs)} in total`, stalls[0].to)
  })
  return reasons.includes(undefined) ? undefined : reasons[0]
}

/** For how much of this time the probes, or a container on the test host, can have had no CPU. */
export function stalledMsIn(view: ScenarioView, { from, to }: TimeWindow): number {
  const overlapMs = (stall: TimeWindow): number => Math.max(0, Math.min(to, stall.to) - Math.max(from, stall.from))
  return overloadsOf(view).reduce((sum, stall) => sum + Math.min(stall.ms, overlapMs(stall)), 0)
}

/** The stalls beyond the limits. A node waits a little on any host, and its usual times include that. */
const overloadsOf = memoized(view =>
  stallsOf(view).flatMap(({ from, to, probesMs, nodeMs, clientMs, waitMs }) => {
    const late = probesMs > lateLimit(view).limit ? probesMs : 0
    const starved = (ms: number): number => (waitMs > cpuWaitLimit(view).limit || ms > hostPeriodMs / 2 ? ms : 0)
    const ms = Math.max(late, starved(nodeMs), starved(clientMs))
    return ms > 0 ? [{ from, to, ms, ofProbes: late === ms, onlyClient: late + starved(nodeMs) === 0 }] : []
  }),
)

/** A sample of the CPU wait covers the last 10 s, and what it delayed may go on for as long again. */
export const cpuWaitLastsMs = 20_000

const cpuWaitSamples = memoized((view): Lateness[] =>
  waits(view.events).filter(({ lateMs }) => lateMs > cpuWaitLimit(view).limit),
)

function cpuOverload(view: ScenarioView, { t, lateMs }: Lateness): Finding {
  return finding(
    `the test host was overloaded: a 50 ms task waited ${sayMs(lateMs)} for the CPU ${atTime(t)}; ` +
      `limit ${cpuWaitLimit(view).said}`,
    t,
  )
}

/** Old histories have no `hostCrowdedMs`; use `hostLateMs`. */
function cpuWaitLimit(view: ScenarioView): AppliedLimit {
  return limitOf(view, 'hostCrowdedMs') ?? lateLimit(view)
}

function lateLimit(view: ScenarioView): AppliedLimit {
  return limitOf(view, 'hostLateMs') ?? { limit: usualLateMs, said: sayMs(usualLateMs) }
}

/** Turns a violation into missing evidence that names the overloaded host. */
export function explainedBy(busy: Finding, { why, at, short }: Finding): Finding {
  const because = `${busy.why}; so this is inconclusive: `
  return {
    why: because + why,
    ...(short === undefined ? {} : { short: because + short }),
    told: why,
    at: [...busy.at, ...at],
  }
}

/**
 * How far the effects of a stall may lie from the sample that shows it. Each CPU stalls at its own time, and the
 * slowest probes run every 5 s.
 */
export const aroundMs = 5000

/** Why a scenario may be rerun: no check failed, and the host was overloaded at the times of every unknown verdict. */
export function hostOverloadIn(view: ScenarioView, verdicts: readonly Verdict[]): string | undefined {
  const unknowns = verdicts.filter(({ verdict }) => verdict === 'unknown')
  if (unknowns.length === 0 || verdicts.some(({ verdict }) => verdict === 'fail')) return undefined
  // A slow host does not change what a node prints.
  if (evidenceOf(view).steps.some(({ unclear }) => unclear)) return undefined
  const earlyEnd = view.end?.error === undefined ? [] : [view.end.t]
  const reasons = unknowns.map(({ at, undecided }) => {
    // An unknown that names no time, such as a missing limit, would come again on an idle host.
    const moments = undecided === 'ended early' || at.length === 0 ? earlyEnd : at
    const overload = moments.length > 0 ? (lateWithHost(view, moments) ?? starvedAt(view, moments))?.why : undefined
    return overload ?? (undecided === 'late host' ? 'the test host was overloaded' : undefined)
  })
  return reasons.includes(undefined) ? undefined : reasons[0]
}

/** A brief overload can starve a node although the probes, which have priority, run on time. */
function starvedAt(view: ScenarioView, moments: readonly number[]): Finding | undefined {
  const around = moments.map(moment => ({ byMs: 0, from: moment - aroundMs, to: moment + aroundMs }))
  return explainedByHost(view, around)
}

/** Whether the host's probes were later than their limit around that moment. */
export function stoodStill(view: ScenarioView, moment: number): boolean {
  return lateSamples(view).some(
    ({ t, lateMs }) => moment >= t - hostPeriodMs - lateMs - aroundMs && moment <= t + aroundMs,
  )
}

const lateSamples = memoized((view): Lateness[] => {
  const { limit } = lateLimit(view)
  return sampledLate(view).seen.filter(({ lateMs }) => lateMs > limit)
})

/** Why the host was too slow since `from` to tell whether a cluster is healthy; undefined if it was not. */
export function hostTooLate(
  events: readonly HistoryEvent[],
  { from, limitMs }: { from: number; limitMs: number | undefined },
): string | undefined {
  const seen = events.flatMap(event =>
    event.type === 'sample' && event.probe === 'host' ? [{ t: event.t, lateMs: lateMsOf(event.value) ?? 0 }] : [],
  )
  const late = Math.max(...[seen, waits(events)].map(all => at95(all.filter(({ t }) => t >= from))?.lateMs ?? 0))
  return limitMs !== undefined && late > limitMs
    ? `the test host ran at least ${sayMs(late)} late in 5 % of the seconds; limit ${sayMs(limitMs)}`
    : undefined
}

/** The evidence that is missing to tell whether the host was overloaded. */
export function missingHostSamples(view: ScenarioView): Finding[] {
  if (!limitOf(view, 'hostLateMs')) return []
  const { odd: invalid, at95, from, to } = latenessOf(view)
  return [
    ...invalid,
    ...(at95
      ? []
      : [finding(`there are no host samples ${fromTo(from, to)}, so the test host may have been overloaded`)]),
  ]
}

function latenessOf(view: ScenarioView): { odd: Finding[]; at95: Lateness | undefined; from: number; to: number } {
  const { seen, odd } = sampledLate(view)
  const { from, to } = observationWindowOf(view)
  return { odd, at95: at95(seen.filter(({ t }) => t >= from && t <= to)), from, to }
}

interface Lateness {
  t: number
  lateMs: number
}

export function sampledLate(view: ScenarioView): { seen: Lateness[]; odd: Finding[] } {
  const { readings, odd } = readingsOf(view, { probe: 'host' }, lateMsOf)
  return { seen: readings.flatMap(({ t, value }) => (value === undefined ? [] : [{ t, lateMs: value }])), odd }
}

function lateMsOf(value: unknown): number | undefined {
  return isRecord(value) && typeof value.lateMs === 'number' ? value.lateMs : undefined
}

/** How long processes on this host waited for a CPU. That affects only a twin, whose nodes run here. */
export function waits(events: readonly HistoryEvent[]): Lateness[] {
  return events.flatMap(event =>
    event.type === 'sample' && event.probe === 'host' && isRecord(event.value) && typeof event.value.waitMs === 'number'
      ? [{ t: event.t, lateMs: event.value.waitMs }]
      : [],
  )
}

function at95(seen: Lateness[]): Lateness | undefined {
  const sorted = seen.toSorted((a, b) => a.lateMs - b.lateMs)
  return sorted[Math.ceil(sorted.length * 0.95) - 1]
}
