// Assertions about the form on System > Clustering: its fields, and the values that it rejects.
import type { ClusterNode } from '../../../cluster.ts'
import { message, nested } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import type { Expressway } from './expectations.ts'
import { documentedFields } from '../access/clustering-fields.ts'
import type { ClusteringFields } from '../faults/change-clustering.ts'
import { nodeAt } from '../peers.ts'
import { attemptToRead, Unreadable, unreadableIn } from '../../../unreadable.ts'

const seventh = 'Peer 7 address'
const noDagger = 'no † on per-peer settings'

/**
 * Expects System > Clustering to have the documented fields, no seventh peer, and each peer's state and certificate.
 */
export async function expectClusteringPage(expressway: Expressway, node: ClusterNode): Promise<void> {
  const { target } = expressway.cluster
  const stateOf = (address: string): RegExp => (nodeAt(address, target) === node.name ? /^This system/ : /^Active/)
  await expressway.story.expect(message('step.system-clustering', 'System > Clustering of {node}', { node }), {
    check: 'gui-as-documented',
    needs: ['clustering-page'],
    expected: 'the documented fields, six peer fields, and a certificate status and state beside each listed peer',
    rows: ['EXP-02', 'EXP-16', 'EXP-21', 'EXP-29'],
    look: async signal => {
      const page = await expressway.pagesOf(node).clusteringLayout(signal, [...documentedFields, seventh])
      const unread = unreadableIn(page)
      const [peers, certificates] = [attemptToRead(() => page.peers), attemptToRead(() => page.certificates)]
      const shown = peers instanceof Unreadable ? undefined : Object.entries(peers)
      const isCertified = (address: string): boolean => certificates instanceof Unreadable || address in certificates
      const wrong = [
        ...(page.labels.includes(seventh) ? ['a seventh peer'] : []),
        ...(page.marksOwn || !target.twin ? [] : [noDagger]),
        ...(shown?.length === 0 ? ['no peer'] : []),
        ...(shown ?? []).flatMap(([address, state]) =>
          stateOf(address).test(state) && isCertified(address) ? [] : [`${address}: ${state}`],
        ),
      ]
      if (wrong.length > 0) return { value: page, satisfied: false, observed: wrong.join(', ') }
      const missing = documentedFields.filter(label => !page.labels.includes(label))
      if (missing.length > 0) throw new Unreadable(`the page has no field ${missing.join(', ')}. Set \`labels\`.`)
      const doubt = peers instanceof Unreadable ? peers : unread.find(({ isLeftOut }) => !isLeftOut)
      if (doubt) throw doubt
      return {
        value: page,
        satisfied: true,
        observed: `all fields; ${(shown ?? []).map(([address, state]) => `${address}: ${state}`).join(', ')}`,
        // A real peer may mark them with a picture.
        leftOut: [...unread, ...(page.marksOwn ? [] : [new Unreadable(`the page shows ${noDagger}`)])],
      }
    },
  })
}

/** Expects the same System > Clustering fields on all `nodes`: addresses and their order, primary, name and modes. */
export async function expectSameFields(
  expressway: Expressway,
  nodes: readonly ClusterNode[],
  options: ExpectOptions = {},
): Promise<void> {
  const { story, timeouts } = expressway
  await story.expect(
    message('step.same-clustering-fields', 'System > Clustering is the same on {count} peers', {
      count: nodes.length,
    }),
    {
      check: 'configuration-follows-the-primary',
      needs: ['clustering-page'],
      expected: `the same values on ${nodes.join(', ')}`,
      within: timeouts.copy,
      rows: ['EXP-26'],
      ...options,
      every: '500ms',
      look: async signal => {
        const pages = await Promise.all(
          nodes.map(node => expressway.pagesOf(node).clusteringFields(documentedFields, signal)),
        )
        const [first = {}] = pages
        const others = documentedFields.filter(label => pages.some(page => page[label] !== first[label]))
        const said = others.map(label => `${label}: ${pages.map(page => page[label] || 'nothing').join(' and ')}`)
        return { value: others, satisfied: others.length === 0, observed: said.join(', ') || 'the same values' }
      },
    },
  )
}

/**
 * Expects System > Clustering to reject these fields with a reason. Runs only on a twin: no document says that a real
 * peer rejects them, and one that saves them changes the whole cluster.
 */
export async function expectNotSaved(
  expressway: Expressway,
  node: ClusterNode,
  fields: ClusteringFields,
  { what, rows }: { what: string; rows: string[] },
): Promise<void> {
  if (!expressway.cluster.target.twin) {
    await expressway.story.step(`skipped on a real cluster, which might accept it: save ${what}`, async () => undefined)
    return
  }
  const pages = expressway.pagesOf(node)
  const labels = Object.keys(fields)
  await expressway.story.expect(
    message('step.cannot-be-saved', '{what} cannot be saved on {node}', { what: nested(what), node }),
    {
      check: 'gui-as-documented',
      expected: 'the fields are unchanged, and the page gives a reason',
      rows,
      acts: true,
      look: async signal => {
        const before = await pages.clusteringFields(labels, signal)
        const said = await pages.saveClustering(fields, signal)
        const after = await pages.clusteringFields(labels, signal)
        const kept = labels.every(label => after[label] === before[label])
        if (!kept) await pages.saveClustering(before, signal)
        return {
          value: said,
          satisfied: kept && said !== '',
          observed: kept ? `not saved: ${said || 'no message'}` : 'it was saved',
        }
      },
    },
  )
}
