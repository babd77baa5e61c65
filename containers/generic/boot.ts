// The files that every machine of a generic cluster in containers needs at boot.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { ownDiskFile } from '../../harness/engine/disks/programs.ts'
import type { InjectedFile } from '../../harness/engine/archives.ts'
import { dataDiskGiB } from '../../harness/target/target.ts'
import { dataDiskFiles } from '../own-disk.ts'
import type { Lab } from '../twin.ts'

/** The machine's first command. */
export const bootFile: InjectedFile = {
  path: '/usr/lib/haywire/boot',
  content: readFileSync(join(import.meta.dirname, 'boot.sh')),
  mode: 0o755,
}

/** The files with which a node mounts a disk at each of its data directories. */
export function diskFiles(directories: readonly string[]): InjectedFile[] {
  const mounts = directories.map(directory => `${ownDiskFile.path} ${directory} ${dataDiskGiB}G\n`)
  const mountDisks = { path: '/usr/lib/haywire/mount-disks', content: `#!/bin/sh\n${mounts.join('')}`, mode: 0o755 }
  return [...dataDiskFiles(directories), mountDisks]
}

/** The hosts entries with which the machines resolve each other's names. */
export function hostsFile(machines: readonly string[], { address }: Lab): InjectedFile {
  const lines = machines.map(machine => `${address(machine)} ${machine}\n`)
  return { path: '/usr/lib/haywire/hosts', content: lines.join(''), mode: 0o644 }
}
