// Halts the management VM from inside, as an administrator does to apply a new configuration.
import { isUnanswered } from '../../../running-actions.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultKind } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { bootOf, inVm } from '../access/vm-login.ts'

/** A real management VM stops its services first. */
const goneWithin = '90s'

/** The boot id of the VM before it is halted. */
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
  what: 'Halts the management VM from inside (halt -p).',
  details: 'The HA suite must restart it.',
  effect: () => 'hurt',
  needs: ['vm-login'],
  step: { make: node => haltVm(node) },

  async prepare(_parameters, _node, context) {
    const boot = await bootOf(context)
    if (boot === undefined)
      throw new Error('cannot log in to the management VM. Check `managementVm.ssh` in the target file.')
    return { boot }
  },

  async inject(_parameters, _node, context) {
    try {
      await inVm('halt -p', context)
    } catch (error) {
      // The VM may go down before the command returns.
      if (!isUnanswered(error)) throw error
    }
  },

  prove: ({ boot }, _node, context) =>
    proofOf(
      eventually(
        'the management VM is off',
        async () => {
          const now = await bootOf(context)
          const observed =
            now === boot ? 'it is still running' : now === undefined ? 'it accepts no login' : 'it has restarted'
          return { value: now, satisfied: now !== boot, observed }
        },
        { within: goneWithin, every: '200ms', signal: context.signal },
      ),
    ),

  heal: async () => undefined,
  proveHealed: async () => ({ proven: true, evidence: 'nothing to undo; the HA suite restarts the VM' }),
  plan: () => ({
    do: ['as root in the management VM: halt -p'],
    proof: [`the VM is off or has restarted within ${goneWithin}`],
  }),

  undo: (_parameters, node) => `nothing to undo on ${node}: the HA suite restarts the VM`,
}
