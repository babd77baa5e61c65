// Stops the management VM from outside, with `virsh destroy` on its node.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { asRoot, proofOf } from '../../../faults/on-node.ts'
import { eventually } from '../../../time/eventually.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { rootRuns } from '../../../faults/planned.ts'

/** The VM's libvirt domain name, which is the same on every node. */
const domain = 'ZStack Management Node VM'
const goneWithin = '10s'

/** The libvirt id of the VM before it is stopped. */
type VirshDestroy = { id?: string }

/** Kills the management VM with `virsh destroy` on the node that runs it. */
export function virshDestroy(node: NodeLike): Fault<VirshDestroy> {
  return { kind: 'virsh-destroy', node: nameOf(node), parameters: {}, title: commandOn('virsh destroy', node) }
}

export const virshDestroyKind: FaultKind<VirshDestroy> = {
  name: 'virsh-destroy',
  what: 'Stops the management VM from outside (virsh destroy).',
  details: 'The HA suite must restart it.',
  effect: () => 'hurt',
  needs: ['root-shell'],
  step: { make: node => virshDestroy(node) },

  async prepare(_parameters, node, context) {
    const id = await running(node, context)
    if (id === undefined) throw new Error(`virsh list on ${node} does not show a running management VM`)
    return { id }
  },

  async inject(_parameters, node, context) {
    await asRoot(node, `virsh destroy '${domain}'`, context)
  },

  prove: ({ id }, node, context) =>
    proofOf(
      eventually(
        'the management VM has stopped',
        async () => {
          const now = await running(node, context)
          const observed = now === id ? 'it is still running' : now === undefined ? 'it is off' : 'it has restarted'
          return { value: now, satisfied: now !== id, observed }
        },
        { within: goneWithin, every: '100ms', signal: context.signal },
      ),
    ),

  heal: async () => undefined,
  proveHealed: async () => ({ proven: true, evidence: 'nothing to undo; the HA suite restarts the VM' }),
  plan: (_parameters, node) => ({
    do: [rootRuns(node, `virsh destroy '${domain}'`)],
    proof: [`the VM is off or has restarted within ${goneWithin}`],
  }),

  undo: (_parameters, node) => `nothing to undo on ${node}: the HA suite restarts the VM`,
}

async function running(node: string, context: FaultContext): Promise<string | undefined> {
  const listed = await asRoot(node, 'virsh list', context)
  return new RegExp(`^\\s*(\\d+)\\s+${domain}\\s`, 'm').exec(listed)?.[1]
}
