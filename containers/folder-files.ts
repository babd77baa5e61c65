// Reads a folder on this host as files to copy into a container.
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join, relative } from 'node:path'
import type { InjectedFile } from '../harness/engine/engine.ts'

/** All files below `folder`, at the same paths below `to`. They are world-readable, and keep their executable bit. */
export function filesOf(folder: string, to: string): InjectedFile[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(entry => {
      const path = join(entry.parentPath, entry.name)
      return {
        path: `${to}/${relative(folder, path)}`,
        content: readFileSync(path),
        mode: statSync(path).mode & 0o100 ? 0o755 : 0o644,
      }
    })
}
