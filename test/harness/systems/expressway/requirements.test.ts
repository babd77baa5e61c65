// The requirements on a healthy cluster are judged from its consoles, pages and logs. What it lacks is never a pass.
import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { Cluster, type ClusterNode } from '../../../../harness/cluster.ts'
import type { Story } from '../../../../harness/scenario/steps/story.ts'
import { ExpresswayConsole } from '../../../../harness/systems/expressway/access/console.ts'
import { Expressway } from '../../../../harness/systems/expressway/expectations/expectations.ts'
import { expectAddressing } from '../../../../harness/systems/expressway/expectations/peer-addressing.ts'
import { expectPeersAlike } from '../../../../harness/systems/expressway/expectations/peers-alike.ts'
import { stepsOf } from '../../../steps-of.ts'

const documentedLog = readFileSync(new URL('parse/transcripts/peer-lost.txt', import.meta.url), 'utf8')
const active = (name: string, address: string): string =>
  `Active as ${name} (Resolved '${name}.example.com' as '${address}')`
const routing = { 'Zones Zone 1 Name': 'CUCM', 'Policy SearchRules Rule 1 Name': 'All', 'Policy FindMe Mode': 'Off' }

const usual = {
  isEdge: false,
  hasTwoCards: false,
  options: ['Expressway Series', '10 Rich Media Sessions'],
  settings: routing as Record<string, string>,
  usage: { local: 384, all: 768 },
  fields: { 'Cluster IP version': 'IPv4' } as Record<string, string>,
  /** how its page shows the other peer */
  other: undefined as Record<string, string> | undefined,
  log: documentedLog,
}
type Peer = Partial<typeof usual>

function clusterOf(story: Story, both: Peer, second: Peer): Expressway {
  const nodes = ['a', 'b'].map((name, index) => ({ name, addresses: { public: `203.0.113.${index + 1}` }, root: {} }))
  const peer = (name: string) => ({ ...usual, ...both, ...(name === 'b' && second) })
  const status = (name: string, lines: string[]): string => [`*s ${name}: /`, ...lines, '*s/end', 'OK'].join('\n')
  const flag = (is: boolean): string => (is ? '"True"' : '"False"')
  const answer = (name: string, command: string): string => {
    const { isEdge, hasTwoCards, options, usage, settings } = peer(name)
    if (command === 'xStatus SystemUnit')
      return status('SystemUnit', [`  Expressway: ${flag(isEdge)}`, `  DualNetworkInterfaces: ${flag(hasTwoCards)}`])
    if (command === 'xStatus Options')
      return status(
        'Options',
        options.map((option, n) => `  Option ${n}:\n    Key: "${name}-${n}"\n    Description: "${option}"`),
      )
    if (command === 'xStatus Zones')
      return status('Zones', [
        `  DefaultZone:\n    Bandwidth:\n      LocalUsage: ${usage.local}\n      ClusterUsage: ${usage.all}`,
      ])
    const all = { 'Ethernet 1 IP V4 Address': nodes.find(node => node.name === name)?.addresses.public, ...settings }
    return [...Object.entries(all).map(([path, value]) => `*c xConfiguration ${path}: "${value}"`), 'OK'].join('\n')
  }
  const access = {
    console: (name: string) => ({ run: async (command: string) => ({ stdout: answer(name, command) }) }),
    root: (name: string) => ({
      run: async () => ({
        code: 0,
        stderr: '',
        stdout:
          peer(name)
            .log.match(/^.*failed DNS.*$/gm)
            ?.join('\n') ?? '',
      }),
    }),
  } as never
  const pagesOf = (name: string) => ({
    async clusteringLayout() {
      const [shown, address] = name === 'a' ? ['b', '203.0.113.2'] : ['a', '203.0.113.1']
      const { fields, other = { [`${shown}.example.com`]: active(shown, address) } } = peer(name)
      return { values: fields, peers: { [`${name}.example.com`]: 'This system', ...other } }
    },
  })
  const cluster = new Cluster(
    { nodes, web: { domain: 'example.com' }, bounds: {} } as never,
    access,
    undefined as never,
  )
  const expressway = new Expressway({ cluster, story, console: new ExpresswayConsole(access), pagesOf } as never)
  return Object.assign(expressway, { timeouts: { copy: '100ms' } })
}

const alike = (both: Peer, second: Peer = {}): Promise<string[]> =>
  stepsOf(story => {
    const expressway = clusterOf(story, both, second)
    return expectPeersAlike(expressway, expressway.cluster.nodes[0] as ClusterNode)
  })
const addressing = (both: Peer, second: Peer = {}): Promise<string[]> =>
  stepsOf(story => expectAddressing(clusterOf(story, both, second)))

test('peers may differ in their licences, passwords and the numbers of their zones', async () => {
  const zones = (first: string, second: string, password: string) => ({
    ...routing,
    'Zones Zone 1 Name': first,
    'Zones Zone 1 TraversalClient Authentication Password': password,
    'Zones Zone 2 Name': second,
  })
  const second = { options: ['Expressway Series', '50 Rich Media Sessions'], settings: zones('B', 'A', '{cipher}2') }
  expect(await alike({ settings: zones('A', 'B', '{cipher}1') }, second)).toEqual([
    'pass EXP-11: Expressway Series',
    'pass EXP-78: Zones Zone, Policy SearchRules Rule, Policy FindMe Mode',
    'pass EXP-84: a uses 384 of 768 kbps in DefaultZone, b uses 384 of 768 kbps in DefaultZone',
  ])
})

test.each<[Peer, Peer, string]>([
  [{}, { options: ['Expressway Series', 'Traversal Server'] }, 'fail EXP-11: a lacks Traversal Server'],
  [{}, { options: [] }, 'fail EXP-11: b lacks Expressway Series'],
  [{ options: [] }, {}, 'does not apply: no peer has an option key'],
  [{ options: [''] }, {}, 'not checked: `xStatus Options` does not describe every key'],
  [{}, { settings: { ...routing, 'Zones Zone 2 Name': 'Own' } }, 'fail EXP-78: b differs in Zones Zone'],
  [{}, { settings: { ...routing, 'Policy FindMe Mode': 'On' } }, 'fail EXP-78: b differs in Policy FindMe Mode'],
  [{ settings: { 'Policy FindMe Mode': 'Off' } }, {}, 'does not apply: a has no zone'],
  [{}, { usage: { local: 384, all: 384 } }, 'fail EXP-84: b does not count what a uses in DefaultZone'],
  [{ usage: { local: 0, all: 0 } }, {}, 'not checked: no call uses bandwidth (with `sip`, Haywire places calls)'],
  [{ isEdge: true }, {}, 'does not apply: the peers are Expressway-E'],
])('what peers have in common, case %#', async (both, second, step) => {
  expect(await alike(both, second)).toContain(step)
})

const edge = { isEdge: true }
const nat = { 'Ethernet 1 IP V4 StaticNAT Mode': 'On', 'Ethernet 1 IP V4 StaticNAT Address': '198.51.100.2' }
const ipv6 = { fields: { 'Cluster IP version': 'IPv6' }, other: { 'x.example.com': active('x', '2001:db8::2') } }

test('Expressway-E peers whose names resolve to their public addresses pass', async () => {
  expect(await addressing(edge)).toEqual([
    'pass EXP-13: 203.0.113.1, 203.0.113.2',
    'pass EXP-47: 203.0.113.1, 203.0.113.2',
    'does not apply: the cluster IP version is not IPv6',
    'pass EXP-82: 300000 ms on a, b',
  ])
})

test.each<[Peer, Peer, string]>([
  [{}, {}, 'does not apply: a does not report that it is an Expressway-E'],
  [edge, { hasTwoCards: true }, 'does not apply: b can use two network cards'],
  [edge, { settings: { 'Ethernet 1 IP V4 Address': '10.0.0.2' } }, 'does not apply: b has no public address'],
  [edge, { settings: nat }, `fail EXP-13: a shows b.example.com as ${active('b', '203.0.113.2')}`],
  [edge, { other: { 'a.example.com': 'Failed' } }, 'fail EXP-13: b shows a.example.com as Failed'],
  [edge, { other: { '203.0.113.1': 'Active as a' } }, 'does not apply: peers are listed by IP address'],
  [edge, { fields: { 'Cluster address mapping enabled': 'On' } }, 'does not apply: the cluster has an address mapping'],
  [
    edge,
    { other: { 'a.example.com': 'Active as a' } },
    'not checked: System > Clustering does not show the address of every peer',
  ],
  [ipv6, {}, 'pass EXP-85: 2001:db8::2'],
  [ipv6, { other: undefined }, `fail EXP-85: b shows a.example.com as ${active('a', '203.0.113.1')}`],
  [{}, { log: documentedLog.replace('300000', '10000') }, 'fail EXP-82: b retries after 10000 ms'],
  [{ log: '' }, {}, 'not checked: no developer log mentions such a retry'],
])('how peers address each other, case %#', async (both, second, step) => {
  expect(await addressing(both, second)).toContain(step)
})
