// The shared volume fails on one node: it hangs, as when its server is out of reach, cannot be written, or is gone.
import { quote } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind, Proof } from '../../../fault.ts'
import { applyWithRollback, disarm, disarmByHand, whetherArmed } from '../../../faults/armed-undo.ts'
import { deleteTable } from '../../../faults/nft-table.ts'
import { asRoot, goneWithPower, proofOf, unlessOff } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { shownBy, type ClusterConfiguration } from '../cluster-configuration.ts'

type VolumeFailure = 'hangs' | 'read-only' | 'gone'

interface SharedVolume {
  how: VolumeFailure
  /** found on the node before */
  found?: {
    folder: string
    /** how many file systems are mounted there, one over the other */
    mounts: number
    /** its addresses; none where the volume is no server's */
    servers: string[]
  }
}

/** Whoever uses the volume sends something within that time. */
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
  what: "The folder with the management VM's image fails on one node: it hangs, is read-only, or is empty.",
  details:
    'To make it hang, every packet to and from its server is dropped. To make it read-only or empty, something else is mounted over it, so what was opened before goes on.',
  effect: () => 'hurt',
  needs: ['root-shell', 'nft'],

  async prepare({ how }, node, context) {
    const folder = imageFolder(await shownBy(context.access, node, context.signal))
    const source = (await asRoot(node, `findmnt -n -o SOURCE --target ${quote(folder)} | tail -n 1`, context)).trim()
    // NFS: `server:/path`, `[fe80::1]:/path`; others have a user before the server.
    const server = /^(?:[^@/]*@)?\[?([^\]/]+?)\]?:\//.exec(source)?.[1]
    if (how === 'hangs' && server === undefined)
      throw new Error(`${folder} of ${node} is on ${source}: only the volume of a server can be made to hang`)
    const servers = server
      ? (await asRoot(node, `getent ahosts ${quote(server)} | awk '{print $1}' | sort -u`, context)).trim().split('\n')
      : []
    return { how, found: { folder, mounts: Number(await asRoot(node, countMounts(folder), context)), servers } }
  },

  async inject(parameters, node, context) {
    const [apply, undo] = [doing(parameters, context.lease), undoing(parameters, context.lease)]
    await applyWithRollback(node, { apply, undo, describeUndo: 'the node mends its volume' }, context)
  },

  prove: (parameters, node, context) =>
    proofOf(
      eventually(
        'the shared volume fails',
        async () => {
          const observed = (await asRoot(node, inspectionScript(parameters, context.lease), context)).trim()
          return { value: observed, satisfied: observed !== '', observed: observed || 'nothing is seen of it yet' }
        },
        { within: lostWithin, every: '100ms', signal: context.signal },
      ),
    ),

  async inForce(parameters, node, context) {
    const seen = await unlessOff(node, context, () =>
      asRoot(node, inspectionScript(parameters, context.lease), context),
    )
    if (seen === 'off') return { proven: true, evidence: `${node} has no power: it uses no volume` }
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
    if (!parameters.found) return { proven: true, evidence: 'it was never done' }
    const left = await unlessOff(node, context, () =>
      asRoot(node, `${whetherArmed(context.lease)}\n${inspectionScript(parameters, context.lease)}`, context),
    )
    if (left === 'off') return goneWithPower
    return left.trim() === ''
      ? { proven: true, evidence: `nothing of ours is at ${parameters.found.folder} of ${node} any more` }
      : { proven: false, why: `${node}: ${left.trim()}` }
  },

  undo: (parameters, node, lease) =>
    `as root on ${node}: ${parameters.how === 'hangs' ? `nft delete table inet haywire_${lease}` : `umount ${parameters.found?.folder ?? 'FOLDER'}`}; ${disarmByHand(lease)}`,
}

function imageFolder({ ImageFolder: folder }: ClusterConfiguration): string {
  if (typeof folder !== 'string' || !/^\/./.test(folder))
    throw new Error('zsha status-conf names no folder for the image of the management VM')
  return folder.replace(/\/+$/, '')
}

const countMounts = (folder: string): string =>
  `awk -v folder=${quote(folder)} '$5 == folder { mounts++ } END { print mounts + 0 }' /proc/self/mountinfo`

function foundIn({ found }: SharedVolume): NonNullable<SharedVolume['found']> {
  if (!found) throw new Error('the volume is not known: prepare comes first')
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

/** Shell commands; they may be repeated. */
function undoing(parameters: SharedVolume, lease: string): string {
  const { folder, mounts } = foundIn(parameters)
  return parameters.how === 'hangs'
    ? deleteTable(`inet haywire_${lease}`)
    : `if [ "$(${countMounts(folder)})" -gt ${mounts} ]; then umount --lazy ${quote(folder)}; fi`
}

/** Shell commands that print how it fails; nothing while it does not. */
function inspectionScript(parameters: SharedVolume, lease: string): string {
  const { folder, mounts } = foundIn(parameters)
  return parameters.how === 'hangs'
    ? `nft list table inet haywire_${lease} 2>/dev/null | sed -nE 's/.*(saddr|daddr) (\\S+) counter packets ([1-9][0-9]*) .*/\\3 packets lost between this node and \\2/p' | head -n 1`
    : `if [ "$(${countMounts(folder)})" -gt ${mounts} ]; then LC_ALL=C sh -c ': > "$0"' ${quote(`${folder}/haywire-${lease}`)} 2>&1 | sed 's/.*: //'; fi`
}
