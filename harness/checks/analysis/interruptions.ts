// Finds the periods in which one probe of an endpoint got no good answer, each with its measurement error.
import type { ScenarioView } from '../../check.ts'
import { repeats } from '../../workload/repeats.ts'
import { evidenceOf, memoized, type ProbeReading } from './evidence.ts'
import { pausedMs } from '../tolerances/pauses.ts'
import type { EndpointProbe } from './endpoint-probes.ts'
import { countBelow } from './sorted.ts'
import { mergeWindows, observationWindowOf, type TimeWindow } from './windows.ts'

/** A period without a good answer, between two good answers or the ends of the observation window. */
export interface ProbeInterruption {
  surface: EndpointProbe
  /** the last good answer before, and the first after */
  after: number
  before: number
  /** the first and last failed attempt; undefined if there are no samples */
  failed: { first: number; last: number } | undefined
  /** the best estimate, and its error: the uncertainty of its start or of its end, whichever is larger */
  ms: number
  errorMs: number
  /** lower limit: the longest run of consecutive failed attempts */
  provenMs: number
  /** upper limit; if every attempt was answered, the time between two answers */
  mostMs: number
  /** it had not ended when the observation window ended, so its length is unknown */
  open?: true
  /** every attempt was answered, but later than `promptMs` */
  answered?: true
  /** the event that it is counted from, if the cluster could not serve before that */
  countedFrom?: string
}

/**
 * A slower answer counts as a failure until it arrives. TCP resends a lost packet after 1 s, and clients notice that.
 */
export const promptMs = 900

/** Operations that belong to the final audit: failed writes are retried after everything has been read back. */
const auditOperations: string[] = [repeats.write, repeats.read]

/** When the observation window has ended and clients have sent their last request. */
const auditsBegin = memoized((view): number =>
  evidenceOf(view).ops.reduce(
    (last, { t, phase, f }) => (phase === 'invoke' && !auditOperations.includes(f) ? Math.max(last, t) : last),
    observationWindowOf(view).to,
  ),
)

/**
 * At the end Haywire fetches records and logs and searches all nodes for leaked state, which slows answers. Missing
 * answers still count.
 */
export function isSlowedByAudits(view: ScenarioView, { answered, failed }: ProbeInterruption): boolean {
  return answered === true && failed !== undefined && failed.first > auditsBegin(view)
}

export function withoutPauses(view: ScenarioView, interruption: ProbeInterruption): ProbeInterruption {
  const excusedMs = pausedMs(view, { from: interruption.failed?.first ?? interruption.after, to: interruption.before })
  if (excusedMs === 0) return interruption
  const less = (ms: number): number => Math.max(0, ms - excusedMs)
  const { ms, provenMs, mostMs } = interruption
  return { ...interruption, ms: less(ms), provenMs: less(provenMs), mostMs: less(mostMs) }
}

export function probeInterruptionsOf(
  view: ScenarioView,
  probe: EndpointProbe,
  tolerated: TimeWindow[],
): ProbeInterruption[] {
  const observation = observationWindowOf(view)
  const interruptions: ProbeInterruption[] = []
  const points = pointsOf(probe.readings, tolerated)
  let after = Math.min(observation.from, points[0]?.t ?? observation.to)
  let failed: FailedAttempts | undefined
  const arrivals = points.flatMap(({ t, ok, end = t }) => (ok ? end : [])).sort((a, b) => a - b)
  const close = (before: number, { open, heldBackMs = 0 }: { open?: true; heldBackMs?: number }): void => {
    const mostMs = before - after
    if (failed) {
      const { first, last, answered, someSlow } = failed
      const provenMs = Math.max(failed.provenMs, last - failed.runFrom)
      const next = countBelow(arrivals, before)
      // It ended at some time while the successful attempt was held back.
      const earlierMs = Math.min(heldBackMs, before - last) / 2
      const widest = {
        // An endpoint that fails requests may begin to do so while it is still working on an earlier answer.
        from: answered ? Math.min(first, arrivals[next - 1] ?? after) : after,
        // A request that follows a slow one may have waited too, although its answer was on time.
        to: someSlow ? (arrivals[next] ?? before) : before,
      }
      interruptions.push({
        surface: probe,
        after,
        before,
        failed: { first, last },
        ms: before - first - earlierMs,
        errorMs: Math.max(first - widest.from, widest.to - last - earlierMs),
        provenMs,
        mostMs: widest.to - widest.from,
        ...(open ? { open } : {}),
        ...(answered ? { answered } : {}),
      })
    } else if (mostMs > probe.gapMs)
      interruptions.push({
        surface: probe,
        after,
        before,
        failed: undefined,
        ms: 0,
        errorMs: mostMs,
        provenMs: 0,
        mostMs,
      })
    failed = undefined
    after = before
  }
  for (const { t, ok, resets, late = false, end = t, heldBackMs = 0 } of points) {
    const isSlow = end - t > promptMs
    if (resets) after = t
    else if (ok) close(t, { heldBackMs })
    else if (!failed) failed = { first: t, last: t, runFrom: t, provenMs: 0, answered: late, someSlow: isSlow }
    else {
      // The endpoint may have answered during a gap in the samples, so the proven run starts again. If attempts
      // were spaced out on purpose, one was made whenever a fault changed.
      if (t - failed.last - heldBackMs > probe.gapMs)
        failed = { ...failed, provenMs: Math.max(failed.provenMs, failed.last - failed.runFrom), runFrom: t }
      failed.last = t
      failed.answered &&= late
      failed.someSlow ||= isSlow
    }
  }
  const lastAttempt = points.at(-1)?.t ?? after
  if (failed || observation.to > lastAttempt) close(Math.max(observation.to, lastAttempt), { open: true })
  return interruptions
}

interface FailedAttempts {
  first: number
  last: number
  /** the first attempt since the last gap in the samples */
  runFrom: number
  /** the longest run before that gap */
  provenMs: number
  /** every attempt was answered, but late */
  answered: boolean
  /** at least one attempt took longer than `promptMs`, whether or not it was answered */
  someSlow: boolean
}

interface Point {
  t: number
  ok: boolean
  /** when the attempt ended, if it counts at the time of its request */
  end?: number
  /** it was answered, but late */
  late?: true
  /** earlier points do not count */
  resets?: true
  heldBackMs?: number | undefined
}

/**
 * A prompt answer counts at the time of its request. A late one counts as a failure then, and as a success when it
 * arrives. Attempts in an exclusion window are ignored: the window ends an interruption, and counting restarts after
 * it.
 */
function pointsOf(readings: ProbeReading<{ ok: boolean }>[], tolerated: TimeWindow[]): Point[] {
  let disordered = tolerated.length > 0
  const points: Point[] = mergeWindows(tolerated).flatMap(({ from, to }) => [
    { t: from, ok: true },
    { t: to, ok: true, resets: true as const },
  ])
  for (const { t, end, value, heldBackMs } of readings) {
    if (tolerated.some(({ from, to }) => end >= from && t <= to)) continue
    const ok = value?.ok === true
    if (ok && end - t > promptMs) {
      points.push({ t, ok: false, end, late: true, heldBackMs }, { t: end, ok })
      disordered = true
    } else points.push({ t, ok, end, heldBackMs })
  }
  return disordered ? points.sort((a, b) => a.t - b.t) : points
}
