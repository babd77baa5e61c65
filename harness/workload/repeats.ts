// Selects the failed writes to retry once the cluster is healthy.

/** The check, and the two operations by their names in a history. */
export const repeats = { check: 'failed-writes-work-when-repeated', write: 'repeat', read: 'read-repeated' } as const

export interface FailedWrite {
  name: string
  content?: string | undefined
  /** It certainly had no effect. Otherwise its outcome is unknown. */
  refused: boolean
}

/** The first writes to fail were in flight when the fault hit, and are the most likely to be half done. */
const firstOnes = 3

/**
 * Picks the first few and the last write, from both the refused and the indeterminate ones. A write that is in one of
 * the `lists` is skipped, as a retry would duplicate it. Without a list, only refused writes are known to be absent.
 */
export function worthRepeating<T extends FailedWrite>(failed: readonly T[], lists: readonly string[][]): T[] {
  const stored = new Set(lists.flat())
  const absent = failed.filter(({ name, refused }) => !stored.has(name) && (refused || lists.length > 0))
  return [...Map.groupBy(absent, ({ refused }) => refused).values()].flatMap(writes =>
    writes.filter((_, index) => index < firstOnes || index === writes.length - 1),
  )
}
