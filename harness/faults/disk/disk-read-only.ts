// Makes the disk of a node's database read-only, as the kernel does after I/O errors. The journal is aborted.
import { nameOf, type NodeLike } from '../../cluster.ts'
import { bootLimitMs } from '../../leases/limits.ts'
import { message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind } from '../../fault.ts'
import {
  databaseDisk,
  known,
  onlyIfMounted,
  tryWrite,
  plannedWrite,
  type DatabaseDisk,
  type WriteEnd,
} from './database-disk.ts'
import { requireRestorable, asRoot, proofOf, unlessOff } from '../on-node.ts'
import { anyLease, rootRuns } from '../planned.ts'
import { isSwitchedByHand } from '../../target/target.ts'

/** The kernel rejects writes as soon as the error is injected. */
const readOnlyWithin = '5s'

interface DiskReadOnly {
  /** found on the node before */
  found?: DatabaseDisk & { device: string }
}

/** Makes the disk that holds the node's database read-only, as the kernel does after I/O errors. */
export function diskReadOnly(node: NodeLike): Fault<DiskReadOnly> {
  return {
    kind: 'disk-read-only',
    node: nameOf(node),
    parameters: {},
    title: message('fault.disk-under-database-turns-read-only', 'make the database disk of {node} read-only', {
      node: nameOf(node),
    }),
  }
}

export const diskReadOnlyKind: FaultKind<DiskReadOnly> = {
  name: 'disk-read-only',
  what: "Makes the database's file system read-only, as after a disk error.",
  details:
    'Injects an error into ext4, which then rejects all writes but still serves reads. Only a new mount ends that, ' +
    'so healing power-cycles the node, which checks the file system as it boots. The node stays reachable, ' +
    'but cannot undo this fault by itself.',
  effect: () => 'restarted',
  needs: ['root-shell', 'database-disk', 'power'],
  step: { make: node => diskReadOnly(node) },
  needsPerson: (_parameters, node, target) => isSwitchedByHand(target, node),

  async prepare(_parameters, node, context) {
    const { device, ...disk } = await databaseDisk(node, context)
    if (disk.type !== 'ext4' || device === undefined)
      throw new Error(
        `the file system at ${disk.mountPoint} of ${node} is ${disk.type}; this fault needs ext4 on a separate device`,
      )
    const options = await asRoot(node, `cat /proc/fs/ext4/${device}/options`, context)
    if (!options.split('\n').includes('errors=remount-ro'))
      throw new Error(
        `the file system at ${disk.mountPoint} of ${node} is not mounted with errors=remount-ro, ` +
          `so an error would be ignored or crash the node`,
      )
    const end = await tryWrite(disk, node, context)
    if (end !== 'written')
      throw new Error(`${disk.mountPoint} of ${node} already rejects writes before the fault (${end})`)
    if ((await context.access.power(node).status(context.signal)) !== 'on')
      throw new Error(`the power driver reports ${node} as off, so a power cycle could not heal its disk`)
    await requireRestorable(node, context.access.power(node), context.signal)
    return { found: { ...disk, device } }
  },

  async inject({ found }, node, context) {
    await asRoot(node, tellOfError(known(found).device, context.lease), context)
  },

  async prove({ found }, node, context) {
    const disk = known(found)
    return proofOf(
      eventually(
        `${disk.mountPoint} of ${node} rejects writes`,
        async () => {
          const end = await tryWrite(disk, node, context)
          return { value: end, satisfied: end === 'read-only', observed: said(disk, node, end) }
        },
        { within: readOnlyWithin, signal: context.signal },
      ),
    )
  },

  async inForce({ found }, node, context) {
    const disk = known(found)
    const end = await unlessOff(node, context, () => tryWrite(disk, node, context))
    if (end === 'off') return { proven: true, evidence: `${node} is powered off, so nothing is written` }
    return end === 'read-only'
      ? { proven: true, evidence: said(disk, node, end) }
      : { proven: false, why: said(disk, node, end) }
  },

  async heal({ found }, node, context) {
    if (!found) return
    const power = context.access.power(node)
    // The node was on at injection, so an earlier heal must have died in the middle of the power cycle.
    if ((await power.status(context.signal)) === 'on') {
      // For the same reason, it may still be booting.
      const { value: end } = await eventually(
        `${node} answers`,
        async () => ({ value: await writeAsMounted(found, node, context), satisfied: true, observed: 'it answers' }),
        { within: `${bootLimitMs(context.access.target)}ms`, every: '200ms', signal: context.signal },
      )
      if (end !== 'read-only') return
      await power.off(context.signal)
    }
    await power.on(context.signal)
    return 'it was power-cycled'
  },

  async proveHealed({ found }, node, context) {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    return proofOf(
      eventually(
        `${found.mountPoint} of ${node} is mounted and can be written to`,
        async () => {
          const end = await writeAsMounted(found, node, context)
          return { value: end, satisfied: end === 'written', observed: said(found, node, end) }
        },
        { within: `${bootLimitMs(context.access.target)}ms`, every: '200ms', signal: context.signal },
      ),
    )
  },

  plan: (_parameters, node, target) => ({
    do: [rootRuns(node, tellOfError('DEVICE', anyLease))],
    proof: [plannedWrite(node, target)],
    undo: [{ power: 'off' }, { power: 'on' }],
    undoProof: [plannedWrite(node, target)],
  }),

  undo: ({ found }, node) =>
    `power-cycle ${node}, which checks and mounts the file system. Or stop whatever uses it, and then as root on ${node}: umount ${found?.mountPoint ?? 'MOUNT-POINT'}; e2fsck -p /dev/${found?.device ?? 'DEVICE'}; mount ${found?.mountPoint ?? 'MOUNT-POINT'}`,
}

/** Throws if the disk is not mounted, because the write would go to another file system. */
async function writeAsMounted(disk: DatabaseDisk, node: string, context: FaultContext): Promise<WriteEnd> {
  await asRoot(node, onlyIfMounted(disk), context)
  return tryWrite(disk, node, context)
}

function said({ user, mountPoint }: DatabaseDisk, node: string, end: WriteEnd): string {
  return `test write by ${user} to ${mountPoint} of ${node}: ${end}`
}

/** Shell commands that inject the error. In a container /sys is read-only, so it is briefly remounted writable. */
function tellOfError(device: string, lease: string): string {
  const trigger = `fs/ext4/${device}/trigger_fs_error`
  const own = `/run/haywire-${lease}.sys`
  return `if [ -w /sys/${trigger} ]; then echo haywire > /sys/${trigger}; exit; fi
set -e
mkdir ${own}
trap 'umount ${own}; rmdir ${own}' EXIT
mount -t sysfs sysfs ${own}
mount -o remount,rw ${own}
echo haywire > ${own}/${trigger}
mount -o remount,ro ${own}`
}
