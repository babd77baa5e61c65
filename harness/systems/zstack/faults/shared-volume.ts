// Makes the shared volume fail on one node: it hangs as if its server were unreachable, turns read-only or disappears.
import { quote } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { applyWithRollback, disarm, disarmByHand, whetherArmed } from '../../../faults/armed-undo.ts'
import { ifTable, deleteTable } from '../../../faults/network/nft-table.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { shownBy, type ClusterConfiguration } from '../access/cluster-configuration.ts'
import { anyLease, rootRuns, armedRuns } from '../../../faults/planned.ts'

type VolumeFailure = 'hangs' | 'read-only' | 'gone'

interface SharedVolume {
  how: VolumeFailure
  /** What `prepare` found on the node. */
  found?: {
    folder: string
    /** How many file systems are stacked on the mount point. */
    mounts: number
    /** The file server's addresses. Empty for a local volume. */
    servers: string[]
  }
}

/** A node that uses the volume sends a packet to its server within this time. */
const lostWithin = '20s'

/** Makes the shared volume hang, turn read-only or disappear on one node. */
export function sharedVolume(node: NodeLike, how: VolumeFailure): Fault<SharedVolume> {
  const title = {
    hangs: message('step.shared-volume-hangs', 'the shared volume hangs on {node}', { node }),
    'read-only': message('step.shared-volume-turns-read-only', 'the shared volume turns read-only on {node}', { node }),
    gone: message('step.shared-volume-gone', 'the shared volume is gone on {node}', { node }),
  }[how]
  return {
    kind: 'shared-volume',
    node: nameOf(node),
    parameters: { how },
    title,
  }
}

export const sharedVolumeKind: FaultKind<SharedVolume> = {
  name: 'shared-volume',
  what: "Makes the folder with the management VM's image hang, turn read-only or appear empty on one node.",
  details:
    'For a hang, all packets to and from the file server are dropped. Otherwise another mount covers the folder, so files that are already open keep working.',
  effect: () => 'hurt',
  needs: ['root-shell', 'nft'],
  step: faultStep({
    parameters: { how: takes.oneOf('hangs', 'read-only', 'gone') },
    make: (node, { how }) => sharedVolume(node, how),
  }),

  async prepare({ how }, node, context) {
    const folder = imageFolder(await shownBy(context.access, node, context.signal))
    const source = (await asRoot(node, `findmnt -n -o SOURCE --target ${quote(folder)} | tail -n 1`, context)).trim()
    // NFS sources are `server:/path` or `[fe80::1]:/path`. Other file systems put a user before the server.
    const server = /^(?:[^@/]*@)?\[?([^\]/]+?)\]?:\//.exec(source)?.[1]
    if (how === 'hangs' && server === undefined)
      throw new Error(`${folder} on ${node} is mounted from ${source}; only a network volume can be made to hang`)
    const servers = server
      ? (await asRoot(node, `getent ahosts ${quote(server)} | awk '{print $1}' | sort -u`, context)).trim().split('\n')
      : []
    return { how, found: { folder, mounts: Number(await asRoot(node, countMounts(folder), context)), servers } }
  },

  async inject(parameters, node, context) {
    const [apply, undo] = [doing(parameters, context.lease), undoing(parameters, context.lease)]
    await applyWithRollback(node, { apply, undo, describeUndo: 'the node restores its volume' }, context)
  },

  prove: (parameters, node, context) =>
    proofOf(
      eventually(
        'the shared volume fails',
        async () => {
          const observed = (await asRoot(node, inspectionScript(parameters, context.lease), context)).trim()
          return { value: observed, satisfied: observed !== '', observed: observed || 'no effect yet' }
        },
        { within: lostWithin, every: '100ms', signal: context.signal },
      ),
    ),

  async inForce(parameters, node, context) {
    const seen = await unlessOff(node, context, () =>
      asRoot(node, inspectionScript(parameters, context.lease), context),
    )
    if (seen === 'off') return { proven: true, evidence: `${node} is powered off, so it uses no volume` }
    return seen.trim() === ''
      ? { proven: false, why: `the shared volume of ${node} works` }
      : { proven: true, evidence: seen.trim() }
  },

  async heal(parameters, node, context) {
    if (!parameters.found) return
    await unlessOff(node, context, () =>
      asRoot(node, `(set -e\n${undoing(parameters, context.lease)}) || exit 1\n${disarm(context.lease)}`, context),
    )
  },

  async proveHealed(parameters, node, context): Promise<Proof> {
    if (!parameters.found) return { proven: true, evidence: 'it was never injected' }
    const left = await unlessOff(node, context, () =>
      asRoot(node, `${whetherArmed(context.lease)}\n${whetherLeft(parameters, context.lease)}`, context),
    )
    if (left === 'off') return goneWithPower
    return left.trim() === ''
      ? { proven: true, evidence: `Haywire left nothing at ${parameters.found.folder} on ${node}` }
      : { proven: false, why: `${node}: ${left.trim()}` }
  },

  plan({ how }, node) {
    const assumed = { how, found: { folder: 'FOLDER', mounts: 1, servers: ['FILE_SERVER'] } }
    return {
      do: armedRuns(node, doing(assumed, anyLease)),
      proof: [rootRuns(node, inspectionScript(assumed, anyLease))],
      undo: [rootRuns(node, undoing(assumed, anyLease))],
    }
  },

  undo: (parameters, node, lease) =>
    `as root on ${node}: ${parameters.how === 'hangs' ? `nft delete table inet haywire_${lease}` : `umount ${parameters.found?.folder ?? 'FOLDER'}`}; ${disarmByHand(lease)}`,
}

function imageFolder({ ImageFolder: folder }: ClusterConfiguration): string {
  if (typeof folder !== 'string' || !/^\/./.test(folder))
    throw new Error('zsha status-conf shows no ImageFolder for the management VM')
  return folder.replace(/\/+$/, '')
}

const countMounts = (folder: string): string =>
  `awk -v folder=${quote(folder)} '$5 == folder { mounts++ } END { print mounts + 0 }' /proc/self/mountinfo`

function foundIn({ found }: SharedVolume): NonNullable<SharedVolume['found']> {
  if (!found) throw new Error('the volume is unknown: call prepare first')
  return found
}

function doing(parameters: SharedVolume, lease: string): string {
  const { folder, servers } = foundIn(parameters)
  const at = quote(folder)
  switch (parameters.how) {
    case 'hangs':
      return `nft -f - <<EOF\n${losing(servers, lease)}EOF`
    case 'read-only':
      return `set -e\nmount --bind ${at} ${at}\nmount -o remount,bind,ro ${at}`
    case 'gone':
      return `mount -t tmpfs -o ro,size=4k haywire-${lease} ${at}`
  }
}

/** An nft table of our own, for a shell to expand. It spares SSH, because Haywire may run on the file server. */
function losing(servers: string[], lease: string): string {
  const rules = (which: 'saddr' | 'daddr'): string =>
    servers.map(address => `    ${address.includes(':') ? 'ip6' : 'ip'} ${which} ${address} counter drop\n`).join('')
  return `table inet haywire_${lease} {
  chain in {
    type filter hook input priority -500;
    tcp dport \${SSH_CONNECTION##* } accept
${rules('saddr')}  }
  chain out {
    type filter hook output priority -500;
    tcp sport \${SSH_CONNECTION##* } accept
${rules('daddr')}  }
}
`
}

/** The shell commands that undo the fault. They are idempotent. */
function undoing(parameters: SharedVolume, lease: string): string {
  const { folder, mounts } = foundIn(parameters)
  return parameters.how === 'hangs'
    ? deleteTable(`inet haywire_${lease}`)
    : `if [ "$(${countMounts(folder)})" -gt ${mounts} ]; then umount --lazy ${quote(folder)}; fi`
}

/** Shell commands that print evidence of the failure, or nothing if the volume works. */
function inspectionScript(parameters: SharedVolume, lease: string): string {
  const { folder, mounts } = foundIn(parameters)
  return parameters.how === 'hangs'
    ? `nft list table inet haywire_${lease} 2>/dev/null | sed -nE 's/.*(saddr|daddr) (\\S+) counter packets ([1-9][0-9]*) .*/\\3 packets lost between this node and \\2/p' | head -n 1`
    : `if [ "$(${countMounts(folder)})" -gt ${mounts} ]; then LC_ALL=C sh -c ': > "$0"' ${quote(`${folder}/haywire-${lease}`)} 2>&1 | sed 's/.*: //'; fi`
}

/** Prints what is left of the fault, even if it has no effect now. Fails if it cannot look. */
function whetherLeft(parameters: SharedVolume, lease: string): string {
  const { folder, mounts } = foundIn(parameters)
  return parameters.how === 'hangs'
    ? ifTable(`inet haywire_${lease}`, 'echo the file server is still blocked')
    : `mounts=$(${countMounts(folder)}) || exit 1\n[ "$mounts" -le ${mounts} ] || echo a mount still covers the folder`
}
