// Compares shares of failed operations, allowing for chance.
import type { Share } from '../../presentation.ts'

/** Fewer failures than this give no rate. */
export const fewestFailures = 3

/** If one backend of three is dead, this many successes in a row happen by chance once in 3,000 tries. */
export const normalAfter = 20

/** The same for one of this many shards. */
export function normalAfterAmong(shards: number): number {
  return shards > 3 ? Math.ceil((normalAfter * Math.log(2 / 3)) / Math.log(1 - 1 / shards)) : normalAfter
}

/** One dead backend of up to ten fails this share of the requests, which is far more than a network loses. */
export const deadBackendShare = 0.1

/** Whether more failed than the `expected` share explains, by three standard deviations. */
export function exceeds({ failed, attempts }: Share, expected: number): boolean {
  return failed > attempts * expected + 3 * Math.sqrt(attempts * expected * Math.max(0, 1 - expected))
}

/** `unclear` if the baseline has failures, but too few attempts to tell. */
export function againstBaseline(share: Share, { failed, attempts }: Share): 'normal' | 'unclear' | 'worse' {
  if (share.failed === 0) return 'normal'
  if (failed === 0) return 'worse'
  if (!exceeds(share, failed / attempts)) return failed < fewestFailures ? 'unclear' : 'normal'
  // The highest rate that the baseline's count is still compatible with.
  return share.failed / share.attempts > (Math.sqrt(failed) + 1.5) ** 2 / attempts ? 'worse' : 'unclear'
}
