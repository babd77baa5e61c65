// Lists every file of a run with its size and SHA-256, for writing and for verifying an acceptance report.
import { createHash } from 'node:crypto'
import { createReadStream, lstatSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'

export interface Listed {
  /** relative to the run's folder, with slashes */
  path: string
  bytes: number
  sha256: string
}

/** Allure's files are excluded: `haywire report` regenerates them, with new names each time. */
const remade = /^(?:retakes\/[^/]+\/)*allure-(?:results|report)\//

/** `others`: entries that are neither a file nor a folder, such as links. Their targets are never read. */
export function filesIn(folder: string): { files: string[]; others: string[] } {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => !entry.isDirectory())
    .map(entry => ({ path: join(entry.parentPath, entry.name).slice(join(folder, '/').length), file: entry.isFile() }))
    .filter(({ path }) => !remade.test(path))
    .toSorted((a, b) => (a.path < b.path ? -1 : 1))
  return {
    files: entries.filter(({ file }) => file).map(({ path }) => path),
    others: entries.filter(({ file }) => !file).map(({ path }) => path),
  }
}

/** Hashes the whole file, or only its first `bytes`. */
export async function listedFile(folder: string, path: string, bytes?: number): Promise<Listed> {
  const file = join(folder, path)
  const length = bytes ?? lstatSync(file).size
  const hash = createHash('sha256')
  if (length > 0) await pipeline(createReadStream(file, { end: length - 1 }), hash)
  return { path, bytes: length, sha256: hash.digest('hex') }
}

export function sha256(content: string | Uint8Array): string {
  return createHash('sha256').update(content).digest('hex')
}
