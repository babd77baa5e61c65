// The management VM is switched off from inside, as its administrator does it for a new configuration to take effect.
import { AccessError } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { bootOf, inVm } from '../vm-login.ts'

/** A real one stops its services first. */
const goneWithin = '90s'

/** Which start of the VM is to end. */
type HaltVm = { boot?: string }

/** Powers off the management VM from inside, with `halt -p`. */
export function haltVm(runsOn: NodeLike): Fault<HaltVm> {
  return {
    kind: 'halt-vm',
    node: nameOf(runsOn),
    parameters: {},
    title: message('fault.halt-p-in-management-vm', 'halt -p in the management VM'),
  }
}

export const haltVmKind: FaultKind<HaltVm> = {
  name: 'halt-vm',
  what: 'The management VM is switched off from inside (halt -p).',
  details: 'The product has to start it again.',
  effect: () => 'hurt',
  needs: ['vm-login'],

  async prepare(_parameters, _node, context) {
    const boot = await bootOf(context)
    if (boot === undefined) throw new Error('nobody can log in to the management VM')
    return { boot }
  },

  async inject(_parameters, _node, context) {
    try {
      await inVm('halt -p', context)
    } catch (error) {
      // It may end before it has answered.
      if (!(error instanceof AccessError)) throw error
    }
  },

  prove: ({ boot }, _node, context) =>
    proofOf(
      eventually(
        'the management VM is off',
        async () => {
          const now = await bootOf(context)
          const observed =
            now === boot ? 'it still runs' : now === undefined ? 'nobody can log in' : 'it has started anew'
          return { value: now, satisfied: now !== boot, observed }
        },
        { within: goneWithin, every: '200ms', signal: context.signal },
      ),
    ),

  heal: async () => undefined,
  proveHealed: async () => ({ proven: true, evidence: 'nothing of it lasts; the product starts the VM again' }),
  undo: (_parameters, node) => `nothing is left to undo on ${node}: the product starts the VM again`,
}
