// Every file of a run with its size and SHA-256, as the book lists it and as it is found again.
import { createHash } from 'node:crypto'
import { createReadStream, lstatSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { pipeline } from 'node:stream/promises'

export interface Listed {
  /** below the run's folder, with slashes */
  path: string
  bytes: number
  sha256: string
}

/** Reports that are made from the evidence, with new names in them each time: `haywire report` makes them again. */
const remade = /^(?:retakes\/[^/]+\/)*allure-(?:results|report)\//

/** `others`: what is neither a file nor a folder, such as a link. Its target is never read. */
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

/** As long as it is, or its first so many bytes. */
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
