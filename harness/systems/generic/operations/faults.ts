// Makes the faults that a target file defines under `faults`.
import { nameOf, type Cluster, type NodeLike } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { customKind, faultEffects, negationOf, longestTimeoutMs, type CustomFault } from '../../../faults/custom.ts'
import { nothing, type FaultStep } from '../../../faults/custom/parameters.ts'
import { message } from '../../../message.ts'
import { introduction, nodeOf } from '../../../own-commands.ts'
import { addressOf, hasRootShell, type Target, type TargetNode } from '../../../target/target.ts'
import { questionsFor } from '../on-nodes.ts'
import type { GenericTarget } from '../target.ts'
import type { CommandFault } from './keys.ts'
import { isPlainCommand, longForm } from '../../../source.ts'
import { milliseconds } from '../../../time/duration.ts'

export const switchoverName = 'switchover'

/** The names of the faults that the target file defines under `faults`, except `switchover`. */
export function targetFaultNames(cluster: Pick<Cluster, 'target'>): string[] {
  return Object.keys(faultsOf(cluster)).filter(name => name !== switchoverName)
}

/** The fault that the target file defines as `faults.NAME`, on this node or device. Needs `target-faults`. */
export function targetFault(name: string, node: NodeLike, cluster: Pick<Cluster, 'target'>): Fault {
  return faultFrom(name, definitionOf(name, cluster), node, cluster)
}

/** The only node or device that `faults.NAME` can hit, if the target file names one. */
export function targetFaultVictim(name: string, cluster: Pick<Cluster, 'target'>): string | undefined {
  return definitionOf(name, cluster).victim
}

/** A fault with the keys of `faults.NAME`, wherever it is written. */
function faultFrom(name: string, defined: CommandFault, node: NodeLike, { target }: Pick<Cluster, 'target'>): Fault {
  const victim = nodeIn(target, node)
  return faultOf(name, victim, target, {
    title: message('fault.from-target', '{name} on {node}', { name, node: victim.name }),
    defined: { proveUndone: negated(defined.prove ?? '', victim, target), ...defined },
  })
}

/**
 * Moves the primary role with the target file's `faults.switchover`, which gets the candidate as `$HAYWIRE_CANDIDATE`.
 * Healing does not move the role back. Needs `switchover`.
 */
export function switchover(primary: NodeLike, candidate: NodeLike, cluster: Pick<Cluster, 'target'>): Fault {
  const next = nodeIn(cluster.target, candidate)
  const defined = definitionOf(switchoverName, cluster)
  const node = nodeIn(cluster.target, primary)
  const role = questionsFor(cluster.target as GenericTarget, node.name).find(({ key }) => key === 'holds')
  return faultOf(switchoverName, node, cluster.target, {
    title: message('fault.switchover', 'switchover from {node}', { node: nameOf(primary) }),
    defined: {
      prove: negated(role?.command ?? '', node, cluster.target),
      // Even an empty undo ends a root command that is still running.
      ...(isForRoot(defined.do, node, cluster.target) && { undo: nothing }),
      ...defined,
      // If the role comes back, that is a failback for the checks to judge.
      mayEndByItself: true,
    },
    env: { HAYWIRE_CANDIDATE: next.name, HAYWIRE_CANDIDATE_ADDRESS: addressOf(next) },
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
}

function faultOf(name: string, node: TargetNode, target: Target, { title, defined, env }: Details): Fault<CustomFault> {
  const { do: inject, prove = '', undo, proveUndone, effect = 'degraded', victim = node.name, timeout } = defined
  if (victim !== node.name) throw new Error(`the fault ${name} can hit only ${victim}, not ${node.name}`)
  const stepOf = (step: FaultStep): FaultStep => (isForRoot(step, node, target) ? step : longForm(step))
  const isInTarget = Object.hasOwn(faultsOf({ target }), name)
  return {
    kind: customKind.name,
    custom: { name, description: `The commands of ${isInTarget ? `faults.${name} in the target file` : name}.` },
    node: node.name,
    title,
    parameters: {
      commands: {
        inject: stepOf(inject),
        prove: stepOf(prove),
        ...(undo !== undefined && { undo: stepOf(undo) }),
        ...(proveUndone !== undefined && { proveUndone: stepOf(proveUndone) }),
      },
      env: { ...introduction(node), ...env },
      effect: faultEffects[effect],
      timeoutMs: timeout === undefined ? longestTimeoutMs : milliseconds(timeout),
      mayEndByItself: defined.mayEndByItself ?? false,
      module: isInTarget ? `\`faults.${name}\` of the target file` : 'the test plan',
    },
  }
}

function negated(step: FaultStep, node: TargetNode, target: Target): FaultStep {
  return typeof step === 'string' && isForRoot(step, node, target)
    ? negationOf(step)
    : { ...longForm(step), negated: true }
}

function isForRoot(step: FaultStep, node: TargetNode, target: Target): boolean {
  return typeof step === 'string' && hasRootShell(node) && isPlainCommand(step, target, node.name)
}
