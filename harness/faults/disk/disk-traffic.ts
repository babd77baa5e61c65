// A noisy neighbour keeps a node's disk busy, as a backup would, so that other disk I/O has to wait.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { message } from '../../message.ts'
import { requirePython } from '../../python.ts'
import { eventually } from '../../time/eventually.ts'
import { beginNeighbour, neighbour, ofNeighbour, plannedNeighbour } from '../neighbour.ts'
import { asRoot, proofOf } from '../on-node.ts'
import { rootRuns } from '../planned.ts'

/** An overloaded node takes seconds to start Python. */
const busyWithin = '20s'
/** The file is limited to this size, and to a tenth of the free space. */
const mostMiB = 64
const leastMiB = 8
const shareOfRoom = 0.1
const usualFolder = '/var/tmp'
const program = readFileSync(join(import.meta.dirname, 'disk-traffic.py'), 'utf8')

interface DiskTraffic {
  /** found on the node before */
  found?: { folder: string; fileMiB: number }
}

/** Keeps the node's disk busy, as a backup would, so that other writes have to wait. */
export function diskTraffic(node: NodeLike): Fault<DiskTraffic> {
  const name = nameOf(node)
  return {
    kind: 'disk-traffic',
    node: name,
    parameters: {},
    title: message('fault.neighbour-keeps-disk-busy', 'saturate the disk of {node} with I/O', { node: name }),
  }
}

export const diskTrafficKind: FaultKind<DiskTraffic> = {
  ...neighbour,
  name: 'disk-traffic',
  what: "Noisy neighbour: a process reads and writes as fast as the node's disk allows.",
  details:
    `Uses one file of at most ${mostMiB} MiB and a tenth of the free space, on the target's databaseDisk or else ` +
    'in /var/tmp. The file is unlinked, so it disappears with the process.',
  needs: ['root-shell', 'python'],
  step: { make: node => diskTraffic(node) },
  examples: [
    {
      name: 'disk-traffic',
      says: 'has a busy disk',
      code: node => `diskTraffic(${node})`,
      imports: 'diskTraffic',
      since: 1,
      order: 13,
      genericOnly: true,
    },
  ],

  async prepare(_parameters, node, context) {
    await asRoot(node, requirePython, context)
    const folder = context.access.target.databaseDisk?.path ?? usualFolder
    const said = (await asRoot(node, `stat --file-system --format '%T %a %S' ${folder}`, context)).trim()
    const [type = '', blocks, blockBytes] = said.split(' ')
    if (['tmpfs', 'ramfs'].includes(type)) throw new Error(`${folder} of ${node} is in memory, not on a disk`)
    const roomMiB = Math.floor((Number(blocks) * Number(blockBytes)) / 2 ** 20)
    const fileMiB = Math.min(mostMiB, Math.floor(roomMiB * shareOfRoom))
    if (!(fileMiB >= leastMiB))
      throw new Error(`${folder} of ${node} has ${roomMiB} MiB of free space, and ${leastMiB / shareOfRoom} are needed`)
    return { found: { folder, fileMiB } }
  },

  async inject({ found }, node, context) {
    if (!found) throw new Error('the disk is not known: call prepare first')
    await beginNeighbour(program, [found.folder, found.fileMiB], node, context)
  },

  prove({ found }, node, context) {
    const { folder, fileMiB } = found ?? { folder: 'no folder', fileMiB: 0 }
    return proofOf(
      eventually(
        `the load process reads and writes on the disk of ${node}`,
        async () => {
          const counted = await ofNeighbour('io', node, context)
          const mib = (name: string): number =>
            Math.floor(Number(new RegExp(`^${name}: (\\d+)$`, 'm').exec(counted)?.[1] ?? 0) / 2 ** 20)
          const [read, written] = [mib('read_bytes'), mib('write_bytes')]
          return {
            value: written,
            satisfied: read >= fileMiB && written >= fileMiB,
            observed:
              `the load process has read ${read} MiB from the disk under ${folder} of ${node}, ` +
              `and written ${written} MiB`,
          }
        },
        { within: busyWithin, every: '200ms', signal: context.signal },
      ),
    )
  },

  plan: (_parameters, node, { databaseDisk }) => ({
    ...plannedNeighbour(
      node,
      `keeps writing and reading up to ${mostMiB} MiB in ${databaseDisk?.path ?? usualFolder} (disk-traffic.py)`,
    ),
    proof: [rootRuns(node, 'cat /proc/PID/io')],
  }),
}
