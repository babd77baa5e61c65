// Gives a twin's node separate disks. Scenarios can fill or break them, and a power loss drops their unsynced writes.
import { diskProgram, diskPrograms, pythonCommand } from '../harness/engine/disks/programs.ts'
import type { InjectedFile } from '../harness/engine/archives.ts'
import { losePowerPath } from '../harness/engine/power.ts'
import type { Lab } from './twin.ts'

/** The files for a node whose boot script runs `own-disk` for each of these directories. */
export function dataDiskFiles(directories: readonly string[]): InjectedFile[] {
  const losePower = `#!/bin/sh
[ ! -e /run/no-own-disk ] || exit 0
# Stop all other processes first: on a machine that loses power, none of them would see an I/O error.
kill -STOP -1
exec ${pythonCommand(diskProgram, 'shut-down', ...directories).join(' ')}
`
  return [...diskPrograms, { path: losePowerPath, content: losePower, mode: 0o755 }]
}

/** Reports why the nodes lack the requested disk, in the format of `Twin.lacking`. */
export async function lackingOwnDisk(lab: Lab, nodes: readonly string[], path: string): Promise<Map<string, string>> {
  for (const node of nodes) {
    const script = `mountpoint -q ${path} || { cat /run/no-own-disk; exit 1; }`
    const { code, output } = await lab.execute(node, ['sh', '-c', script])
    if (code !== 0) return new Map([['database-disk', `${node}: ${output.trim()}`]])
  }
  return new Map()
}
