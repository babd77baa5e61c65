// The read-backs that count: for each reader, the last one that began after the last acknowledged write.
import { lackedBy } from '../../workload/late-writes.ts'
import { finding, type Finding } from './findings.ts'
import type { Ledger } from './ledger.ts'
import { atTime } from './format.ts'

export interface FinalRead {
  surface: string
  read: Ledger['reads'][number]
}

/** `missing` says why a reader has no such read-back. It covers the `wanted` readers and all that read at all. */
export function finalReads(
  { reads, unread, lastAcknowledged }: Ledger,
  thing: string,
  wanted: string[],
): { surfaces: FinalRead[]; missing: Finding[] } {
  const all = [...new Set([...wanted, ...reads.flatMap(({ node }) => node ?? [])])]
  const readBacks: FinalRead[] = []
  const missing: Finding[] = []
  for (const reader of all) {
    const own = reads.filter(({ node }) => node === reader)
    const read = own.findLast(({ invoked }) => invoked >= lastAcknowledged)
    const early = own.at(-1)
    const failed = unread.findLast(({ node }) => node === reader)
    if (read) readBacks.push({ surface: reader, read })
    else if (failed)
      missing.push(
        finding(
          `the ${thing}s could not be read back through ${reader} ${atTime(failed.invoked)}: ` +
            `${failed.error ?? 'no answer'}`,
          failed.invoked,
        ),
      )
    else if (early)
      missing.push(
        finding(
          `the ${thing}s were read back through ${reader} ${atTime(early.invoked)}, ` +
            `before the last was acknowledged ${atTime(lastAcknowledged)}`,
          early.invoked,
        ),
      )
    else missing.push(finding(`the ${thing}s were never read back through ${reader}`))
  }
  return { surfaces: readBacks, missing }
}

/**
 * For each reader, the records that it lacks but that may have been stored after it was asked. Its list cannot be
 * compared with the others in those, as `missing` says.
 */
export function lateWrites(
  { made, reads }: Ledger,
  thing: string,
  readBacks: FinalRead[],
): { isLate: (reader: string, name: string) => boolean; missing: Finding[] } {
  const unanswered = new Set(
    made.values().flatMap(({ name, acknowledged, refused }) => (acknowledged.length > 0 || refused ? [] : [name])),
  )
  const late = new Map(readBacks.map(({ surface: reader, read }) => [reader, lackedBy(read, reads, unanswered).late]))
  return {
    isLate: (reader, name) => late.get(reader)?.has(name) === true,
    missing: readBacks.flatMap(({ surface: reader, read }) => {
      const [first] = late.get(reader) ?? []
      if (first === undefined) return []
      return finding(
        `the ${thing} ${first} got no clear answer and may have been stored after the read-back through ${reader} ` +
          `${atTime(read.completed)}, so the copies cannot be compared`,
        read.completed,
      )
    }),
  }
}
