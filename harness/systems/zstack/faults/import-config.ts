// Imports a changed cluster configuration with zsha, and restores the original one when healed.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Duration } from '../../../time/duration.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { proofOf } from '../../../faults/on-node.ts'
import { message } from '../../../message.ts'
import { eventually } from '../../../time/eventually.ts'
import { firstAnswer } from '../../contract/configuration.ts'
import { digestOf, importing, shownBy, type ClusterConfiguration } from '../access/cluster-configuration.ts'
import { storedId } from '../../../history/stored-ids.ts'

const shownWithin = '20s'

type ImportConfig = { change: ClusterConfiguration; before?: ClusterConfiguration }

/**
 * Imports the current configuration with `change` applied. Healing restores the original. Pass an empty `change` to get
 * only the restore, for a scenario that imports configurations itself.
 */
export function importConfig(node: NodeLike, change: ClusterConfiguration): Fault<ImportConfig> {
  const fields = Object.keys(change).join(' and ')
  return {
    kind: storedId('fault', 'import-config'),
    node: nameOf(node),
    parameters: { change },
    title: fields
      ? message('step.zsha-import-config-with-another', 'zsha import-config with a changed {field} on {node}', {
          field: fields,
          node,
        })
      : message(
          'step.zsha-import-config-with-what-there',
          'zsha import-config with the current configuration on {node}',
          { node },
        ),
  }
}

export const importConfigKind: FaultKind<ImportConfig> = {
  name: storedId('fault', 'import-config'),
  what: 'Imports a changed configuration (zsha import-config). Healing restores the original.',
  details: 'A management VM that started in the meantime keeps the changed configuration.',
  effect: () => 'unharmed',
  needs: ['console'],
  step: faultStep({
    parameters: { key: takes.text, value: takes.text },
    make: (node, { key, value }) => importConfig(node, { [key]: /^\d+$/.test(value) ? Number(value) : value }),
  }),

  async prepare({ change }, node, { access, signal }) {
    return { change, before: await shownBy(access, node, signal) }
  },

  inject: ({ change, before }, node, { access, signal }) => importing(access, node, { ...before, ...change }, signal),

  prove: ({ change, before }, _node, context) => isShown({ ...before, ...change }, context),
  inForce: ({ change, before }, _node, context) => isShown({ ...before, ...change }, context, { within: '10s' }),

  async heal({ before }, _node, { access, signal }) {
    // Use any node, because the original one may be down by now.
    if (before) await firstAnswer(access.target, node => importing(access, node, before, signal), signal)
  },

  proveHealed: ({ before }, _node, context) =>
    before
      ? isShown(before, context, { byMost: true })
      : Promise.resolve({ proven: true, evidence: 'nothing was imported' }),

  plan: ({ change }, node) => ({
    do: [`on ${node}: zsha import-config FILE, with the current configuration and ${JSON.stringify(change)}`],
    proof: ['the nodes show the new configuration'],
    undo: [`on ${node}: zsha import-config FILE, with the former configuration`],
  }),

  undo: (_parameters, node) =>
    `on ${node}: zsha export-config, correct the file, zsha import-config /tmp/current.config.json`,
}

/** One node is enough to prove the fault. Whether all nodes show the configuration is a check on the product. */
function isShown(
  expected: ClusterConfiguration,
  { access, signal }: FaultContext,
  { within = shownWithin, byMost = false }: { within?: Duration; byMost?: boolean } = {},
): Promise<Proof> {
  return proofOf(
    eventually(
      'a node shows the configuration',
      async () => {
        const shown = await Promise.allSettled(access.target.nodes.map(({ name }) => shownBy(access, name, signal)))
        const agrees = shown.map(each =>
          each.status === 'fulfilled' ? digestOf(each.value) === digestOf(expected) : undefined,
        )
        const found = agrees.indexOf(true)
        const node = access.target.nodes[found]?.name
        // A node that was away during the import shows the former configuration, whether or not it was restored.
        const others = agrees.filter(one => one === false).length
        if (byMost && others > agrees.filter(Boolean).length)
          return { value: node, satisfied: false, observed: 'most nodes show another configuration' }
        return { value: node, satisfied: found >= 0, observed: node ? `${node} shows it` : 'no node shows it' }
      },
      { within, every: '500ms', signal },
    ),
  )
}
