// One monotonic clock for every process of a run: milliseconds since the run's start.

/**
 * A run's clock. `startNs` is CLOCK_MONOTONIC at the start of the run, which all processes and containers on this host
 * share. `startUtc` is only for display.
 */
export interface RunClock {
  startNs: bigint
  startUtc: string
}

export function startClock(): RunClock {
  return { startNs: process.hrtime.bigint(), startUtc: new Date().toISOString() }
}

/** Now, in fractional milliseconds since the run's start. */
export function now(clock: RunClock): number {
  return sinceStart(clock, process.hrtime.bigint())
}

/** Converts a CLOCK_MONOTONIC value in nanoseconds to milliseconds since the run's start. */
export function sinceStart(clock: RunClock, monotonicNs: bigint): number {
  return Number(monotonicNs - clock.startNs) / 1e6
}
