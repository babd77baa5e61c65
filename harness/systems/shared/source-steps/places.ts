// Finds the nodes that a step's `on` means at this moment.
import type { ScenarioView } from '../../../check.ts'
import { ended, faultsOf } from '../../../checks/analysis/faults.ts'
import { fencingsOf } from '../../../checks/analysis/fencings.ts'
import { isDown, sparesAny } from '../../../checks/analysis/losses.ts'
import { nameOf } from '../../../cluster.ts'
import type { Effect } from '../../../history/history.ts'
import { message } from '../../../message.ts'
import { nodeOf } from '../../../own-commands.ts'
import type { SourceOptions } from '../../../scenario/source-steps.ts'
import type { Target, TargetNode } from '../../../target/target.ts'
import type { NamedCheck } from '../../generic/inspections/keys.ts'
import type { Reach } from '../../generic/inspections/named-check.ts'

export type On = NonNullable<NamedCheck['on']>

const roles = ['primary', 'standbys', 'all'] as const

/** A role, or the names of machines. Throws if the target lacks one of them. */
export function parseOn(on: NonNullable<SourceOptions['on']>, target: Target): On {
  const role = roles.find(one => one === on)
  if (role) return role
  const names = [on].flat().map(node => machineNamed(nameOf(node), target).name)
  if (names.length === 0) throw new TypeError('`on` is an empty list, so the step would do nothing')
  return [...new Set(names)]
}

export function machineNamed(name: string, target: Target): TargetNode {
  const machine = nodeOf(target, name)
  if (machine) return machine
  const known = [...target.nodes.map(nameOf), ...roles].join(', ')
  throw new TypeError(`there is no node ${JSON.stringify(name)}. Use one of: ${known}`)
}

export function sayOn(on: On): string {
  if (on === 'primary') return message('step.on-the-primary', 'the primary')
  if (on === 'standbys') return message('step.on-each-standby', 'each standby')
  return on === 'all' ? message('step.on-each-node', 'each node') : on.join(', ')
}

/** Leaves out the nodes that are off, frozen, isolated, stopped or fenced. */
export function reachIn(view: ScenarioView, { nodes }: Target): Reach {
  const active = faultsOf(view).filter(fault => ended(fault) === Infinity)
  const effectsOn = ({ name }: TargetNode): Effect[] =>
    active.flatMap(({ node, effect }) => (node === name && effect !== 'unharmed' ? effect : []))
  // A node that has lost only some of its networks may still be the primary.
  const isIsolated = ({ name, addresses }: TargetNode): boolean =>
    active.some(
      ({ node, effect, drops }) =>
        node === name && effect === 'cut-off' && !sparesAny(drops?.networks, Object.keys(addresses)),
    )
  const isAway = (node: TargetNode): boolean =>
    isIsolated(node) ||
    effectsOn(node).some(effect => isDown(effect) || effect === 'stopped') ||
    fencingsOf(view).some(fencing => fencing.node === node.name && active.some(({ began }) => began < fencing.by))
  const present = nodes.filter(node => !isAway(node))
  return {
    intact: present.filter(node => effectsOn(node).length === 0),
    impaired: present.filter(node => effectsOn(node).length > 0),
  }
}
