// The times in which one probe of an endpoint got no good answer, each with its error bar.
import type { ScenarioView } from '../../check.ts'
import { repeats } from '../../workload/repeats.ts'
import { evidenceOf, memoized, type ProbeReading } from './evidence.ts'
import { pausedMs } from '../tolerances/pauses.ts'
import type { Surface } from './surfaces.ts'
import { mergeWindows, watchOf, type TimeWindow } from './watch.ts'

/** A time between two good answers (or an end of the watch) in which there was none. */
export interface Interruption {
  surface: Surface
  /** the last good answer before, and the first after */
  after: number
  before: number
  /** the first and last attempt that got none; absent when nobody asked */
  failed: { first: number; last: number } | undefined
  /** best estimate, and how far off it may be: the spaces between attempts on both sides, slips included */
  ms: number
  errorMs: number
  /** the longest time in which attempt after attempt failed: it lasted at least that long */
  provenMs: number
  /** it lasted at most that long */
  mostMs: number
  /** it had not ended when the watch did: nobody knows how long it would have been */
  open?: true
  /** each of its attempts was answered, and only later than clients like to wait */
  answered?: true
  /** its beginning, where the cluster could not serve before */
  countedFrom?: string
}

/**
 * An answer that takes longer counts as none until it came: a lost packet is sent again after a second, and clients do
 * not wait for that.
 */
export const promptMs = 900

/** Operations that are part of the audit: failed writes are repeated after everything has been read back. */
const auditOperations: string[] = [repeats.write, repeats.read]

/** When the watch is over, and clients have asked for the last time. */
const auditsBegin = memoized((view): number =>
  evidenceOf(view).ops.reduce(
    (last, { t, phase, f }) => (phase === 'invoke' && !auditOperations.includes(f) ? Math.max(last, t) : last),
    watchOf(view).to,
  ),
)

/**
 * In the end the harness fetches records and logs, and searches all nodes at once for what is left: that makes answers
 * late. Those that do not come at all still count.
 */
export function isSlowedByAudits(view: ScenarioView, { answered, failed }: Interruption): boolean {
  return answered === true && failed !== undefined && failed.first > auditsBegin(view)
}

export function withoutPauses(view: ScenarioView, interruption: Interruption): Interruption {
  const paused = pausedMs(view, { from: interruption.failed?.first ?? interruption.after, to: interruption.before })
  if (paused === 0) return interruption
  const less = (ms: number): number => Math.max(0, ms - paused)
  const { ms, provenMs, mostMs } = interruption
  return { ...interruption, ms: less(ms), provenMs: less(provenMs), mostMs: less(mostMs) }
}

export function interruptionsBy(view: ScenarioView, surface: Surface, tolerated: TimeWindow[]): Interruption[] {
  const watch = watchOf(view)
  const interruptions: Interruption[] = []
  const points = pointsOf(surface.readings, tolerated)
  let after = Math.min(watch.from, points[0]?.t ?? watch.to)
  let failed: { first: number; last: number; runFrom: number; provenMs: number; answered: boolean } | undefined
  const close = (before: number, open?: true): void => {
    const mostMs = before - after
    if (failed) {
      const { first, last, answered } = failed
      const provenMs = Math.max(failed.provenMs, last - failed.runFrom)
      interruptions.push({
        surface,
        after,
        before,
        failed: { first, last },
        ms: before - first,
        errorMs: Math.max(first - after, before - last),
        provenMs,
        mostMs,
        ...(open ? { open } : {}),
        ...(answered ? { answered } : {}),
      })
    } else if (mostMs > surface.gapMs)
      interruptions.push({ surface, after, before, failed: undefined, ms: 0, errorMs: mostMs, provenMs: 0, mostMs })
    failed = undefined
    after = before
  }
  for (const { t, ok, anew, late } of points) {
    if (anew) after = t
    else if (ok) close(t)
    else if (!failed) failed = { first: t, last: t, runFrom: t, provenMs: 0, answered: late === true }
    else {
      // Nobody asked for a while: the door may have answered in between, so the proof starts again.
      if (t - failed.last > surface.gapMs)
        failed = { ...failed, provenMs: Math.max(failed.provenMs, failed.last - failed.runFrom), runFrom: t }
      failed.last = t
      failed.answered &&= late === true
    }
  }
  const asked = points.at(-1)?.t ?? after
  if (failed || watch.to > asked) close(Math.max(watch.to, asked), true)
  return interruptions
}

interface Point {
  t: number
  ok: boolean
  /** the answer came, and late */
  late?: true
  /** what was before does not count */
  anew?: true
}

/**
 * Good answers count when they came if they came late (and then the attempt had failed before), else when they were
 * asked for. Attempts in an excused time do not count: it ends what was before it, and what comes after begins anew.
 */
function pointsOf(readings: ProbeReading<{ ok: boolean }>[], tolerated: TimeWindow[]): Point[] {
  let disordered = tolerated.length > 0
  const points: Point[] = mergeWindows(tolerated).flatMap(({ from, to }) => [
    { t: from, ok: true },
    { t: to, ok: true, anew: true as const },
  ])
  for (const { t, end, value } of readings) {
    if (tolerated.some(({ from, to }) => end >= from && t <= to)) continue
    const ok = value?.ok === true
    if (ok && end - t > promptMs) {
      points.push({ t, ok: false, late: true }, { t: end, ok })
      disordered = true
    } else points.push({ t, ok })
  }
  return disordered ? points.sort((a, b) => a.t - b.t) : points
}
