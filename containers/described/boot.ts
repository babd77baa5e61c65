// The files that every machine of a generic cluster in containers needs at boot.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { InjectedFile } from '../../harness/engine/engine.ts'
import type { Lab } from '../twin.ts'

/** The machine's first command. */
export const bootFile: InjectedFile = {
  path: '/usr/lib/haywire/boot',
  content: readFileSync(join(import.meta.dirname, 'boot.sh')),
  mode: 0o755,
}

/** The hosts entries with which the machines resolve each other's names. */
export function hostsFile(machines: readonly string[], { address }: Lab): InjectedFile {
  const lines = machines.map(machine => `${address(machine)} ${machine}\n`)
  return { path: '/usr/lib/haywire/hosts', content: lines.join(''), mode: 0o644 }
}
