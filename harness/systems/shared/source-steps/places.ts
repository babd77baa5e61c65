// Finds the nodes that a step's `on` means at this moment.
import type { ScenarioView } from '../../../check.ts'
import { ended, faultsOf, type FaultTimeline } from '../../../checks/analysis/faults.ts'
import { fencingsOf } from '../../../checks/analysis/fencings.ts'
import { isDown, sparesAny } from '../../../checks/analysis/losses.ts'
import { nameOf } from '../../../cluster.ts'
import type { Effect } from '../../../history/history.ts'
import { message } from '../../../message.ts'
import { nodeOf } from '../../../own-commands.ts'
import type { SourceOptions } from '../../../scenario/source-steps.ts'
import { addressOf, type Target, type TargetNode } from '../../../target/target.ts'
import type { NamedCheck } from '../../../sources/keys.ts'
import type { Reach } from '../../../sources/where.ts'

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
  const isCut = ({ name }: TargetNode, kind: Effect, covers: (drops: FaultTimeline['drops']) => boolean): boolean =>
    active.some(({ node, effect, drops }) => node === name && effect === kind && covers(drops))
  // A node that has lost only some of its networks may still be the primary.
  const isIsolated = (node: TargetNode): boolean =>
    isCut(node, 'cut-off', drops => !sparesAny(drops?.networks, Object.keys(node.addresses)))
  const isAway = (node: TargetNode): boolean =>
    isIsolated(node) ||
    effectsOn(node).some(effect => isDown(effect) || effect === 'stopped') ||
    fencingsOf(view).some(fencing => fencing.node === node.name && active.some(({ began }) => began < fencing.by))
  const present = nodes.filter(node => !isAway(node))
  const withoutClients = present.filter(node =>
    isCut(node, 'cut-off', drops => drops?.networks?.some(name => node.addresses[name] === addressOf(node)) ?? false),
  )
  const intact = present.filter(node => effectsOn(node).length === 0)
  const outvoted = present.filter(
    node =>
      2 * intact.length > nodes.length &&
      isCut(
        node,
        'cut-apart',
        drops =>
          !sparesAny(drops?.peers, intact.map(nameOf)) && !sparesAny(drops?.networks, Object.keys(node.addresses)),
      ),
  )
  return {
    intact,
    impaired: present.filter(node => effectsOn(node).length > 0),
    sidelined: [...withoutClients, ...outvoted].map(nameOf),
  }
}
