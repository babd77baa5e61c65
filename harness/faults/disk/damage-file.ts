// Damages one file in a data directory, as a failing disk would: a bit is flipped, or the end of the file is lost.
import { posix } from 'node:path'
import type { FileDamage } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import type { Fault, FaultKind } from '../../fault.ts'
import { faultStep, optional, takes } from '../../fault-step.ts'
import { message } from '../../message.ts'
import { directoryOf, disksOf } from './data-disks.ts'

/** Where in the file the damage is. */
export interface DamageOptions {
  /** The byte's position. A negative one counts from the end of the file. Default: the middle. */
  offset?: number
}

interface DamageFile extends DamageOptions, Pick<FileDamage, 'how'> {
  path: string
  /** found on the node before */
  found?: FileDamage & { bytes: number }
}

/**
 * Flips one bit of a file in the target's `dataDirectories`. If `path` has wildcards, it takes the most recently
 * changed match. Healing flips the bit back, unless the cluster has replaced that part of the file.
 */
export function damageFile(node: NodeLike, path: string, options: DamageOptions = {}): Fault<DamageFile> {
  const name = nameOf(node)
  return {
    kind: 'damage-file',
    node: name,
    parameters: { ...options, path, how: 'flip' },
    title: message('fault.flip-bit', 'flip one bit of {path} on {node}', { path, node: name }),
  }
}

/** Like `damageFile`, but cuts the file off. Healing puts its end back, unless the cluster has written to it since. */
export function truncateFile(node: NodeLike, path: string, options: DamageOptions = {}): Fault<DamageFile> {
  const name = nameOf(node)
  return {
    kind: 'damage-file',
    node: name,
    parameters: { ...options, path, how: 'truncate' },
    title: message('fault.truncate-file', 'truncate {path} on {node}', { path, node: name }),
  }
}

export const damageFileKind: FaultKind<DamageFile> = {
  name: 'damage-file',
  what: 'Flips one bit of a file in a data directory, or truncates the file.',
  details:
    'The damage is synced, so it survives a power loss. A running program may not notice it until it restarts. ' +
    'Healing restores the original bytes, unless the cluster has replaced them.',
  effect: () => 'hurt',
  needs: ['data-disks'],
  step: faultStep({
    parameters: { path: takes.text, how: optional(takes.oneOf('flip', 'truncate')), offset: optional(takes.number) },
    make: (node, { path, how, ...options }) => (how === 'truncate' ? truncateFile : damageFile)(node, path, options),
  }),

  async prepare(parameters, node, { access }) {
    const { path, how } = parameters
    const directory = directoryOf(path, access)
    const pattern = posix.relative(directory, posix.resolve(directory, path))
    const { file, bytes } = await disksOf(node, access).findFile(directory, pattern)
    const { offset: asked = Math.floor(bytes / 2) } = parameters
    const offset = asked < 0 ? bytes + asked : asked
    if (!(Number.isInteger(offset) && offset >= 0 && offset < bytes))
      throw new Error(`${directory}/${file} of ${node} has ${bytes} bytes, so it has no offset ${asked}`)
    return { ...parameters, found: { directory, file, bytes, how, offset } }
  },

  async inject({ found }, node, { access, lease }) {
    if (!found) throw new Error('the file is not known: call prepare first')
    await disksOf(node, access).damage(lease, found)
  },

  async prove({ found }, node, { access, lease }) {
    if (!found || (await disksOf(node, access).damageState(lease)) !== 'damaged')
      return { proven: false, why: `the cluster rewrote the file on ${node} at once` }
    const { directory, file, bytes, how, offset } = found
    const damage = how === 'flip' ? `has a flipped bit at offset ${offset} of` : `is cut to ${offset} of its`
    return { proven: true, evidence: `${directory}/${file} of ${node} ${damage} ${bytes} bytes` }
  },

  async heal(_parameters, node, { access, lease }) {
    const disks = disksOf(node, access)
    const state = await disks.damageState(lease)
    await disks.repair(lease)
    return state === 'replaced' ? 'the cluster had replaced the damaged part' : undefined
  },

  async proveHealed(_parameters, node, { access, lease }) {
    return (await disksOf(node, access).damageState(lease)) === 'none'
      ? { proven: true, evidence: `the file on ${node} no longer has that damage` }
      : { proven: false, why: `the original bytes of the file on ${node} have not been restored` }
  },

  plan: ({ how, path, offset }, node) => ({
    do: [`on ${node}: ${how === 'flip' ? 'flip a bit of' : 'truncate'} ${path} at ${offset ?? 'its middle'}`],
    proof: ['the file is read back, and has the damage'],
  }),

  undo: (_parameters, node, lease) =>
    `as root on ${node}, or in the container haywire-disks-ID of a compose project: ` +
    `python3 /usr/lib/haywire/damage.py repair ${lease}`,
}
