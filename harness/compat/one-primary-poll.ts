// Ends the wait for one primary once a split brain is certain. Only a failover may take ten minutes.
import { milliseconds, sayMs, type Duration } from '../time/duration.ts'
import type { PollResult } from '../time/eventually.ts'

/** Judges the polls of one wait. It gives up when every poll for `twoFor` has found several primaries. */
export function onePrimaryPoll(
  twoFor: Duration,
  now = (): number => performance.now(),
): <T>(primaries: T[], observed: string) => PollResult<T[]> {
  const limitMs = milliseconds(twoFor)
  let severalSince: number | undefined
  return (primaries, observed) => {
    severalSince = primaries.length > 1 ? (severalSince ?? now()) : undefined
    const result = { value: primaries, satisfied: primaries.length === 1, observed }
    if (severalSince === undefined || now() - severalSince < limitMs) return result
    return { ...result, final: true, observed: `${observed} for ${sayMs(limitMs)}, which is a split brain` }
  }
}
