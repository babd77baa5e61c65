// Unpacks an Excel or Word file in memory, within a size limit.
import { unzipSync, type UnzipFileInfo } from 'fflate'
import { decoded } from '../../../harness/text/saved-text.ts'
import { NotImportable } from '../table.ts'

export const mebibyte = 2 ** 20
const mostUnpackedMebibytes = 50
/** What compressing nothing may take, in bytes. */
const emptyPartSize = 16

/** By their paths. The readers keep no more of a part than the size that the archive states for it. */
export function xmlPartsOf(bytes: Uint8Array): Map<string, string> {
  let total = 0
  const filter = ({ name, size, originalSize }: UnzipFileInfo): boolean => {
    if (originalSize === 0 && size > emptyPartSize) throw new Error('the size of a part is missing')
    total += Math.max(size, originalSize)
    if (total > mostUnpackedMebibytes * mebibyte)
      throw new NotImportable(
        `unpacked, it is larger than the limit of ${mostUnpackedMebibytes} MiB. Copy the cases to a new file`,
      )
    return name.endsWith('.xml')
  }
  return new Map(Object.entries(unzipSync(bytes, { filter })).map(([name, part]) => [name, decoded(part)[0]]))
}
