// The management VM is ended from outside, by the tool that its node has for virtual machines.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { asRoot, proofOf } from '../../../faults/on-node.ts'
import { eventually } from '../../../time/eventually.ts'
import { commandOn } from '../../titles.ts'

/** As libvirt knows it on every node. */
const domain = 'ZStack Management Node VM'
const goneWithin = '10s'

/** Which run of the VM is to end, by libvirt's number. */
type VirshDestroy = { id?: string }

/** Kills the management VM with `virsh destroy` on the node that runs it. */
export function virshDestroy(node: NodeLike): Fault<VirshDestroy> {
  return { kind: 'virsh-destroy', node: nameOf(node), parameters: {}, title: commandOn('virsh destroy', node) }
}

export const virshDestroyKind: FaultKind<VirshDestroy> = {
  name: 'virsh-destroy',
  what: 'The management VM is ended from outside (virsh destroy).',
  details: 'The product has to start it again.',
  effect: () => 'hurt',
  needs: ['root-shell'],

  async prepare(_parameters, node, context) {
    const id = await running(node, context)
    if (id === undefined) throw new Error(`the management VM does not run on ${node}, by virsh list`)
    return { id }
  },

  async inject(_parameters, node, context) {
    await asRoot(node, `virsh destroy '${domain}'`, context)
  },

  prove: ({ id }, node, context) =>
    proofOf(
      eventually(
        'that run of the management VM has ended',
        async () => {
          const now = await running(node, context)
          const observed = now === id ? 'it still runs' : now === undefined ? 'it is off' : 'it has started anew'
          return { value: now, satisfied: now !== id, observed }
        },
        { within: goneWithin, every: '100ms', signal: context.signal },
      ),
    ),

  heal: async () => undefined,
  proveHealed: async () => ({ proven: true, evidence: 'nothing of it lasts; the product starts the VM again' }),
  undo: (_parameters, node) => `nothing is left to undo on ${node}: the product starts the VM again`,
}

async function running(node: string, context: FaultContext): Promise<string | undefined> {
  const listed = await asRoot(node, 'virsh list', context)
  return new RegExp(`^\\s*(\\d+)\\s+${domain}\\s`, 'm').exec(listed)?.[1]
}
