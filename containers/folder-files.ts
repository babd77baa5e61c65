// Reads a folder on this host as files to copy into a container.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { InjectedFile } from '../harness/engine/archives.ts'

/**
 * All files below `folder`, at the same paths below `to`. They are world-readable, and keep their executable bit.
 * `rewrite` edits any file, even a binary one: Latin-1 leaves all other bytes unchanged.
 */
export function filesOf(folder: string, to: string, rewrite = (text: string): string => text): InjectedFile[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => {
      const path = join(entry.parentPath, entry.name)
      return {
        path: `${to}/${relative(folder, path)}`,
        content: Buffer.from(rewrite(readFileSync(path, 'latin1')), 'latin1'),
        mode: statSync(path).mode & 0o100 ? 0o755 : 0o644,
      }
    })
}
