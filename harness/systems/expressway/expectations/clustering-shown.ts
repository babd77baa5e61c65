// Assertions about the cluster as its peers show it: the primary, the connected peers and their certificates.
import type { ClusterNode } from '../../../cluster.ts'
import { listed, message } from '../../../message.ts'
import type { ExpectOptions } from '../../shared/expectations.ts'
import { chosen, type BySome, type Nodes, type ExpectedSurface } from './surfaces.ts'
import type { Expressway } from './expectations.ts'
import { modeField, primaryField } from '../access/clustering-fields.ts'
import { inTouchBy, nodeAt, resolvedIn } from '../peers.ts'
import { clusterSettingsOn } from '../access/settings.ts'
import { peersByRest, primaryByXml } from '../access/api.ts'
import { attemptToRead, ifChecked, Unreadable } from '../../../unreadable.ts'
import { countIn, knownWord } from '../parse/wording.ts'

/** Expects each of `nodes` to show `primary` as the configuration primary, in the console, web UI and XML. */
export async function expectPrimary(
  expressway: Expressway,
  nodes: Nodes,
  primary: ClusterNode,
  options: ExpectOptions,
): Promise<void> {
  const { cluster, console, timeouts } = expressway
  const wanted = await expressway.numberOf(primary)
  await expressway.bySurface(nodes, {
    title: node =>
      message('step.calls-configuration-primary', '{node} shows {other} as the configuration primary', {
        node,
        other: primary,
      }),
    check: 'configuration-follows-the-primary',
    expected: `peer ${wanted}`,
    within: timeouts.copy,
    ...options,
    surfaces: {
      console: ['cluster-settings', async (node, signal) => (await clusterSettingsOn(console, node, signal)).primary],
      page: [
        'clustering-page',
        async (node, signal) =>
          countIn((await expressway.pagesOf(node).clusteringFields([primaryField], signal))[primaryField] ?? ''),
      ],
      XML: ['cluster-settings-by-xml', (node, signal) => primaryByXml(node, cluster.access, signal)],
    },
    judge: number => ({ satisfied: number === wanted, observed: `peer ${number}` }),
  })
}

/** Expects each of `nodes` to be connected to all the others in the console and web UI, with the database active. */
export async function expectGreen(
  expressway: Expressway,
  nodes: readonly ClusterNode[],
  options: ExpectOptions = {},
): Promise<void> {
  const { cluster, console, timeouts } = expressway
  await expressway.bySurface(nodes, {
    title: node => message('step.in-touch-with-every-peer', '{node} is connected to every peer', { node }),
    check: 'configuration-follows-the-primary',
    expected: message('reason.peers-all-of-them-active', '{number} peers, all active', {
      number: nodes.length,
    }),
    within: timeouts.healthy,
    ...options,
    surfaces: {
      console: [
        'peers-by-console',
        async (node, signal) => ({
          peers: inTouchBy(await console.peers(node, signal), node.name, cluster.target),
          database: 'Active' as string | undefined,
        }),
      ],
      page: [
        'clustering-page',
        async (node, signal) => {
          const shown = await expressway.pagesOf(node).clustering(signal)
          const peers = inTouchBy(shown.peers, node.name, cluster.target)
          // A lost peer is a failure, whatever the page says about the database.
          const read = Object.values(peers).every(Boolean) ? ifChecked : attemptToRead
          const database = read(() => shown.database)
          return { peers, database: typeof database === 'string' ? database : undefined }
        },
      ],
    },
    judge: ({ peers, database }) => {
      const said = Object.entries(peers).map(([peer, inTouch]) => `${peer} ${inTouch ? 'is' : 'is not'} connected`)
      // A peer need not list itself.
      return {
        satisfied:
          said.length >= nodes.length - 1 && Object.values(peers).every(Boolean) && (database ?? 'Active') === 'Active',
        observed: `${said.join(', ')}; the database is ${database ?? 'not read'}`,
      }
    },
  })
}

/** Expects none of `nodes` to show a lost peer as active, in the console and web UI or only in those named in `by`. */
export async function expectOutOfTouch(
  expressway: Expressway,
  nodes: Nodes,
  lost: readonly ClusterNode[],
  { by, ...options }: ExpectOptions & BySome,
): Promise<void> {
  const { cluster, console, timeouts } = expressway
  await expressway.bySurface(nodes, {
    title: node =>
      message('step.out-of-touch', '{node} has lost contact with {others}', {
        node,
        others: listed(lost),
      }),
    check: 'configuration-follows-the-primary',
    expected: 'no lost peer is shown as active',
    within: timeouts.silence,
    ...options,
    surfaces: chosen(
      {
        console: [
          'peers-by-console',
          async (node, signal) => inTouchBy(await console.peers(node, signal), node.name, cluster.target),
        ],
        page: [
          'clustering-page',
          async (node, signal) =>
            inTouchBy((await expressway.pagesOf(node).clustering(signal)).peers, node.name, cluster.target),
        ],
      } satisfies Record<string, ExpectedSurface<Record<string, boolean>>>,
      by,
    ),
    judge: peers => {
      const shown = lost.filter(({ name }) => name in peers)
      return {
        satisfied: shown.length === lost.length && shown.every(({ name }) => !peers[name]),
        observed:
          shown.map(({ name }) => `${name} ${peers[name] ? 'is' : 'is not'} connected`).join(', ') ||
          'they are not listed',
      }
    },
  })
}

/** Expects the Clustering page of every peer to show this TLS verification mode. */
export async function expectModeEverywhere(
  expressway: Expressway,
  mode: 'Permissive' | 'Enforce',
  options: ExpectOptions,
): Promise<void> {
  await expressway.bySurface(expressway.cluster.nodes, {
    title: node => message('step.has-tls-verification-mode', '{node} has TLS verification mode {mode}', { node, mode }),
    check: 'configuration-follows-the-primary',
    expected: mode,
    within: expressway.timeouts.copy,
    ...options,
    surfaces: {
      page: [
        'clustering-page',
        async (node, signal) =>
          knownWord((await expressway.pagesOf(node).clusteringFields([modeField], signal))[modeField] ?? '', [
            'Permissive',
            'Enforce',
          ]),
      ],
    },
    judge: seen => ({ satisfied: seen === mode, observed: seen }),
  })
}

/** Expects the Clustering page of `node` to show a matching state beside `address`. */
export async function expectState(
  expressway: Expressway,
  node: ClusterNode,
  address: string,
  state: RegExp,
  options: ExpectOptions,
): Promise<void> {
  await expressway.story.expect(
    message('step.what-says', 'the state of {other} as shown on {node}', { node, other: address }),
    {
      check: 'gui-as-documented',
      needs: ['clustering-page'],
      expected: state.source,
      within: expressway.timeouts.healthy,
      ...options,
      every: '500ms',
      look: async signal => {
        const { peers } = await expressway.pagesOf(node).clustering(signal)
        return matched(peers[address], state)
      },
    },
  )
}

/** Expects the Clustering page of `node` to show a matching status for the certificate of `other`. */
export async function expectCertificate(
  expressway: Expressway,
  node: ClusterNode,
  other: ClusterNode,
  judgement: RegExp,
  options: ExpectOptions,
): Promise<void> {
  const { cluster, timeouts, story } = expressway
  await story.expect(
    message('step.what-says-of-certificate', 'the certificate status of {other} as shown on {node}', { node, other }),
    {
      check: 'gui-as-documented',
      needs: ['clustering-page'],
      expected: judgement.source,
      within: timeouts.healthy,
      ...options,
      every: '500ms',
      look: async signal => {
        const { certificates } = await expressway.pagesOf(node).clustering(signal)
        const address = Object.keys(certificates).find(each => nodeAt(each, cluster.target) === other.name)
        return matched(certificates[address ?? ''], judgement)
      },
    },
  )
}

/** If the state is the wanted one, the words after it are only wording, unless they give an address. */
function matched(seen: string | undefined, wanted: RegExp) {
  const [state] = /^\w+/.exec(seen ?? '') ?? []
  if (seen && state && !wanted.test(seen) && wanted.source.startsWith(`^${state}`) && resolvedIn(seen) === undefined)
    throw new Unreadable(`the page shows ${JSON.stringify(seen)}, without the details that are expected`)
  return { value: seen, satisfied: wanted.test(seen ?? ''), observed: seen ?? 'nothing' }
}

/** Expects the REST API to list the same peer addresses as the console, in the same order. */
export async function expectPeersByRest(expressway: Expressway, node: ClusterNode): Promise<void> {
  const expected = await expressway.addresses(node)
  await expressway.story.expect(
    message('step.peers-that-rest-lists', 'the peers that the REST API of {node} lists', { node }),
    {
      check: 'console-as-documented',
      needs: ['peers-by-rest'],
      expected: expected.join(', '),
      look: async signal => {
        const found = await peersByRest(node, expressway.cluster.target, signal)
        return { value: found, satisfied: found.join() === expected.join(), observed: found.join(', ') || 'none' }
      },
    },
  )
}
