// The management VM moves to another node while it runs, by the product's own console: `zsha migrate`. Nothing breaks, but
// whoever judges the run has to know that the move was asked for.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { message, nested } from '../../../message.ts'
import { addressedAs } from '../console.ts'

/** Some GB of memory through a network that others use too. */
const commandLimitMs = 110_000

interface Migrate {
  to: string
  /** how the console is told the node */
  by: 'address' | 'name'
  /** the node on which it is entered, where that is not the VM's own */
  on?: string
  /** that word, by the cluster's own configuration */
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
  what: 'The management VM is asked to move to another node while it runs (zsha migrate).',
  details: 'Whether it did, and what clients noticed, is for the scenario to say. Nothing moves it back.',
  effect: () => 'unharmed',
  needs: ['console'],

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

  prove: async () => ({ proven: true, evidence: 'the console has answered' }),
  heal: async () => undefined,
  proveHealed: async () => ({ proven: true, evidence: 'nothing of it is in force: the VM stays where it is' }),
  undo: ({ to }, node) => `nothing has to be undone; zsha migrate moves the VM from ${to} back to ${node}`,
}
