// Cuts between nodes with IPv4 and IPv6, by nft and by iptables: each keeps the contract of faults, nobody is told of a
// silent one, and our own way in stays open.
import { afterAll, describe, expect, test } from 'vitest'
import { isolate, isolateKind } from '../../../../../harness/faults/network/isolate.ts'
import { linkDown, linkDownKind } from '../../../../../harness/faults/network/link-down.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { partitionFromPeers } from '../../../../../harness/systems/generic/quorum/partition-from-peers.ts'
import type { GenericTarget } from '../../../../../harness/systems/generic/target.ts'
import type { MemoryCluster } from '../../../../memory-cluster.ts'
import { runFiles } from '../../../../run-files.ts'
import { faultContract } from '../../contract.ts'
import { NetworkOfOurOwn } from '../network-of-our-own.ts'

const node = 'primary-node'
const peer = 'secondary-node'
const kinds = { isolate: isolateKind, 'link-down': linkDownKind }

for (const tool of ['nft', 'iptables'] as const) {
  const network = process.getuid?.() === 0 ? NetworkOfOurOwn.make([tool]) : 'needs root'
  const why = typeof network === 'string' ? network : undefined
  afterAll(() => (typeof network === 'string' ? undefined : network.end()))
  const access = (how: Parameters<NetworkOfOurOwn['access']>[0] = {}): MemoryCluster => {
    if (typeof network === 'string') throw new Error(network)
    return network.access({ nft: tool === 'nft', iptables: tool === 'iptables', ...how })
  }
  faultContract({
    ...(why === undefined ? {} : { skip: why }),
    title: `by ${tool}, from every network`,
    kind: isolateKind,
    open: async () => ({ access: access(), fault: isolate(node) }),
  })

  describe.skipIf(why !== undefined)(`by ${tool}${why === undefined ? '' : ` (skipped: ${why})`}`, () => {
    test.each([
      ['its heartbeat, coming in', isolate(node, { from: ['heartbeat', 'heartbeat6'], direction: 'in' })],
      ['its heartbeat of IPv6 alone, going out', isolate(node, { from: ['heartbeat6'], direction: 'out' })],
      ['a peer', isolate(node, { peers: [peer] })],
      ['a peer, refusing', isolate(node, { peers: [peer], manner: 'reject' })],
      ['every network, refusing', isolate(node, { manner: 'reject' })],
    ])('cut off from %s', async (_what, fault) => {
      const files = runFiles()
      {
        await using _cut = await new Leases({ access: access(), ...files, kinds }).inject(fault)
      }
      expect(files.phases()).toEqual(
        ['requested', 'proven', 'healed', 'proven-healed'].map(phase => `${phase} isolate`),
      )
    })

    const knock = async (cluster: ReturnType<typeof access>, from: string, to: string) =>
      (await cluster.root(from).run(`timeout 1 bash --norc -c 'echo > /dev/tcp/${to}'`)).code
    const [refused, silent] = [1, 124]

    test('a node loses its lock service with its peers, but neither its clients nor other servers', async () => {
      const cluster = access()
      const observe = () =>
        Promise.all([
          knock(cluster, node, '10.10.1.1/2379'),
          knock(cluster, node, '10.10.1.1/443'),
          knock(cluster, 'harness', '10.10.1.5/2379'),
        ])
      const [fault] = partitionFromPeers(node, [peer], { lockServicePorts: [2379] })
      {
        await using _cut = await new Leases({ access: cluster, ...runFiles(), kinds }).inject(fault!)
        expect(await observe()).toEqual([silent, refused, refused])
      }
      expect(await observe()).toEqual([refused, refused, refused])
    })

    // Pods always have nft.
    if (tool === 'nft')
      test.for([
        ['a host', [], [silent, silent, refused]],
        [
          'a node on its own side',
          [{ name: 'other', addresses: { public: '10.10.1.1' } }],
          [refused, refused, refused],
        ],
      ] as const)(
        "an operator's pod keeps its clients' port, and any other only for its own side: %s",
        async ([, nodes, codes]) => {
          const cluster = access()
          const target = { nodes, kubernetes: { sparedPorts: [5432] } } as unknown as GenericTarget
          const [fault] = partitionFromPeers(node, [peer], target)
          await using _cut = await new Leases({ access: cluster, ...runFiles(), kinds }).inject(fault!)
          const knocks = [
            knock(cluster, node, '10.10.1.1/7443'),
            knock(cluster, 'harness', '10.10.1.5/8000'),
            knock(cluster, 'harness', '10.10.1.5/5432'),
          ]
          expect(await Promise.all(knocks)).toEqual(codes)
        },
      )

    // Whatever cuts elsewhere.
    if (tool === 'iptables')
      test('a link that was down has its addresses and routes of both families and all tables again', async () => {
        const cluster = access()
        const has = async (): Promise<string> =>
          (await cluster.root(node).run('ip -br addr show eth1; ip route show table all | grep -v -e fe80 -e ff00'))
            .stdout
        await cluster.root(node).run(`ip route add 10.7.0.0/24 via 192.168.1.5; ip route add fd07::/64 via fd00::5
ip route add 192.168.1.0/24 dev eth1 proto kernel table 101; ip route add default via 192.168.1.5 table 101
ip -6 route add default dev eth1 table 101`)
        const before = await has()
        {
          await using _down = await new Leases({ access: cluster, ...runFiles(), kinds }).inject(
            linkDown(node, 'heartbeat'),
          )
          expect(await has()).not.toBe(before)
        }
        expect(await has()).toBe(before)
      })

    test.each([
      ['IPv4', 'public', '10.10.1.5'],
      ['IPv6', 'public6', '3fff:1::5'],
    ] as const)(
      'a silent cut is silent for whoever sends, and leaves our SSH over %s alone',
      async (_family, by, own) => {
        const cluster = access({ reachedBy: by })
        const code = async (where: string, command: string): Promise<number | null> =>
          (await cluster.root(where).run(command)).code
        const [here, there] = cluster.target.nodes.map(({ addresses }) => Object.values(addresses))
        const observe = async (): Promise<unknown> => ({
          sent: await Promise.all(there?.map(to => code(node, `bash --norc -c 'echo > /dev/udp/${to}/5405'`)) ?? []),
          pings: await Promise.all(here?.map(to => code(peer, `ping -qnc1 -W1 ${to}`)) ?? []),
          // Nobody listens there: a refusal comes at once, silence until the time is up.
          ssh: await code('harness', `timeout 1 bash --norc -c 'echo > /dev/tcp/${own}/22'`),
          web: await code('harness', `timeout 1 bash --norc -c 'echo > /dev/tcp/${own}/443'`),
        })
        expect(await observe()).toEqual({ sent: [0, 0, 0, 0], pings: [0, 0, 0, 0], ssh: 1, web: 1 })
        await using _cut = await new Leases({ access: cluster, ...runFiles(), kinds }).inject(isolate(node))
        expect(await observe()).toEqual({ sent: [0, 0, 0, 0], pings: [1, 1, 1, 1], ssh: 1, web: 124 })
      },
    )
  })
}
