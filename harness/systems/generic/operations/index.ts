// Faults that the target file defines as commands, such as a switchover or maintenance mode.
import { dataNodesOf } from '../../../target/target.ts'
import type { Feature } from '../feature.ts'
import { switchoverName, targetFaultNames } from './faults.ts'
import { faultsSchema, unknownMachinesIn } from './schema.ts'
import { topics } from './topics.ts'
import { tryFault } from './trials.ts'

export const operations: Feature = {
  keys: {
    faults: faultsSchema
      .optional()
      .describe('Your own faults, by name. `switchover` moves the primary role to another node.'),
  },
  validate(target, wrong) {
    for (const [name, defined] of Object.entries(target.faults ?? {}))
      for (const [path, message] of unknownMachinesIn(defined, target)) wrong(['faults', name, ...path], message)
  },
  capabilities: {
    switchover: {
      has: ({ faults, nodes }) => faults?.[switchoverName] !== undefined && dataNodesOf(nodes).length > 1,
      called: 'switchover command or no standby (add `faults.switchover`)',
      remedy: {
        name: 'a command that moves the primary role to another node (`faults.switchover`)',
        apply: target => ({ ...target, faults: { ...target.faults, [switchoverName]: { do: ':' } } }),
      },
    },
    'target-faults': {
      has: target => targetFaultNames({ target }).length > 0,
      called: 'faults of its own (add `faults`)',
      remedy: {
        name: 'commands that cause and undo a fault of your own (`faults`)',
        apply: target => ({ ...target, faults: { ...target.faults, own: { do: ':', prove: ':', undo: ':' } } }),
      },
    },
  },
  topics,
  trials: ({ faults = {} }) =>
    Object.keys(faults).map(name => ({
      key: `faults.${name}`,
      see: (access, signal) => tryFault(name, access, signal),
    })),
}
