// A write without a clear answer may take effect at any later time, even between two read-backs.

/** How long an acknowledged record may take to reach an asynchronous replica that clients read from. */
export const lagMs = 5000

/** One successful read-back. */
export interface RecordList {
  invoked: number
  completed: number
  names: string[]
}

/**
 * Compares `list` with all `lists`. `late` are the `unanswered` records that it lacks, but that nobody had listed
 * when it was requested: they may have been stored afterwards. `absent` are the other records that it lacks.
 */
export function lackedBy(
  list: RecordList,
  lists: RecordList[],
  unanswered: Set<string>,
): { late: Set<string>; absent: Set<string> } {
  const namesIn = (some: RecordList[]): Set<string> => new Set(some.flatMap(({ names }) => names))
  const lacked = namesIn(lists).difference(new Set(list.names))
  const listedBefore = namesIn(lists.filter(({ completed }) => completed <= list.invoked))
  const late = lacked.intersection(unanswered).difference(listedBefore)
  return { late, absent: lacked.difference(late) }
}
