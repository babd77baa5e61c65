// Launches samples on a fixed schedule, regardless of earlier ones, and records how late each launch was.
import { now, type RunClock } from '../time/clock.ts'

/** One scheduled launch. */
export interface Tick {
  /** when the sample begins, in ms since the run's start */
  t: number
  /** how late that is */
  slipMs: number
}

/** How punctual the probes have been since these figures were last reset. */
export interface Punctuality {
  slipsMs: number[]
  /** samples that were skipped because this process could not run when they were due */
  missed: number
}

export interface ScheduleOptions {
  clock: RunClock
  signal: AbortSignal
  punctuality?: Punctuality
  /** when the first launch is due; default: now */
  from?: number
}

/**
 * Calls `launch` at each multiple of the period until `signal` aborts. `launch` must not block. A late timer does not
 * shift later ones.
 */
export function everyPeriod(
  periodMs: number,
  launch: (tick: Tick) => void,
  { clock, signal, punctuality, from }: ScheduleOptions,
): void {
  if (signal.aborted) return
  let due = from ?? now(clock)
  let timer: NodeJS.Timeout
  const sample = (): void => {
    const t = now(clock)
    const { next, slipMs, missed } = afterTick(due, t, periodMs)
    due = next
    if (punctuality) {
      punctuality.slipsMs.push(slipMs)
      punctuality.missed += missed
    }
    // Set the timer first, so that the cost of the launch does not delay the next tick.
    timer = setTimeout(sample, Math.max(0, due - now(clock)))
    launch({ t, slipMs })
  }
  timer = setTimeout(sample, Math.max(0, due - now(clock)))
  signal.addEventListener('abort', () => clearTimeout(timer), { once: true })
}

/** When the next tick is due, how late this one was, and how many were missed. A slightly early timer has no slip. */
export function afterTick(due: number, t: number, periodMs: number): { next: number; slipMs: number; missed: number } {
  const slipMs = Math.max(0, t - due)
  const missed = Math.floor(slipMs / periodMs)
  return { next: due + (missed + 1) * periodMs, slipMs, missed }
}

/**
 * Calls `then` after `ms`, unless the returned function cancels it. Pending I/O is handled first, so that an answer
 * that arrived while this process was stalled does not count as a timeout.
 */
export function giveUpAfter(ms: number, then: () => void): () => void {
  let afterReading: NodeJS.Immediate | undefined
  const timer = setTimeout(() => {
    afterReading = setImmediate(then)
  }, ms)
  return () => {
    clearTimeout(timer)
    clearImmediate(afterReading)
  }
}

/** The 99th percentile, or 0 for an empty list. */
export function percentile99(values: number[]): number {
  return values.toSorted((a, b) => a - b)[Math.ceil(values.length * 0.99) - 1] ?? 0
}
