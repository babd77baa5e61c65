// The read-backs that count: for each reader, the last one that began after the last acknowledged write.
import { lackedBy } from '../../workload/late-writes.ts'
import { finding, type Finding } from './findings.ts'
import type { Ledger } from './ledger.ts'
import { atTime } from './say.ts'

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
  const surfaces: FinalRead[] = []
  const missing: Finding[] = []
  for (const surface of all) {
    const own = reads.filter(({ node }) => node === surface)
    const read = own.findLast(({ invoked }) => invoked >= lastAcknowledged)
    const early = own.at(-1)
    const failed = unread.findLast(({ node }) => node === surface)
    if (read) surfaces.push({ surface, read })
    else if (failed)
      missing.push(
        finding(
          `the ${thing}s could not be read back through ${surface} ${atTime(failed.invoked)}: ` +
            `${failed.error ?? 'no answer'}`,
          failed.invoked,
        ),
      )
    else if (early)
      missing.push(
        finding(
          `the ${thing}s were read back through ${surface} ${atTime(early.invoked)}, ` +
            `before the last was acknowledged ${atTime(lastAcknowledged)}`,
          early.invoked,
        ),
      )
    else missing.push(finding(`the ${thing}s were never read back through ${surface}`))
  }
  return { surfaces, missing }
}

/**
 * For each reader, the records that it lacks but that may have been stored after it was asked. Its list cannot be
 * compared with the others in those, as `missing` says.
 */
export function lateWrites(
  { made, reads }: Ledger,
  thing: string,
  surfaces: FinalRead[],
): { isLate: (surface: string, name: string) => boolean; missing: Finding[] } {
  const unanswered = new Set(
    made.values().flatMap(({ name, acknowledged, refused }) => (acknowledged.length > 0 || refused ? [] : [name])),
  )
  const late = new Map(surfaces.map(({ surface, read }) => [surface, lackedBy(read, reads, unanswered).late]))
  return {
    isLate: (surface, name) => late.get(surface)?.has(name) === true,
    missing: surfaces.flatMap(({ surface, read }) => {
      const [first] = late.get(surface) ?? []
      if (first === undefined) return []
      return finding(
        `the ${thing} ${first} got no clear answer and may have been stored after the read-back through ${surface} ` +
          `${atTime(read.completed)}, so the copies cannot be compared`,
        read.completed,
      )
    }),
  }
}
