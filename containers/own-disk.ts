// Gives a node a separate data disk that scenarios can fill or break. This is a twin's extra `database-disk`.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ContainerNeeds, InjectedFile } from '../harness/engine/engine.ts'
import type { Target } from '../harness/target.ts'
import type { Lab } from './twin.ts'

/** A node's boot script runs this file if it exists. */
export const ownDiskFile: InjectedFile = {
  path: '/usr/lib/haywire/own-disk',
  content: readFileSync(join(import.meta.dirname, 'own-disk.sh')),
  mode: 0o755,
}

/** Permission to mount, and to use the loop devices and /dev/loop-control (the kernel's devices.txt). */
export const ownDiskNeeds = {
  capabilities: ['SYS_ADMIN'],
  deviceRules: ['b 7:* rwm', 'c 10:237 rwm'],
  securityOptions: ['apparmor=unconfined', 'label=disable'],
} as const satisfies ContainerNeeds

/** Reports why the nodes lack the requested disk, in the format of `Twin.lacking`. */
export async function lackingOwnDisk(
  lab: Lab,
  nodes: readonly string[],
  { path }: NonNullable<Target['databaseDisk']>,
): Promise<Map<string, string>> {
  if (!lab.wants('database-disk')) return new Map()
  for (const node of nodes) {
    const script = `mountpoint -q ${path} || { cat /run/no-own-disk; exit 1; }`
    const { code, output } = await lab.execute(node, ['sh', '-c', script])
    if (code !== 0) return new Map([['database-disk', `${node}: ${output.trim()}`]])
  }
  return new Map()
}
