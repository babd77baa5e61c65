// Which of the writes that failed are tried again once the cluster is healthy.

/** The check, and the two operations by their names in a history. */
export const repeats = { check: 'failed-writes-work-when-repeated', write: 'repeat', read: 'read-repeated' } as const

export interface FailedWrite {
  name: string
  content?: string | undefined
  /** It certainly had no effect. Otherwise its outcome is unknown. */
  refused: boolean
}

/** The first writes to fail were in flight when the fault hit, and are the likeliest to be left half done. */
const firstOnes = 3

/**
 * The first few and the last, of the refused writes and of the others. A write that one of the `lists` has is left
 * alone, since repeating it would be a duplicate. Without any list, only a refused write is known to be absent.
 */
export function worthRepeating<T extends FailedWrite>(failed: readonly T[], lists: readonly string[][]): T[] {
  const stored = new Set(lists.flat())
  const absent = failed.filter(({ name, refused }) => !stored.has(name) && (refused || lists.length > 0))
  return [...Map.groupBy(absent, ({ refused }) => refused).values()].flatMap(writes =>
    writes.filter((_, index) => index < firstOnes || index === writes.length - 1),
  )
}
