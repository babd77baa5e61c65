// Stops the management VM from outside, with `virsh destroy` on its node.
import { quote } from '../../../access.ts'
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind } from '../../../fault.ts'
import { asRoot, proofOf } from '../../../faults/on-node.ts'
import { eventually } from '../../../time/eventually.ts'
import { commandOn } from '../../../scenario/titles.ts'
import { rootRuns } from '../../../faults/planned.ts'
import type { Target } from '../../../target/target.ts'
import { wordingOf } from '../../contract/labels.ts'
import { allWords } from '../labels.ts'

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
    const domain = `"${domainOf(context.access.target)}" (the label \`vmDomain\`)`
    if (id === undefined) throw new Error(`virsh list on ${node} does not show a running management VM ${domain}`)
    return { id }
  },

  async inject(_parameters, node, context) {
    await asRoot(node, destroying(context.access.target), context)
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
  plan: (_parameters, node, target) => ({
    do: [rootRuns(node, destroying(target))],
    proof: [`the VM is off or has restarted within ${goneWithin}`],
  }),

  undo: (_parameters, node) => `nothing to undo on ${node}: the HA suite restarts the VM`,
}

const domainOf = (target: Target): string => wordingOf(allWords, target).vmDomain[0]
const destroying = (target: Target): string => `virsh destroy ${quote(domainOf(target))}`

/** The id of the VM with exactly that name. Two spaces or the state follow it. */
async function running(node: string, context: FaultContext): Promise<string | undefined> {
  const listed = await asRoot(node, 'virsh list', context)
  const domain = RegExp.escape(domainOf(context.access.target))
  return new RegExp(String.raw`^\s*(\d+)\s+${domain}(?:\s\s|\s\S+\s*$)`, 'm').exec(listed)?.[1]
}
