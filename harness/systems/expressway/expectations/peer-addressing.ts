// Asserts how peers address each other: by public addresses, through DNS and over IPv6. Changes nothing.
import { BlockList, isIP, isIPv6 } from 'node:net'
import type { ClusterNode } from '../../../cluster.ts'
import { message } from '../../../message.ts'
import { expectIfApplicable, unless, type Finding } from '../../../scenario/steps/if-applicable.ts'
import type { Expressway } from './expectations.ts'
import { developerLines } from './logged.ts'
import { nodeAt, resolvedIn } from '../peers.ts'
import { systemUnit } from '../access/system-unit.ts'
import { wordIn } from '../parse/wording.ts'

/** Expects the addressing that Cisco's document describes for the cluster's kind of peers and its IP version. */
export async function expectAddressing(expressway: Expressway): Promise<void> {
  const { story } = expressway
  const check = 'gui-as-documented'
  await expectIfApplicable(
    story,
    message('step.clustered-by-public-address', 'peers with one network card are clustered by their public addresses'),
    {
      check,
      expected: 'each peer is active at its public address',
      rows: ['EXP-13'],
      find: signal => findPublic(expressway, { byDns: false }, signal),
    },
  )
  await expectIfApplicable(
    story,
    message('step.clustered-by-dns', 'peers with one network card are clustered using DNS'),
    {
      check,
      expected: 'each peer’s name resolves to its public address, at which it is active',
      rows: ['EXP-47'],
      find: signal => findPublic(expressway, { byDns: true }, signal),
    },
  )
  await expectIfApplicable(story, message('step.clustered-over-ipv6', 'the peers are connected over IPv6'), {
    check,
    expected: 'each peer is active at an IPv6 address',
    rows: ['EXP-85'],
    find: signal => findIpv6(expressway, signal),
  })
  await expectIfApplicable(
    story,
    message('step.dns-retry', 'the interval at which peers retry names that failed DNS'),
    {
      check: 'console-as-documented',
      expected: `Queue-Time-ms="${retryMs}" in the developer log`,
      rows: ['EXP-82'],
      find: signal => findRetry(expressway, signal),
    },
  )
}

/** RFC 1918. */
const privateAddresses = new BlockList()
privateAddresses.addSubnet('10.0.0.0', 8)
privateAddresses.addSubnet('172.16.0.0', 12)
privateAddresses.addSubnet('192.168.0.0', 16)

async function findPublic(
  expressway: Expressway,
  { byDns }: { byDns: boolean },
  signal: AbortSignal,
): Promise<Finding> {
  const { cluster } = expressway
  const publicOf: Record<string, string> = {}
  for (const node of cluster.nodes) {
    const card = await onlyCardOf(expressway, node, signal)
    if (!('address' in card)) return card
    if (byDns && card.hasNat) return { inapplicable: `${node} has static NAT` }
    publicOf[node.name] = card.address
  }
  const links = await linksOf(expressway, signal)
  if (links.some(({ version }) => version === 'IPv6')) return { inapplicable: 'the cluster uses IPv6' }
  if (byDns && links.some(({ listed }) => isIP(listed) !== 0)) return { inapplicable: 'peers are listed by IP address' }
  if (byDns && links.some(({ isMapped }) => isMapped)) return { inapplicable: 'the cluster has an address mapping' }
  return judge(expressway, links, ({ listed, address }) => {
    const peer = nodeAt(listed, cluster.target) ?? nodeAt(address, cluster.target)
    return peer === undefined ? Object.values(publicOf).includes(address) : publicOf[peer] === address
  })
}

/** The names are those of a published /status.xml of X8.11, and of public parsers of `xConfiguration`. */
async function onlyCardOf(
  expressway: Expressway,
  node: ClusterNode,
  signal: AbortSignal,
): Promise<{ address: string; hasNat: boolean } | Finding> {
  if ((await systemUnit(expressway, node, 'Expressway', signal)) !== 'True')
    return { inapplicable: `${node} does not report that it is an Expressway-E` }
  if ((await systemUnit(expressway, node, 'DualNetworkInterfaces', signal)) !== 'False')
    return { inapplicable: `${node} can use two network cards` }
  const settings = await expressway.console.settings(node, 'Ethernet', signal)
  const setting = (name: string): string | undefined =>
    settings.find(({ path }) => path.join(' ') === `Ethernet 1 IP V4 ${name}`)?.value
  const hasNat = wordIn(setting('StaticNAT Mode') ?? '', ['On']) !== undefined
  const address = setting(hasNat ? 'StaticNAT Address' : 'Address')
  if (!address) return { unreadable: `\`xConfiguration Ethernet\` on ${node} shows no IPv4 address` }
  return privateAddresses.check(address) ? { inapplicable: `${node} has no public address` } : { address, hasNat }
}

async function findIpv6(expressway: Expressway, signal: AbortSignal): Promise<Finding> {
  const links = await linksOf(expressway, signal)
  if (links.some(({ version }) => version === 'IPv6')) return judge(expressway, links, ({ address }) => isIPv6(address))
  return { inapplicable: 'the cluster IP version is not IPv6' }
}

/** Another peer, as System > Clustering of `from` shows it. */
interface Link {
  from: ClusterNode
  listed: string
  /** what `listed` resolves to, if the page says so */
  address: string
  state: string
  version: string | undefined
  isMapped: boolean
}

const [versionField, mappingField] = ['Cluster IP version', 'Cluster address mapping enabled']

async function linksOf(expressway: Expressway, signal: AbortSignal): Promise<Link[]> {
  const links: Link[] = []
  for (const from of expressway.cluster.nodes) {
    const { peers, values } = await expressway.pagesOf(from).clusteringLayout(signal, [versionField, mappingField])
    const common = {
      from,
      version: wordIn(values[versionField] ?? '', ['IPv4', 'IPv6']),
      isMapped: wordIn(values[mappingField] ?? 'Off', ['Off']) === undefined,
    }
    for (const [listed, state] of Object.entries(peers))
      if (!state.startsWith('This system'))
        links.push({ ...common, listed, state, address: resolvedIn(state) ?? listed })
  }
  return links
}

function judge({ cluster: { nodes } }: Expressway, links: Link[], isRight: (link: Link) => boolean): Finding {
  const isActive = ({ state }: Link): boolean => state.startsWith('Active')
  if (links.length < nodes.length * (nodes.length - 1) || links.some(link => isActive(link) && !isIP(link.address)))
    return { unreadable: 'System > Clustering does not show the address of every peer' }
  return unless(
    links
      .filter(link => !isActive(link) || !isRight(link))
      .map(({ from, listed, state }) => `${from} shows ${listed} as ${state}`),
    [...new Set(links.map(({ address }) => address))].toSorted().join(', '),
  )
}

const retryMs = '300000'

async function findRetry(expressway: Expressway, signal: AbortSignal): Promise<Finding> {
  const { target } = expressway.cluster
  if (target.twin) return { inapplicable: 'a twin’s timers are shorter' }
  if (target.nodes.some(({ root }) => !root)) return { unreadable: 'the developer log needs a root shell' }
  const logged: { node: ClusterNode; ms: string }[] = []
  for (const node of expressway.cluster.nodes) {
    const lines = await developerLines(expressway, node, 'peers which failed DNS', signal)
    const ms = /Queue-Time-ms="(\d+)"/.exec(lines.at(-1) ?? '')?.[1]
    if (ms !== undefined) logged.push({ node, ms })
  }
  if (logged.length === 0) return { unreadable: 'no developer log mentions such a retry' }
  return unless(
    logged.flatMap(({ node, ms }) => (ms === retryMs ? [] : `${node} retries after ${ms} ms`)),
    `${retryMs} ms on ${logged.map(({ node }) => node).join(', ')}`,
  )
}
