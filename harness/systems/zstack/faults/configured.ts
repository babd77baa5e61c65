// The cluster is given another configuration by its own console, and in the end its old one.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { firstAnswer } from '../../configuration.ts'
import { digestOf, importing, shownBy, type ClusterConfiguration } from '../cluster-configuration.ts'

const shownWithin = '20s'

type Configured = { change: ClusterConfiguration; before?: ClusterConfiguration }

/**
 * Imported on that node; what is not in `change` stays as it is. An empty change imports what there is, and that again in the
 * end, whatever the scenario has imported meanwhile.
 */
export function configured(node: NodeLike, change: ClusterConfiguration): Fault<Configured> {
  const fields = Object.keys(change).join(' and ')
  return {
    kind: 'configured',
    node: nameOf(node),
    parameters: { change },
    title: fields
      ? message('step.zsha-import-config-with-another', 'zsha import-config with another {field} on {node}', {
          field: fields,
          node,
        })
      : message('step.zsha-import-config-with-what-there', 'zsha import-config with what there is on {node}', { node }),
  }
}

export const configuredKind: FaultKind<Configured> = {
  name: 'configured',
  what: 'The cluster gets another configuration (zsha import-config), and its old one again.',
  details: 'A management VM that was started meanwhile keeps the other one.',
  effect: () => 'unharmed',
  needs: ['console'],

  async prepare({ change }, node, { access, signal }) {
    return { change, before: await shownBy(access, node, signal) }
  },

  inject: ({ change, before }, node, { access, signal }) => importing(access, node, { ...before, ...change }, signal),

  prove: ({ change, before }, _node, context) => isShown({ ...before, ...change }, context),
  inForce: ({ change, before }, _node, context) => isShown({ ...before, ...change }, context, '10s'),

  async heal({ before }, _node, { access, signal }) {
    // The node that it was done on may be gone by now.
    if (before) await firstAnswer(access.target, node => importing(access, node, before, signal), signal)
  },

  proveHealed: ({ before }, _node, context) =>
    before ? isShown(before, context) : Promise.resolve({ proven: true, evidence: 'nothing was imported' }),

  undo: (_parameters, node) =>
    `on ${node}: zsha export-config, put the file right, zsha import-config /tmp/current.config.json`,
}

/** By some node: that all do is a promise of the product's, and no part of the fault. */
function isShown(
  expected: ClusterConfiguration,
  { access, signal }: FaultContext,
  within: Duration = shownWithin,
): Promise<Proof> {
  return proofOf(
    eventually(
      'a node shows it',
      async () => {
        const shown = await Promise.allSettled(access.target.nodes.map(({ name }) => shownBy(access, name, signal)))
        const found = shown.findIndex(
          each => each.status === 'fulfilled' && digestOf(each.value) === digestOf(expected),
        )
        const node = access.target.nodes[found]?.name
        return { value: node, satisfied: found >= 0, observed: node ? `${node} shows it` : 'no node shows it' }
      },
      { within, every: '500ms', signal },
    ),
  )
}
