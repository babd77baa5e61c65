// Delays every read and write of the database's disk, by changing its device-mapper target from `linear` to `delay`.
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { databaseDiskOf } from '../../target/target.ts'
import { milliseconds, type Duration } from '../../time/duration.ts'
import { arm, disarm, disarmByHand, onlyIfArmed, undoFile, proofIfOffOrArmed } from '../armed-undo.ts'
import { databaseDisk, deviceOf, systemFolders, systemFolderWith } from './database-disk.ts'
import { asRoot, goneWithPower, unlessOff } from '../on-node.ts'
import { inspected, isInBoot, kernelHazards, onlyInBoot, requireOwnKernel } from '../own-kernel.ts'
import { rootRuns, armedRuns } from '../planned.ts'

const [leastMs, mostMs] = [10, 5000]
/** The kernel counts the delay in ticks of at most 10 ms. */
const tickMs = 10
/** A change of the table waits for the I/O that is under way. */
const swapMs = 60_000

interface DiskLatency {
  delayMs: number
  /** found on the node before; `volumes` are device-mapper names */
  found?: { boot: string; volumes: string[] }
}

type Context = Pick<FaultContext, 'access' | 'signal'>

/**
 * Delays every read and write of the target's `databaseDisk`, by 10 ms to 5 s: `diskLatency(node, '100ms')`. The disk
 * must be on a linear LVM volume, directly or below DRBD, LUKS or software RAID.
 */
export function diskLatency(node: NodeLike, delay: Duration): Fault<DiskLatency> {
  const name = nameOf(node)
  return {
    kind: 'disk-latency',
    node: name,
    parameters: { delayMs: Math.round(milliseconds(delay)) },
    title: message('fault.disk-latency', 'delay the disk I/O of {node} by {time}', { node: name, time: delay }),
  }
}

export const diskLatencyKind: FaultKind<DiskLatency> = {
  name: 'disk-latency',
  what: "Delays every read and write of the database's disk.",
  details:
    "Uses the kernel's dm-delay on the LVM volume below the target's databaseDisk. Only the table in memory " +
    'changes, so a reboot ends the fault. Reads from the page cache are not delayed.',
  effect: () => 'hurt',
  needs: ['root-shell', 'own-kernel', 'database-disk'],
  step: faultStep({
    parameters: { delay: takes.duration },
    make: (node, { delay }) => diskLatency(node, delay),
  }),
  hazards: kernelHazards(requireDelayable),

  async prepare({ delayMs }, node, context) {
    if (!(delayMs >= leastMs && delayMs <= mostMs))
      throw new Error(`a disk can be delayed by ${leastMs} to ${mostMs} ms, not ${delayMs}`)
    const boot = await requireOwnKernel(node, context)
    const { path } = await databaseDisk(node, context)
    return { delayMs, found: { boot, volumes: await requireVolumes(path, node, context) } }
  },

  async inject({ delayMs, found }, node, context) {
    const { boot, volumes } = inspected(found)
    const { lease, deadlineMs } = context
    await asRoot(node, arm({ lease, undo: undelay(volumes), afterMs: deadlineMs }), context)
    context.armed(`the node removes the delay automatically after ${deadlineMs} ms`)
    const delay = addDelay(volumes, delayMs)
    await asRoot(node, `${onlyInBoot(boot)}\n${onlyIfArmed(lease)}\n${delay}`, { ...context, lastsMs: swapMs })
  },

  async prove(parameters, node, context) {
    const delayed = await proveDelayed(parameters, node, context)
    if (!delayed.proven) return delayed
    const [volume] = inspected(parameters.found).volumes
    // Without udev there is nothing in /dev/mapper.
    const device = `/dev/$(dmsetup info --columns --noheadings --options blkdevname ${volume})`
    const read = `dd if=${device} of=/dev/null bs=4096 count=1 iflag=direct 2>&1`
    const said = await asRoot(node, read, { ...context, lastsMs: mostMs })
    const tookMs = Math.round(Number(/ copied, (\S+) s/.exec(said)?.[1]) * 1000)
    const observed = `a read from ${volume} of ${node} took ${tookMs} ms`
    return tookMs >= parameters.delayMs - tickMs
      ? { proven: true, evidence: observed }
      : { proven: false, why: observed }
  },

  async inForce(parameters, node, context) {
    const proof = await unlessOff(node, context, async () => {
      const delayed = await proveDelayed(parameters, node, context)
      return delayed.proven ? delayed : ((await proofIfDeactivated(parameters, node, context)) ?? delayed)
    })
    return proof === 'off' ? goneWithPower : proof
  },

  async heal({ found }, node, context) {
    if (!found) return
    // Without the undo file, the node has rebooted or healed itself, and a delay would be someone else's.
    const ours = `if [ -e ${undoFile(context.lease)} ]; then (${undelay(found.volumes)}) || exit 1; fi`
    const script = `${ours}\n${disarm(context.lease)}`
    await unlessOff(node, context, () => asRoot(node, script, { ...context, lastsMs: swapMs }))
  },

  async proveHealed(parameters, node, context) {
    const { found } = parameters
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const early = (await proofIfOffOrArmed(node, context)) ?? (await proofIfDeactivated(parameters, node, context))
    if (early) return early
    const left = await delayedOf(found.volumes, node, context)
    return left.length === 0
      ? { proven: true, evidence: `${found.volumes.join(', ')} of ${node} has no delay` }
      : { proven: false, why: `${left.join(', ')} of ${node} still has a delay` }
  },

  plan: ({ delayMs }, node) => ({
    do: armedRuns(node, addDelay(['VOLUME'], delayMs)),
    proof: [rootRuns(node, 'dmsetup table --target delay, and time a direct read of 4 KiB')],
    undo: [rootRuns(node, undelay(['VOLUME']))],
  }),

  undo: (_parameters, node, lease) => `as root on ${node}: sh ${undoFile(lease)}; ${disarmByHand(lease)}`,
}

/** Rejects if the database's disk cannot be delayed. A standby may not have mounted it, which is no obstacle. */
export async function requireDelayable(node: string, context: Context): Promise<void> {
  const path = databaseDiskOf(context.access.target)?.path
  if (path === undefined) return
  const exists = (await asRoot(node, `[ ! -e ${path} ] || echo yes`, context)).trim() === 'yes'
  if (exists && !(await systemFolderWith(path, node, context))) await requireVolumes(path, node, context)
}

/**
 * The topmost linear volumes below the path, except one that also holds the operating system. The search ends at any
 * other mapped device but LUKS: the volumes below a thin one belong to its whole pool.
 */
async function requireVolumes(path: string, node: string, context: Context): Promise<string[]> {
  const said = await asRoot(
    node,
    `below() { cat $1/dev; for lower in $1/slaves/*; do [ ! -e $lower ] || below $lower; done; }
system=$(for folder in ${systemFolders}; do below /sys/dev/block/$(${deviceOf('$folder')}); done 2>/dev/null)
look() {
  case $([ -e $1/dm ] && dmsetup table "$(cat $1/dm/name)" | cut -d' ' -f3 | sort -u || echo unmapped) in
    linear) echo "$system" | grep -qx "$(cat $1/dev)" || echo "volume $(cat $1/dm/name)" ;;
    unmapped | crypt) for lower in $1/slaves/*; do [ ! -e $lower ] || look $lower; done ;;
  esac
}
look /sys/dev/block/$(${deviceOf(path)})
if [ -e /sys/module/dm_delay ] || modinfo dm-delay >/dev/null 2>&1; then echo dm-delay; fi`,
    context,
  )
  const volumes = [...new Set(said.match(/(?<=^volume )[\w+.-]+$/gm))]
  if (volumes.length === 0)
    throw new Error(`${path} of ${node} is not on a linear LVM volume of its own, which disk latency needs`)
  if (!/^dm-delay$/m.test(said)) throw new Error(`the kernel of ${node} has no dm-delay module`)
  return volumes
}

function undelay(volumes: string[]): string {
  return rewrite(volumes, 's/ delay \\([^ ]* [0-9]*\\) [0-9]* *$/ linear \\1/')
}

/**
 * Shell commands that edit each volume's current table, so that a volume that was resized meanwhile keeps its size.
 * `resume` swaps the table in one system call, so the volume is not left suspended if the shell dies. A volume that the
 * cluster has deactivated has no table.
 */
function rewrite(volumes: string[], edit: string): string {
  return `for volume in ${volumes.join(' ')}; do
  active=$(dmsetup ls) || exit 1
  echo "$active" | awk '{ print $1 }' | grep -qxF $volume || continue
  old=$(dmsetup table $volume) && new=$(echo "$old" | sed '${edit}') || exit 1
  [ "$new" != "$old" ] || continue
  echo "$new" | dmsetup load $volume && dmsetup resume --nolockfs $volume || { dmsetup clear $volume; exit 1; }
done`
}

async function proveDelayed({ found }: DiskLatency, node: string, context: Context): Promise<Proof> {
  const { volumes } = inspected(found)
  const delayed = await delayedOf(volumes, node, context)
  const plain = volumes.filter(volume => !delayed.includes(volume))
  return plain.length === 0
    ? { proven: true, evidence: `${volumes.join(', ')} of ${node} has a delay` }
    : { proven: false, why: `${plain.join(', ')} of ${node} has no delay` }
}

/** A cluster that moves away from the slow disk may deactivate its volumes, as Pacemaker's LVM-activate does. */
async function proofIfDeactivated({ found }: DiskLatency, node: string, context: Context): Promise<Proof | undefined> {
  const { boot, volumes } = inspected(found)
  // The volumes may also be missing after a reboot, which is recorded as such.
  const listed = await asRoot(node, `if ${isInBoot(boot)}; then dmsetup ls; fi`, context)
  const active = listed.split('\n').map(line => line.split(/\s/)[0])
  if (listed.trim() === '' || volumes.some(volume => active.includes(volume))) return undefined
  return {
    proven: true,
    evidence: `the cluster has deactivated ${volumes.join(', ')} on ${node}, which ended the fault`,
  }
}

/** After a reboot, a volume that the cluster activates may not exist. */
async function delayedOf(volumes: string[], node: string, context: Context): Promise<string[]> {
  const tables = await asRoot(node, 'dmsetup table --target delay', context)
  return volumes.filter(volume =>
    tables.split('\n').some(line => line.startsWith(`${volume}: `) && line.includes(' delay ')),
  )
}

function addDelay(volumes: string[], delayMs: number): string {
  return rewrite(volumes, `s/ linear \\([^ ]* [0-9]*\\) *$/ delay \\1 ${delayMs}/`)
}
