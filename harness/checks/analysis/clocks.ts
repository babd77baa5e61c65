// How far a service's clock is from the right time.

export interface ClockOffset {
  /** how far it is ahead of the test host's clock */
  aheadMs: number
  /** half the duration of the request */
  errorMs: number
}

/** The clocks of two nodes may differ by this much. */
export const skewMs = 5000

/**
 * The distance from Haywire's clock or from the service's earlier offset, whichever is less: Haywire's may be wrong.
 */
export function offMs(before: ClockOffset[], { aheadMs, errorMs }: ClockOffset): number {
  const right = [{ aheadMs: 0, errorMs: 0 }, ...before]
  return Math.min(...right.map(other => Math.abs(aheadMs - other.aheadMs) - other.errorMs)) - errorMs
}
