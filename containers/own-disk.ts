// A disk of a node's own under its data, for scenarios that fill or break it: the extra `database-disk` of a twin.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ContainerNeeds, InjectedFile } from '../harness/engine/engine.ts'
import type { Target } from '../harness/target.ts'
import type { Lab } from './twin.ts'

/** A node's boot script runs it where it exists. */
export const ownDiskFile: InjectedFile = {
  path: '/usr/lib/haywire/own-disk',
  content: readFileSync(join(import.meta.dirname, 'own-disk.sh')),
  mode: 0o755,
}

/** A mount of its own, and loop devices: any of them, and what hands them out (devices.txt of the kernel). */
export const ownDiskNeeds = {
  capabilities: ['SYS_ADMIN'],
  deviceRules: ['b 7:* rwm', 'c 10:237 rwm'],
  securityOptions: ['apparmor=unconfined', 'label=disable'],
} as const satisfies ContainerNeeds

/** Whether the nodes that were to have it do, as `lacking` of a twin says it. */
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
