// Reads a step's `on`, and says it in words.
import { nameOf } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import { nodeOf } from '../../../own-commands.ts'
import type { SourceOptions } from '../../../scenario/source-steps.ts'
import type { Target, TargetNode } from '../../../target/target.ts'
import type { NamedCheck } from '../../../sources/keys.ts'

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

export function sayOn(on: On, service?: string): string {
  if (service && (on === 'primary' || on === 'standbys'))
    return message('step.on-role-of', '{role} of {service}', { role: nested(sayOn(on)), service })
  if (on === 'primary') return message('step.on-the-primary', 'the primary')
  if (on === 'standbys') return message('step.on-each-standby', 'each standby')
  return on === 'all' ? message('step.on-each-node', 'each node') : on.join(', ')
}
