// Binary search, so that a check can find a time in a long history without scanning it.

/** How many of the sorted numbers are below the limit, or with `orEqual` at most the limit. */
export function countBelow(sorted: number[], limit: number, orEqual = false): number {
  return countWhile(sorted, value => value < limit || (orEqual && value === limit))
}

/** Those from `from` to `to` inclusive, of things that are sorted by time. */
export function during<T extends { t: number }>({ from, to }: { from: number; to: number }, sorted: readonly T[]): T[] {
  return sorted.slice(
    countWhile(sorted, ({ t }) => t < from),
    countWhile(sorted, ({ t }) => t <= to),
  )
}

/** The length of the first part of the list, for which `isEarly` is true. It must be false for all the rest. */
export function countWhile<T>(sorted: readonly T[], isEarly: (item: T) => boolean): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (isEarly(sorted[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
