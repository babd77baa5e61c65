// Fills the disk of a node's database to the last block with one file, as a runaway log would.
import { nameOf, type NodeLike } from '../../cluster.ts'
import { message } from '../../message.ts'
import { databaseDiskOf } from '../../target/target.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, whetherArmed } from '../armed-undo.ts'
import {
  databaseDisk,
  isMounted,
  known,
  mountColumn,
  onlyIfMounted,
  tryWrite,
  plannedWrite,
  assumedDisk,
  type DatabaseDisk,
} from './database-disk.ts'
import { asRoot, proofOf } from '../on-node.ts'
import { anyLease, rootRuns, armedRuns } from '../planned.ts'

/** Space that other processes free meanwhile is taken in the next round. */
const fullWithin = '15s'
/** A file system frees blocks only after it has written its journal. */
const freeWithin = '15s'

interface DiskFull {
  /** found on the node before */
  found?: DatabaseDisk & { /** of the file system, if the node can tell it */ uuid?: string }
}

/** Fills the disk that holds the node's database. Healing deletes the file that fills it. */
export function diskFull(node: NodeLike): Fault<DiskFull> {
  return {
    kind: 'disk-full',
    node: nameOf(node),
    parameters: {},
    title: message('fault.disk-under-database-full', 'fill the database disk of {node}', {
      node: nameOf(node),
    }),
  }
}

export const diskFullKind: FaultKind<DiskFull> = {
  name: 'disk-full',
  what: 'Fills the disk that holds the database.',
  details:
    'One file takes every free block, including those reserved for root. Existing data can still be overwritten, ' +
    'and space that the product frees stays free. Haywire never fills the root file system, DRBD, or a disk ' +
    'larger than the target allows.',
  effect: () => 'hurt',
  mechanism: 'disk-full',
  needs: ['root-shell', 'database-disk'],
  step: { make: node => diskFull(node) },
  hazards: () => [whyNotFill],

  async prepare(_parameters, node, context) {
    const found = await databaseDisk(node, context)
    const why = await whyNotFill(node, context)
    if (why !== undefined) throw new Error(why)
    const largest = databaseDiskOf(context.access.target)?.largestGiB ?? 0
    if (found.sizeGiB > largest)
      throw new Error(
        `the file system at ${found.mountPoint} of ${node} has ${found.sizeGiB.toFixed(1)} GiB, ` +
          `above the limit of ${largest} GiB; raise databaseDisk.maxSize in the target file`,
      )
    const end = await tryWrite(found, node, context)
    if (end !== 'written')
      throw new Error(`${found.mountPoint} of ${node} already rejects writes before the fault (${end})`)
    const uuid = await uuidAt(found, node, context)
    return { found: { ...found, ...(uuid ? { uuid } : {}) } }
  },

  async inject({ found }, node, context) {
    const file = fileOf(found, context.lease)
    await asRoot(node, arm({ lease: context.lease, undo: `rm -f ${file}`, afterMs: context.deadlineMs }), context)
    context.armed(`the node removes the file automatically after ${context.deadlineMs} ms`)
    await asRoot(node, `${onlyIfArmed(context.lease)}\n${fill(known(found), context.lease)}`, context)
  },

  async prove({ found }, node, context) {
    const disk = known(found)
    return proofOf(
      eventually(
        `nothing can be written to ${disk.mountPoint} of ${node}`,
        async () => {
          await asRoot(node, `${onlyIfArmed(context.lease)}\n${fill(disk, context.lease)}`, context)
          const { end, said } = await inspect(disk, node, context)
          return { value: end, satisfied: end === 'no space', observed: said }
        },
        { within: fullWithin, every: '200ms', signal: context.signal },
      ),
    )
  },

  async inForce({ found }, node, context) {
    const { ourMiB, said } = await inspect(known(found), node, context)
    return ourMiB > 0
      ? { proven: true, evidence: said }
      : { proven: false, why: `something else removed the fill file: ${said}` }
  },

  async heal({ found }, node, context) {
    if (!found) return
    const remove = `rm -f ${fileOf(found, context.lease)} || exit 1`
    await asRoot(node, `${remove}\n${disarm(context.lease)}`, context)
    const owner = await nodeWithDisk(found, node, context)
    if (owner !== undefined && owner !== node) await asRoot(owner, remove, context)
  },

  async proveHealed({ found }, node, context): Promise<Proof> {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const armed = await asRoot(node, whetherArmed(context.lease), context)
    if (armed.trim() !== '') return { proven: false, why: `the undo on ${node} is still armed` }
    const owner = await nodeWithDisk(found, node, context)
    if (owner === undefined)
      return {
        proven: false,
        why: `${found.mountPoint} is no longer mounted on ${node}, and no other node has that disk`,
      }
    return proofOf(
      eventually(
        `${found.mountPoint} of ${owner} can be written to`,
        async () => {
          const { end, ourMiB, said } = await inspect(found, owner, context)
          return { value: end, satisfied: end === 'written' && ourMiB === 0, observed: said }
        },
        { within: freeWithin, every: '200ms', signal: context.signal },
      ),
    )
  },

  plan: (_parameters, node, target) => ({
    do: armedRuns(node, fill(assumedDisk(target), anyLease)),
    proof: [plannedWrite(node, target)],
    undo: [rootRuns(node, `rm -f ${fileOf(assumedDisk(target), anyLease)}`)],
    undoProof: [plannedWrite(node, target)],
  }),

  undo: ({ found }, node, lease) =>
    `as root on ${node}: rm -f ${found?.path ?? 'PATH'}/haywire-${lease}.fill; ${disarmByHand(lease)}`,
}

/** DRBD mirrors the file that fills the disk, so no node would be left that could accept a write. */
export async function whyNotFill(
  node: string,
  context: Pick<FaultContext, 'access' | 'signal'>,
): Promise<string | undefined> {
  const path = databaseDiskOf(context.access.target)?.path
  if (path === undefined) return undefined
  const source = `findmnt --noheadings --first-only --nofsroot --output SOURCE --target ${path}`
  const devices = await asRoot(node, `lsblk --inverse --raw --output KNAME "$(${source})" 2>/dev/null; :`, context)
  return /^drbd\d+$/m.test(devices) ? `${path} of ${node} is on DRBD, so every node's copy would fill up` : undefined
}

/** A shared or replicated disk moves to another node in a failover, with the fill file on it. */
async function nodeWithDisk(
  disk: NonNullable<DiskFull['found']>,
  node: string,
  context: FaultContext,
): Promise<string | undefined> {
  if ((await asRoot(node, `if ${isMounted(disk)}; then echo yes; fi`, context)).trim() !== '') return node
  if (disk.uuid === undefined) return undefined
  const others = context.access.target.nodes.map(({ name }) => name).filter(name => name !== node)
  const uuids = await Promise.all(others.map(other => uuidAt(disk, other, context).catch(() => '')))
  return others[uuids.indexOf(disk.uuid)]
}

async function uuidAt({ path }: DatabaseDisk, node: string, context: FaultContext): Promise<string> {
  return (await asRoot(node, `${mountColumn('UUID', path)} || :`, context)).trim()
}

function fileOf(found: DatabaseDisk | undefined, lease: string): string {
  return `${known(found).path}/haywire-${lease}.fill`
}

/** Idempotent shell commands that take all free space: in large pieces if possible, and the rest block by block. */
function fill(disk: DatabaseDisk, lease: string): string {
  return `file=${fileOf(disk, lease)}
${onlyIfMounted(disk)}
touch $file || exit 1
at=$(stat --format %s $file)
size=$(($(stat --file-system --format '%f * %S' $file)))
while [ $size -ge 1048576 ]; do
  if fallocate --offset $at --length $size $file 2>/dev/null; then at=$((at + size)); else size=$((size / 2)); fi
done
# Twice: what was reserved for blocks that are not on the disk yet is known when they are.
for round in 1 2; do
  dd if=/dev/zero of=$file bs=4096 oflag=append conv=notrunc 2>/dev/null
  sync --file-system $file
done
exit 0`
}

/** Tests with a write, because the reported free space proves nothing: XFS reserves some of it. */
async function inspect(
  disk: DatabaseDisk,
  node: string,
  context: FaultContext,
): Promise<{ end: string; ourMiB: number; said: string }> {
  const sizes = await asRoot(
    node,
    `echo $(($(stat --file-system --format '%a * %S' ${disk.path}))) $(stat --format '%s' ${fileOf(disk, context.lease)} 2>/dev/null || echo 0)`,
    context,
  )
  const [leftBytes = NaN, ourBytes = NaN] = sizes.trim().split(' ').map(Number)
  const end = await tryWrite(disk, node, context)
  const ourMiB = ourBytes / 2 ** 20
  return {
    end,
    ourMiB,
    said:
      `test write by ${disk.user} to ${disk.mountPoint} of ${node}: ${end}; ${leftBytes} bytes of ` +
      `${(disk.sizeGiB * 1024).toFixed(0)} MiB are reported free, the fill file takes ${ourMiB.toFixed(0)} MiB`,
  }
}
