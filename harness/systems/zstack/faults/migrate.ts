// Live-migrates the management VM with `zsha migrate`. It is modelled as a fault so that the checks know that the move
// was requested.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { faultStep, optional, takes } from '../../../fault-step.ts'
import { message, nested } from '../../../message.ts'
import { addressedAs } from '../access/console.ts'

/** Allows for copying several GB of memory over a shared network. */
const commandLimitMs = 110_000

interface Migrate {
  to: string
  /** Whether the command names the destination by its address or by its name. */
  by: 'address' | 'name'
  /** The node that runs the command, if it is not the VM's node. */
  on?: string
  /** The command's argument: the destination's address or name in the cluster's own configuration. */
  target?: string
}

export function migrate(
  from: NodeLike,
  { to, by, on = from }: { to: NodeLike; by: Migrate['by']; on?: NodeLike },
): Fault<Migrate> {
  const elsewhere = nameOf(on) !== nameOf(from)
  const move =
    by === 'name'
      ? message('step.zsha-migrate-from-from-to-name-of-to', 'zsha migrate from {from} to the name of {to}', {
          from,
          to,
        })
      : message('step.zsha-migrate-from-to-address', 'zsha migrate from {from} to the address of {to}', { from, to })
  return {
    kind: 'migrate',
    node: nameOf(from),
    parameters: { to: nameOf(to), by, ...(elsewhere ? { on: nameOf(on) } : {}) },
    title: elsewhere ? message('fault.migrate-on-node', '{move}, on {node}', { move: nested(move), node: on }) : move,
  }
}

export const migrateKind: FaultKind<Migrate> = {
  name: 'migrate',
  graceful: true,
  what: 'Live-migrates the management VM to another node (zsha migrate).',
  details: 'The scenario checks whether the VM moved and what clients saw. Healing does not move it back.',
  effect: () => 'unharmed',
  needs: ['console'],
  step: faultStep({
    handsOver: true,
    parameters: { to: takes.node, by: optional(takes.oneOf('address', 'name')) },
    make: (node, { to, by = 'address' }) => migrate(node, { to, by }),
  }),

  prepare: async (parameters, node, { access, signal }) => ({
    ...parameters,
    target: (await addressedAs(access, node, parameters.to, signal))[parameters.by],
  }),

  async inject({ target, on }, node, { access, signal }) {
    const { stdout, stderr } = await access
      .console(on ?? node)
      .run(`zsha migrate ${target}`, { signal, timeoutMs: commandLimitMs })
    return stdout + stderr
  },

  prove: async () => ({ proven: true, evidence: 'zsha migrate has returned' }),
  heal: async () => undefined,
  proveHealed: async () => ({ proven: true, evidence: 'nothing to undo; the VM stays where it is' }),
  plan: ({ to, by, on }, node) => ({
    do: [`on ${on ?? node}: zsha migrate ${by.toUpperCase()}, with the ${by} of ${to}`],
    proof: ['the command returns'],
  }),

  undo: ({ to }, node) => `nothing to undo; use zsha migrate if you want to move the VM from ${to} back to ${node}`,
}
