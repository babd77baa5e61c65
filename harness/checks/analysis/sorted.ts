// Binary search, so that a check can find a time in a long history without scanning it.

/** How many of the sorted numbers are below the limit, or with `orEqual` at most the limit. */
export function countBelow(sorted: number[], limit: number, orEqual = false): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    const value = sorted[middle] as number
    if (value < limit || (orEqual && value === limit)) low = middle + 1
    else high = middle
  }
  return low
}
