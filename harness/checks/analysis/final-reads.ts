// The read-backs that count: for each reader, the last one that began after the last acknowledged write.
import { finding, type Finding } from './findings.ts'
import type { Ledger } from './ledger.ts'
import { atTime } from './say.ts'

/** `missing` says why a reader has no such read-back. It covers the `wanted` readers and all that read at all. */
export function finalReads(
  { reads, unread, lastAcknowledged }: Ledger,
  thing: string,
  wanted: string[],
): { surfaces: { surface: string; read: Ledger['reads'][number] }[]; missing: Finding[] } {
  const all = [...new Set([...wanted, ...reads.flatMap(({ node }) => node ?? [])])]
  const surfaces: { surface: string; read: Ledger['reads'][number] }[] = []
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
