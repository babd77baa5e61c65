// Finds the periods in which clients tried to write and nothing was acknowledged.
import type { ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { evidenceOf } from './evidence.ts'
import { fromTo } from './format.ts'
import { sayMs } from '../../time/duration.ts'
import { attemptsOf, loadOf, pauseMs, type Operation } from './ledger.ts'
import { pausedMs } from '../tolerances/pauses.ts'
import { settlesMs } from '../tolerances/outages.ts'
import { mergeWindows, without, type TimeWindow } from './windows.ts'

/** The time between two acknowledgements, or between one and an end of the load. */
export interface Stall extends TimeWindow {
  /** without a presenter's pauses and `untriedMs` */
  ms: number
  /** how long no client tried to write, as on a busy test host */
  untriedMs?: number
  /** it begins when the cluster was able to serve again */
  afterClosed: boolean
  /** If the clients paused for long, the cluster may have served meanwhile. These are the times in which they tried. */
  parts?: Stall[]
}

export interface Stalls {
  /** the longest first */
  stalls: Stall[]
  /** when clients were trying */
  load: TimeWindow[]
  attempts?: Operation[]
  acknowledged: number[]
  /** the median time between two acknowledgements: this much of a stall is the clients' own pace */
  usualMs: number
}

/** `closed` is when no node may serve. Only that time is excluded: the rest of a stall, before and after it, counts. */
export function stallsOf(view: ScenarioView, writes: Writes, closed: TimeWindow[]): Stalls {
  const attempts = attemptsOf(view, writes)
  const acknowledged = attempts.flatMap(({ outcome, completed }) => (outcome === 'ok' ? completed : [])).sort(ascending)
  const tried = loadOf(attempts, evidenceOf(view).last)
  const load = mergeWindows([...tried, ...briefPauses(tried, attempts)])
  const gaps = load.flatMap(period => gapsBetween(period, acknowledged))
  const measured = stallsIn(view, gaps, { tried, closed })
  const paused = stallsIn(view, gapsWithPauses(load, acknowledged), { tried: load, closed })
    .filter(stall => stall.untriedMs && hasFailedWrite(stall, attempts))
    .map(stall => ({ ...stall, parts: measured.filter(({ from, to }) => stall.from <= from && to <= stall.to) }))
  const joined = new Set(paused.flatMap(({ parts }) => parts))
  return {
    stalls: [...paused, ...measured.filter(stall => !joined.has(stall))].sort((a, b) => mostMsOf(b) - mostMsOf(a)),
    load,
    attempts,
    acknowledged,
    usualMs: gaps.map(({ from, to }) => to - from).sort(ascending)[gaps.length >> 1] ?? 0,
  }
}

/** The times between two acknowledgements in which the load stopped and began again. */
function gapsWithPauses(load: TimeWindow[], acknowledged: number[]): TimeWindow[] {
  const resumed = load.slice(1).map(({ from }) => from)
  const gaps = gapsBetween({ from: acknowledged[0] ?? 0, to: acknowledged.at(-1) ?? 0 }, acknowledged)
  return gaps.filter(({ from, to }) => resumed.some(t => from < t && t <= to))
}

function hasFailedWrite({ from, to }: TimeWindow, attempts: Operation[]): boolean {
  return attempts.some(({ outcome, invoked }) => outcome !== 'ok' && from < invoked && invoked < to)
}

function stallsIn(
  view: ScenarioView,
  gaps: TimeWindow[],
  { tried, closed }: Record<'tried' | 'closed', TimeWindow[]>,
): Stall[] {
  return gaps
    .flatMap(gap => without(gap, closed))
    .map(stall => {
      const untriedMs = without(stall, tried).reduce((sum, { from, to }) => sum + to - from, 0)
      return {
        ...stall,
        ms: stall.to - stall.from - untriedMs - pausedMs(view, stall),
        untriedMs,
        afterClosed: closed.some(({ to }) => to === stall.from),
      }
    })
}

/** The clients' brief pauses next to a failed write. They must not split one stall into two shorter ones. */
function briefPauses(tried: TimeWindow[], attempts: Operation[]): TimeWindow[] {
  const failed = attempts.filter(({ outcome }) => outcome !== 'ok')
  return without({ from: -Infinity, to: Infinity }, tried).filter(
    ({ from, to }) => to - from <= settlesMs && failed.some(one => one.completed === from || one.invoked === to),
  )
}

/** Its length if the cluster would have acknowledged nothing while no client tried. */
export function mostMsOf({ ms, untriedMs = 0 }: Stall): number {
  return ms + untriedMs
}

/** Its length without the time by which its first write, and the write that ended it, were sent late. */
export function leastMsOf(found: Stalls, stall: Stall): number {
  if (stall.parts) return Math.max(0, ...stall.parts.map(part => leastMsOf(found, part)))
  const { attempts = [], usualMs } = found
  const latestStart = latestStartOf(found, stall.from)
  const lateStartMs = latestStart - stall.from - longestPauseMs(found)
  const ending = endingOf(found, stall)
  const sent = ending?.invoked ?? stall.from
  // A client that waits for its previous answer is delayed by the cluster.
  const due = attempts
    .filter(({ invoked }) => invoked < sent)
    .reduce(
      (t, one) => Math.max(t, one.invoked + usualMs, one.client === ending?.client ? one.completed : t),
      latestStart,
    )
  return Math.min(stall.ms, mostMsOf(stall) - lateStartMs - Math.max(sent - due, heldBackMsOf(found, stall)))
}

/**
 * How much earlier it may have ended, because the write that ended it was held back. If that write still had to wait,
 * the stall was not over when it was sent.
 */
export function heldBackMsOf(found: Stalls, stall: Stall): number {
  const ending = endingOf(found, stall)
  if (!ending?.heldBackMs) return 0
  const tookMs = (found.attempts ?? []).flatMap(one => (one.outcome === 'ok' ? one.completed - one.invoked : []))
  const usualMs = tookMs.sort(ascending)[tookMs.length >> 1] ?? 0
  const hasWaited = ending.completed - ending.invoked > pauseMs + 3 * usualMs
  return hasWaited ? 0 : Math.max(0, Math.min(ending.heldBackMs, ending.invoked - stall.from))
}

function endingOf({ attempts = [] }: Stalls, { to }: Stall): Operation | undefined {
  return attempts.find(({ outcome, completed }) => outcome === 'ok' && completed === to)
}

/** `from 2 s to 12 s (clients paused for 2 s)` */
export function sayPeriodOf({ from, to, untriedMs }: Stall): string {
  return fromTo(from, to) + (untriedMs ? ` (clients paused for ${sayMs(untriedMs)})` : '')
}

/** The longest gap between two acknowledgements that the clients' own pace explains, in ms. */
export function longestPauseMs({ usualMs }: Stalls): number {
  return 5 * usualMs
}

/**
 * The latest time at which writes may have stopped working, after an acknowledgement at `from`. A busy host can delay
 * the next write, and nothing is known until that is sent.
 */
export function latestStartOf(found: Stalls, from: number): number {
  const nextSent = (found.attempts ?? []).reduce(
    (first, { invoked, completed }) => (completed > from ? Math.min(first, invoked) : first),
    Infinity,
  )
  return Math.max(from + longestPauseMs(found), nextSent < Infinity ? nextSent : from)
}

/** A stall is an outage if it is longer than both `longestPauseMs` and one second. */
export function shortestOutageMs(found: Stalls): number {
  return Math.max(1000, longestPauseMs(found))
}

export function outagesAmong(found: Stalls): Stall[] {
  return found.stalls.filter(stall => mostMsOf(stall) > shortestOutageMs(found))
}

export function gapsBetween({ from, to }: TimeWindow, acknowledged: number[]): TimeWindow[] {
  const moments = [from, ...acknowledged.filter(t => t > from && t < to), to]
  return moments.slice(1).map((moment, index) => ({ from: moments[index] as number, to: moment }))
}

function ascending(a: number, b: number): number {
  return a - b
}
