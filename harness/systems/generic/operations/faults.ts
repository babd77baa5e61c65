// Makes the faults that a target file defines under `faults`.
import { nameOf, type Cluster, type NodeLike } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { customKind, faultEffects, inShell, longestTimeoutMs, type CustomFault } from '../../../faults/custom.ts'
import { message } from '../../../message.ts'
import { introduction, nodeOf } from '../../../own-commands.ts'
import { addressOf, type Target, type TargetNode } from '../../../target/target.ts'
import type { GenericTarget } from '../target.ts'
import type { CommandFault } from './keys.ts'
import { longForm } from '../../../source.ts'

export const switchoverName = 'switchover'

/** The names of the faults that the target file defines under `faults`, except `switchover`. */
export function targetFaultNames(cluster: Pick<Cluster, 'target'>): string[] {
  return Object.keys(faultsOf(cluster)).filter(name => name !== switchoverName)
}

/** The fault that the target file defines as `faults.NAME`, on this node. Needs `target-faults` and `root-shell`. */
export function targetFault(name: string, node: NodeLike, cluster: Pick<Cluster, 'target'>): Fault {
  const defined = definitionOf(name, cluster)
  const { prove = '', proveUndone = `! ${inShell(prove)}` } = defined
  return faultOf(name, nodeIn(cluster.target, node), {
    title: message('fault.from-target', '{name} on {node}', { name, node: nameOf(node) }),
    defined: { ...defined, proveUndone },
  })
}

/**
 * Moves the primary role with the target file's `faults.switchover`, which gets the candidate as `$HAYWIRE_CANDIDATE`.
 * Healing does not move the role back. Needs `switchover` and `root-shell`.
 */
export function switchover(primary: NodeLike, candidate: NodeLike, cluster: Pick<Cluster, 'target'>): Fault {
  const { onNodes } = cluster.target as GenericTarget
  const next = nodeIn(cluster.target, candidate)
  const defined = definitionOf(switchoverName, cluster)
  return faultOf(switchoverName, nodeIn(cluster.target, primary), {
    title: message('fault.switchover', 'switchover from {node}', { node: nameOf(primary) }),
    defined: { prove: `! ${inShell(longForm(onNodes.holds ?? '').command ?? '')}`, ...defined },
    env: { HAYWIRE_CANDIDATE: next.name, HAYWIRE_CANDIDATE_ADDRESS: addressOf(next) },
    // If the role comes back, that is a failback for the checks to judge.
    mayEndByItself: true,
  })
}

function faultsOf({ target }: Pick<Cluster, 'target'>): Record<string, CommandFault> {
  return (target as GenericTarget).faults ?? {}
}

function definitionOf(name: string, cluster: Pick<Cluster, 'target'>): CommandFault {
  const faults = faultsOf(cluster)
  const defined = Object.hasOwn(faults, name) ? faults[name] : undefined
  if (defined) return defined
  throw new Error(
    `the target file has no \`faults.${name}\`; its faults are: ${Object.keys(faults).join(', ') || 'none'}`,
  )
}

function nodeIn(target: Target, node: NodeLike): TargetNode {
  const found = nodeOf(target, nameOf(node))
  if (!found) throw new Error(`unknown node ${nameOf(node)}`)
  return found
}

interface Details {
  title: string
  defined: CommandFault
  env?: Record<string, string>
  mayEndByItself?: boolean
}

function faultOf(name: string, node: TargetNode, details: Details): Fault<CustomFault> {
  const { title, defined, env, mayEndByItself = false } = details
  const { do: inject, prove = '', undo = ':', proveUndone, effect = 'degraded' } = defined
  return {
    kind: customKind.name,
    custom: { name, description: `The commands of faults.${name} in the target file.` },
    node: node.name,
    title,
    parameters: {
      commands: { inject, prove, undo, ...(proveUndone !== undefined && { proveUndone }) },
      env: { ...introduction(node), ...env },
      effect: faultEffects[effect],
      timeoutMs: longestTimeoutMs,
      mayEndByItself,
      module: `\`faults.${name}\` of the target file`,
    },
  }
}
