// Impaired links keep the contract of faults, by our own relay and, if this kernel has it, by netem.
import { spawnSync } from 'node:child_process'
import { afterAll, expect, test } from 'vitest'
import { impairLinks, impairLinksKind } from '../../../../harness/faults/network/impair-links.ts'
import { netem } from '../../../../harness/faults/network/impair/netem.ts'
import { searchPath } from '../../../../harness/host/programs.ts'
import { Leases } from '../../../../harness/leases/lease.ts'
import type { MemoryCluster } from '../../../memory-cluster.ts'
import { runFiles } from '../../../run-files.ts'
import { faultContract } from '../contract.ts'
import { NetworkOfOurOwn } from './network-of-our-own.ts'

const network = process.getuid?.() === 0 ? NetworkOfOurOwn.make(['nft', 'python3']) : 'needs root'
const why = typeof network === 'string' ? network : undefined
afterAll(() => (typeof network === 'string' ? undefined : network.end()))
const withNetem = (): MemoryCluster => {
  if (typeof network === 'string') throw new Error(network)
  return network.access({ nft: true, iptables: false })
}
/** The trial of netem fails there, whatever this kernel has, so the relay is used. */
const access = (): MemoryCluster => {
  const cluster = withNetem()
  const root = cluster.root.bind(cluster)
  cluster.root = node => ({
    ...root(node),
    run: (command, options) => root(node).run(`unshare() { return 1; }\n${command}`, options),
  })
  return cluster
}

faultContract({
  ...(why === undefined ? {} : { skip: why }),
  title: 'late and lossy on every network',
  kind: impairLinksKind,
  open: async () => ({ access: access(), fault: impairLinks('primary-node', { delayMs: 30, lossPercent: 10 }) }),
})

faultContract({
  skip: why ?? (hasNetem() ? undefined : 'this kernel has no netem'),
  title: 'by netem',
  kind: impairLinksKind,
  async open() {
    const cluster = withNetem()
    const inForce = async (): Promise<boolean> =>
      (await cluster.root('primary-node').run('tc qdisc show | grep -qw netem')).code === 0
    return { access: cluster, fault: impairLinks('primary-node', { delayMs: 30 }), inForce }
  },
})

function hasNetem(): boolean {
  const env = { ...process.env, PATH: searchPath() }
  return spawnSync('unshare', ['--net', 'tc', 'qdisc', 'add', 'dev', 'lo', 'root', 'netem'], { env }).status === 0
}

test('netem delays what is for everybody, save our own session', () => {
  const links = {
    lease: '1a2b3c4d',
    impairment: { delayMs: 80, jitterMs: 10, lossPercent: 5 },
    plan: {
      priority: -500,
      links: [{ device: 'eth0', ours: true }],
      ssh: { harness: '10.0.0.1', own: '10.0.0.5', ports: [22], nextHop: '10.0.0.1' },
      answering: [],
    },
  }
  expect(netem.begin(links)).toMatchInlineSnapshot(`
    "set -e
    tc qdisc add dev eth0 root handle 4861: prio bands 2 priomap 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1 1
    tc qdisc add dev eth0 parent 4861:2 handle 4862: netem limit 10000 delay 80ms 10ms loss 5%
    tc filter add dev eth0 parent 4861: protocol ip prio 1 u32 match ip dst 10.0.0.1 match ip sport 22 0xffff flowid 4861:1"
  `)
  const peers = { addresses: ['10.0.0.10', 'fd00::5'], macs: [] }
  expect(netem.begin({ ...links, plan: { ...links.plan, peers } })).toMatchInlineSnapshot(`
    "set -e
    tc qdisc add dev eth0 root handle 4861: prio bands 2 priomap 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0
    tc qdisc add dev eth0 parent 4861:2 handle 4862: netem limit 10000 delay 80ms 10ms loss 5%
    tc filter add dev eth0 parent 4861: protocol ip prio 1 u32 match ip dst 10.0.0.10 flowid 4861:2
    tc filter add dev eth0 parent 4861: protocol ipv6 prio 2 u32 match ip6 dst fd00::5 flowid 4861:2"
  `)
})

test('titles say what becomes of what is sent, and to whom', () => {
  expect(
    [
      impairLinks('primary-node', { delayMs: 80, jitterMs: 10 }),
      impairLinks('primary-node', { lossPercent: 5, reorderPercent: 20 }, { networks: ['heartbeat'] }),
      impairLinks('primary-node', { kbitPerSecond: 64 }, { peers: ['secondary-node'] }),
    ].map(({ title }) => title),
  ).toEqual([
    '80 ± 10 ms latency for packets from primary-node on every network',
    '5 % packet loss, 20 % reordering for packets from primary-node on the network heartbeat',
    'a bandwidth limit of 64 kbit/s for packets from primary-node to secondary-node on every network',
  ])
})

test.skipIf(why !== undefined)(
  `to one peer a kilobyte takes its time, and everybody else hears the node at once${why === undefined ? '' : ` (skipped: ${why})`}`,
  async () => {
    const cluster = access()
    const own = cluster.target.nodes.find(({ name }) => name === 'primary-node')?.addresses ?? {}
    const ping = async (from: string, to = ''): Promise<number> => {
      const { stdout } = await cluster.root(from).run(`ping -n -q -c3 -i0.2 -s1000 ${to}`)
      return Number(/= ([\d.]+)\//.exec(stdout)?.[1])
    }
    await using _slow = await new Leases({
      access: cluster,
      ...runFiles(),
      kinds: { 'impair-links': impairLinksKind },
    }).inject(impairLinks('primary-node', { delayMs: 50, kbitPerSecond: 80 }, { peers: ['secondary-node'] }))
    // 1042 bytes at 10 kB/s take 104 ms.
    expect(await ping('secondary-node', own.heartbeat)).toBeGreaterThan(150)
    expect(await ping('harness', own.public)).toBeLessThan(50)
  },
)

test.skipIf(why !== undefined)(
  `a relay that dies lets everything pass again, and the fault has proven nothing${why === undefined ? '' : ` (skipped: ${why})`}`,
  async () => {
    const cluster = access()
    const late = await new Leases({
      access: cluster,
      ...runFiles(),
      kinds: { 'impair-links': impairLinksKind },
    }).inject(impairLinks('primary-node', { delayMs: 300 }))
    const { run } = cluster.root('primary-node')
    await run(`pkill -KILL -f '^[^ ]*python[^ ]* /run/haywire-${late.id}.py'`)
    const left = async (): Promise<string> =>
      (
        await run(
          'nft list tables; ls /sys/class/net | grep ^hw; ping -n -q -c1 -W0.2 10.10.1.1 >/dev/null || echo late',
        )
      ).stdout
    await expect.poll(left, { timeout: 10_000 }).toBe('')
    await expect(late.heal()).rejects.toThrow('it may have ended before it was healed')
  },
)
