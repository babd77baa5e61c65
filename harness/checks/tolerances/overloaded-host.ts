// Whether the harness's own host could keep time: what is late on a host that is late itself is nobody's fault.
import type { MissedLimit, ScenarioView, Verdict } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { HistoryEvent } from '../../history/history.ts'
import { message, nested } from '../../message.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord, memoized, readingsOf } from '../analysis/evidence.ts'
import { finding, type Finding } from '../analysis/findings.ts'
import { atTime, limitOf, fromTo, type AppliedLimit } from '../analysis/say.ts'
import { watchOf } from '../analysis/watch.ts'

/** Between two looks at the host, in ms. */
const periodMs = 1000

/** Where no bound says how late the host may be, in ms. */
const usualLateMs = 500

/**
 * Undefined where the host kept time. A single stall is in the error bars and gaps of the looks around it; one second of
 * twenty is not single.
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
 * Why nobody can blame the cluster for being late: the host was, or so crowded that a twin on it had to be. What came
 * in time on a crowded host was in time.
 */
export const busyHost = memoized((view): Finding | undefined => {
  const { from, to } = watchOf(view)
  const p95 = at95(waits(view.events).filter(({ t }) => t >= from && t <= to))
  return lateHost(view) ?? (p95 && p95.lateMs > crowdLimit(view).limit ? crowded(view, p95) : undefined)
})

/** The same of what was late at these moments alone, which the host was at each of them. */
export function lateWithHost(view: ScenarioView, moments: readonly number[]): Finding | undefined {
  const busy = busyHost(view)
  if (busy || moments.length === 0) return busy
  const crowds = crowdedSamples(view)
  const around = (moment: number): Lateness | undefined =>
    crowds.find(({ t }) => moment >= t - crowdLastsMs && moment <= t + aroundMs)
  if (!moments.every(moment => stoodStill(view, moment) || around(moment))) return undefined
  const crowd = moments.map(around).find(sample => sample !== undefined)
  return crowd
    ? crowded(view, crowd)
    : finding(
        message('reason.host-stalled', 'the test host stalled: probes ran more than {limit} late', {
          limit: nested(lateLimit(view).said),
        }),
        ...moments.slice(0, 1),
      )
}

/** A page, or a step of a failover, needs some dozens of turns at a CPU. */
const turns = 60

export const overloadedHost: Tolerance = {
  name: 'overloaded-host',
  allows:
    `a missed time limit counts as unknown if it was missed by no more than the test host's measured delay: ` +
    `the time that probes stalled, plus ${turns} times the wait for a CPU`,
  reason:
    'Probes and twins run late on an overloaded host. This never produces a pass, and never explains a wrong result.',
}

/** Why the host explains all of these missed limits; undefined if one was missed by more than the host's delay. */
export function explainedByHost(view: ScenarioView, missed: readonly MissedLimit[]): Finding | undefined {
  const reasons = missed.map(({ byMs, from, to }) => {
    const during = (samples: Lateness[]): Lateness[] =>
      samples.filter(({ t, lateMs }) => t >= from - aroundMs && t <= to + lateMs + aroundMs)
    const stalls = during(lateSamples(view))
    const [crowd] = during(crowdedSamples(view)).toSorted((a, b) => b.lateMs - a.lateMs)
    const stoodMs = stalls.reduce((sum, { lateMs }) => sum + lateMs, 0)
    if (byMs > stoodMs + turns * (crowd?.lateMs ?? 0)) return undefined
    if (crowd) return crowded(view, crowd)
    return (
      stalls[0] &&
      finding(`the test host stalled for ${sayMs(stoodMs)} in total; limit ${lateLimit(view).said}`, stalls[0].t)
    )
  })
  return reasons.includes(undefined) ? undefined : reasons[0]
}

/** By how much the host was late around these moments, or made who needed a processor wait for it, in ms. */
export function delayOfHost(view: ScenarioView, moments: readonly number[]): number {
  return Math.max(0, ...moments.map(moment => delayBetween(view, moment, moment)))
}

/** The same of a time. */
export function delayBetween(view: ScenarioView, from: number, to: number): number {
  const samples = [...sampledLate(view).seen, ...waits(view.events)]
  return Math.max(
    0,
    ...samples.filter(({ t }) => t >= from - aroundMs && t <= to + crowdLastsMs).map(({ lateMs }) => lateMs),
  )
}

/** A look at the crowd tells of the last ten seconds, and what it kept waiting may go on for as long. */
const crowdLastsMs = 20_000

const crowdedSamples = memoized((view): Lateness[] =>
  waits(view.events).filter(({ lateMs }) => lateMs > crowdLimit(view).limit),
)

function crowded(view: ScenarioView, { t, lateMs }: Lateness): Finding {
  return finding(
    `the test host was overloaded: a 50 ms task waited ${sayMs(lateMs)} for the CPU ${atTime(t)}; ` +
      `limit ${crowdLimit(view).said}`,
    t,
  )
}

/** Histories of before that bound were judged by the other one. */
function crowdLimit(view: ScenarioView): AppliedLimit {
  return limitOf(view, 'hostCrowdedMs') ?? lateLimit(view)
}

function lateLimit(view: ScenarioView): AppliedLimit {
  return limitOf(view, 'hostLateMs') ?? { limit: usualLateMs, said: sayMs(usualLateMs) }
}

/** What would be a failure on another host. */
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
 * How far from a late second what the same stall kept from being seen may lie, in ms: each processor stands still at
 * its own time, and probes look every 5 s at least.
 */
const aroundMs = 5000

/**
 * Why a scenario that was judged so may be measured again: no check failed, and whatever is unknown is so because the
 * host was late, all the time or at the very moments that the unknown rests on. Undefined otherwise.
 */
export function hostOverloadIn(view: ScenarioView, verdicts: readonly Verdict[]): string | undefined {
  const unknowns = verdicts.filter(({ verdict }) => verdict === 'unknown')
  if (unknowns.length === 0 || verdicts.some(({ verdict }) => verdict === 'fail')) return undefined
  const moments = unknowns.every(({ at }) => at.length > 0) ? unknowns.flatMap(({ at }) => at) : []
  return lateWithHost(view, moments)?.why
}

/** Whether the host was later than its bound around that moment. */
export function stoodStill(view: ScenarioView, moment: number): boolean {
  return lateSamples(view).some(({ t, lateMs }) => moment >= t - periodMs - lateMs - aroundMs && moment <= t + aroundMs)
}

const lateSamples = memoized((view): Lateness[] => {
  const { limit } = lateLimit(view)
  return sampledLate(view).seen.filter(({ lateMs }) => lateMs > limit)
})

/**
 * Why nobody can tell whether a cluster would have been healthy in that time on a host that keeps time; undefined where
 * the host did.
 */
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

/** What is missing to know that. */
export function hostUnseen(view: ScenarioView): Finding[] {
  if (!limitOf(view, 'hostLateMs')) return []
  const { odd, at95, from, to } = latenessOf(view)
  return [
    ...odd,
    ...(at95
      ? []
      : [finding(`there are no host samples ${fromTo(from, to)}, so the test host may have been overloaded`)]),
  ]
}

function latenessOf(view: ScenarioView): { odd: Finding[]; at95: Lateness | undefined; from: number; to: number } {
  const { seen, odd } = sampledLate(view)
  const { from, to } = watchOf(view)
  return { odd, at95: at95(seen.filter(({ t }) => t >= from && t <= to)), from, to }
}

interface Lateness {
  t: number
  lateMs: number
}

function sampledLate(view: ScenarioView): { seen: Lateness[]; odd: Finding[] } {
  const { readings, odd } = readingsOf(view, { probe: 'host' }, lateMsOf)
  return { seen: readings.flatMap(({ t, value }) => (value === undefined ? [] : [{ t, lateMs: value }])), odd }
}

function lateMsOf(value: unknown): number | undefined {
  return isRecord(value) && typeof value.lateMs === 'number' ? value.lateMs : undefined
}

/** How long servers on this host waited for its processors: a twin's alone are there. */
function waits(events: readonly HistoryEvent[]): Lateness[] {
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
