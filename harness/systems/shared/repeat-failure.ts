// Repeats a failure, so that whatever each failover leaks adds up until it shows.
import type { Access } from '../../access.ts'
import type { Cluster } from '../../cluster.ts'
import { room, roomOf } from '../../probes/node-state.ts'
import type { Story } from '../../scenario/steps/story.ts'
import { hasRootShell, type Target } from '../../target/target.ts'

/**
 * Repeats a failover and its heal, for the check `no-failover-degradation`:
 *
 *     await repeatFailure(10, { cluster, story }, async () => {
 *       await using loss = await cluster.inject(powerOff(active))
 *       …
 *     })
 *
 * After each turn it measures disk space, memory, processes and temporary files on every node with a root shell. Ten
 * turns are usual. The check needs at least six, because the nodes alternate between roles.
 */
export async function repeatFailure<T extends Target>(
  times: number,
  { cluster, story }: { cluster: Cluster<T>; story: Story },
  turn: (index: number) => Promise<void>,
): Promise<void> {
  const measured = cluster.target.nodes.filter(hasRootShell)
  for (let index = 0; index < times; index += 1) {
    await turn(index)
    for (const { name } of measured)
      await story.measure('wear', name, async () => ({
        turn: index + 1,
        ...(await measureWear(cluster.access, name, story.signal)),
      }))
  }
}

/** What the node uses now. It needs a root shell. */
export async function measureWear(
  access: Access,
  node: string,
  signal: AbortSignal,
): Promise<ReturnType<typeof readWear>> {
  return readWear((await access.root(node).run(wear(access.target), { signal })).stdout)
}

const temporaryFolders = '/tmp /var/tmp /var/crash /var/lib/systemd/coredump /var/spool/abrt'

/** Kernel threads are not counted: they have no memory of their own. */
const wear = (target: Pick<Target, 'twin'>): string => `echo == room; ${room(target)}
echo == memory; grep -hs ^VmRSS: /proc/[0-9]*/status
echo == files; find ${temporaryFolders} -xdev -maxdepth 3 -type f 2>/dev/null | wc -l`

/** Shared memory counts once for each process. That is enough to see whether it grows. */
export function readWear(text: string): {
  usedMb: Record<string, number>
  memoryMb: number
  processes: number
  temporaryFiles?: number
} {
  const [, disks = '', memory = '', files] = text.split(/^== .*\n/m)
  const used = [...memory.matchAll(/^VmRSS:\s+(\d+) kB/gm)].map(([, kb]) => Number(kb))
  if (used.length === 0)
    throw new Error(`expected the memory usage of the node's processes; found ${JSON.stringify(text.slice(-200))}`)
  return {
    usedMb: roomOf(disks.split('\n')),
    memoryMb: Math.round(used.reduce((sum, kb) => sum + kb, 0) / 1024),
    processes: used.length,
    ...(files !== undefined && { temporaryFiles: Number(files) }),
  }
}
