// A fault that changes fields on a peer's System > Clustering page, as an administrator would.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { message } from '../../../message.ts'
import { ExpresswayConsole } from '../access/console.ts'
import { restartAlarm } from '../peers.ts'
import { restarted } from './restarted.ts'
import { withPages } from './with-pages.ts'
import { storedId } from '../../../history/stored-ids.ts'

/** Field values by label, such as `{ 'Configuration primary': '2' }`. */
export type ClusteringFields = Record<string, string>

interface ChangeClustering {
  fields: ClusteringFields
  /** the previous values, once they have been read */
  before?: ClusteringFields
}

/** Changes fields on a peer's System > Clustering page. Healing restores their old values. */
export function changeClustering(node: NodeLike, fields: ClusteringFields): Fault<ChangeClustering> {
  const values = Object.entries(fields).map(([label, value]) => `${label} = ${value || 'nothing'}`)
  return {
    kind: storedId('fault', 'change-clustering'),
    node: nameOf(node),
    parameters: { fields },
    title: message('fault.save-on-system-clustering', 'save on System > Clustering of {node}: {fields}', {
      node: nameOf(node),
      fields: values.join(', '),
    }),
  }
}

export const changeClusteringKind: FaultKind<ChangeClustering> = {
  name: storedId('fault', 'change-clustering'),
  what: 'Changes fields on a peer’s System > Clustering page. Healing restores their old values.',
  details: 'If a change needs a restart to take effect, so does undoing it.',
  effect: () => 'unharmed',
  needs: [],
  step: faultStep({
    parameters: { field: takes.text, value: takes.text },
    make: (node, { field, value }) => changeClustering(node, { [field]: value }),
  }),

  async prepare({ fields }, node, context) {
    // After the heal, only an alarm tells whether the peer needs a restart.
    await new ExpresswayConsole(context.access).alarms(node, context.signal)
    return { fields, before: await valuesOf(fields, node, context) }
  },

  inject: ({ fields }, node, context) =>
    withPages(node, context, pages => pages.saveClustering(fields, context.signal)),
  prove: ({ fields }, node, context) => areThere(fields, node, context),

  async heal({ before }, node, context) {
    if (before) await withPages(node, context, pages => pages.saveClustering(before, context.signal))
  },

  proveHealed: ({ before }, node, context) =>
    before ? areThere(before, node, context) : Promise.resolve({ proven: true, evidence: 'nothing was saved' }),

  async afterwards(node, { access, signal }) {
    const alarms = await new ExpresswayConsole(access).alarms(node, signal)
    return alarms.includes(restartAlarm) ? restarted(node) : undefined
  },

  plan: ({ fields }, node) => ({
    do: [`on ${node}: System > Clustering, ${JSON.stringify(fields)}, Save`],
    proof: ['the page shows these values'],
  }),

  undo: ({ fields, before }, node) =>
    `on ${node}: System > Clustering, ${Object.keys(fields)
      .map(label => `${label} ${before ? `= ${before[label] ?? ''}` : 'as it was'}`)
      .join(', ')}, Save; then restart if the page asks for it`,
}

async function areThere(fields: ClusteringFields, node: string, context: FaultContext): Promise<Proof> {
  const found = await valuesOf(fields, node, context)
  const others = Object.keys(fields).filter(label => found[label]?.toLowerCase() !== fields[label]?.toLowerCase())
  return others.length === 0
    ? { proven: true, evidence: `the page of ${node} shows the saved values` }
    : { proven: false, why: `the page of ${node} shows ${others.map(each => `${each} = ${found[each]}`).join(', ')}` }
}

function valuesOf(fields: ClusteringFields, node: string, context: FaultContext): Promise<ClusteringFields> {
  return withPages(node, context, pages => pages.clusteringFields(Object.keys(fields), context.signal))
}
