// A neighbour keeps the disk of a node busy, as a backup does: whatever has to be on the disk waits for it.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { nameOf, type NodeLike } from '../cluster.ts'
import type { Fault, FaultKind } from '../fault.ts'
import { message } from '../message.ts'
import { requirePython } from '../python.ts'
import { eventually } from '../time/eventually.ts'
import { beginNeighbour, neighbour, ofNeighbour } from './neighbour.ts'
import { asRoot, proofOf } from './on-node.ts'

/** An overloaded node takes seconds to start Python. */
const busyWithin = '20s'
/** Its file takes no more than that, nor than a tenth of the free room. */
const mostMiB = 64
const leastMiB = 8
const shareOfRoom = 0.1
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
    title: message('fault.neighbour-keeps-disk-busy', 'a neighbour keeps the disk of {node} busy', { node: name }),
  }
}

export const diskTrafficKind: FaultKind<DiskTraffic> = {
  ...neighbour,
  name: 'disk-traffic',
  what: 'A neighbour on the node reads and writes as much as its disk will bear.',
  details: `In one file of ${mostMiB} MiB at most, and of a tenth of the free room: on the database's own disk where the target names that, else in /var/tmp. The file has no name, and goes with the process that writes to it.`,
  needs: ['root-shell', 'python'],

  async prepare(_parameters, node, context) {
    await asRoot(node, requirePython, context)
    const folder = context.access.target.databaseDisk?.path ?? '/var/tmp'
    const said = (await asRoot(node, `stat --file-system --format '%T %a %S' ${folder}`, context)).trim()
    const [type = '', blocks, blockBytes] = said.split(' ')
    if (['tmpfs', 'ramfs'].includes(type)) throw new Error(`${folder} of ${node} is in its memory, and on no disk`)
    const roomMiB = Math.floor((Number(blocks) * Number(blockBytes)) / 2 ** 20)
    const fileMiB = Math.min(mostMiB, Math.floor(roomMiB * shareOfRoom))
    if (!(fileMiB >= leastMiB))
      throw new Error(`${folder} of ${node} has ${roomMiB} MiB of free room, and ${leastMiB / shareOfRoom} are needed`)
    return { found: { folder, fileMiB } }
  },

  async inject({ found }, node, context) {
    if (!found) throw new Error('the disk is not known: prepare comes first')
    await beginNeighbour(program, [found.folder, found.fileMiB], node, context)
  },

  prove({ found }, node, context) {
    const { folder, fileMiB } = found ?? { folder: 'no folder', fileMiB: 0 }
    return proofOf(
      eventually(
        `a neighbour of ours reads and writes on the disk of ${node}`,
        async () => {
          const counted = await ofNeighbour('io', node, context)
          const mib = (name: string): number =>
            Math.floor(Number(new RegExp(`^${name}: (\\d+)$`, 'm').exec(counted)?.[1] ?? 0) / 2 ** 20)
          const [read, written] = [mib('read_bytes'), mib('write_bytes')]
          return {
            value: written,
            satisfied: read >= fileMiB && written >= fileMiB,
            observed: `our neighbour has read ${read} MiB from the disk under ${folder} of ${node}, and written ${written} MiB`,
          }
        },
        { within: busyWithin, every: '200ms', signal: context.signal },
      ),
    )
  },
}
