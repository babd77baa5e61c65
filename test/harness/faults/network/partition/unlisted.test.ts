// Faults between peers reach the networks that the target file does not list, and spare what is not the peer's.
import { describe, expect, onTestFinished, test } from 'vitest'
import type { Fault } from '../../../../../harness/fault.ts'
import { closePorts, closePortsKind } from '../../../../../harness/faults/network/close-ports.ts'
import { pings } from '../../../../../harness/faults/network/partition/test-packets.ts'
import { impairLinks, impairLinksKind } from '../../../../../harness/faults/network/impair-links.ts'
import { isolate, isolateKind } from '../../../../../harness/faults/network/isolate.ts'
import type { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { NetworkOfOurOwn } from '../network-of-our-own.ts'
import { inject, output } from '../../sandbox.ts'

const node = 'primary-node'
const peer = 'secondary-node'

const trial = process.getuid?.() === 0 ? NetworkOfOurOwn.make(['nft', 'iptables', 'python3']) : 'needs root'
const skipped = typeof trial === 'string' ? ` (skipped: ${trial})` : ''
if (typeof trial !== 'string') trial.end()

const vips = ['10.10.2.100', '3fff:2::100', '10.10.77.1']
/** The peer's public, heartbeat, routed, stacked and tunnelled addresses, and its virtual IPs. */
const ofPeer = ['10.10.2.5', '3fff:2::5', '192.168.1.5', 'fd00::5', '10.20.2.5', '10.30.0.2', '10.40.0.2', ...vips]

interface Lab {
  access: MemoryCluster
  sh: (where: string, command: string) => Promise<string>
  /** those of the addresses that answer a ping from the node */
  answering: (addresses: string[]) => Promise<string[]>
  /** Injects a partition until the test ends, and returns the addresses of the unlisted links that counted packets. */
  provenBy: (fault: Fault) => Promise<string[]>
}

/** The target lists only the public IPv4 addresses. */
async function lab(tool: 'nft' | 'iptables'): Promise<Lab> {
  const network = NetworkOfOurOwn.make([])
  if (typeof network === 'string') throw new Error(network)
  onTestFinished(() => network.end())
  const access = network.access({ nft: tool === 'nft', iptables: tool === 'iptables' })
  for (const one of access.target.nodes) one.addresses = { public: one.addresses.public ?? '' }
  const sh = (where: string, command: string): Promise<string> => output(access.root(where), `set -e\n${command}`)
  const router = await sh('harness', 'echo $0')
  for (const [name, own, other] of [
    [node, 1, 2],
    [peer, 2, 1],
  ] as const) {
    await sh(
      name,
      `add() { device=$1 address=$2; shift 2; ip link add $device "$@"; ip address add $address/24 dev $device; ip link set $device up; }
add ring${own} 10.20.${own}.5 type veth peer name site${own} netns ${router}; ip route add 10.20.0.0/16 via 10.20.${own}.1
add stacked 10.30.0.${own} link eth1 type macvlan
add overlay 10.40.0.${own} type vxlan id 9 remote 10.10.${other}.5 dstport 4789
add unplugged 10.50.0.${own} type veth peer name nowhere
add docker0 172.17.0.1 type bridge`,
    )
    await sh('harness', `ip address add 10.20.${own}.1/24 dev site${own}; ip link set site${own} up`)
  }
  await sh(
    peer,
    `ip address add 10.10.2.100/24 dev eth0; ip address add 10.10.77.1/24 dev eth0
ip address add 3fff:2::100/64 dev eth0 nodad preferred_lft 0`,
  )
  await sh('harness', 'ip route add 10.10.77.0/24 via 10.10.2.5')
  await sh(node, `for address in ${ofPeer.join(' ')}; do ping -qnc1 -w30 $address; done`)
  return {
    access,
    sh,
    answering: async addresses => (await sh(node, pings(addresses))).split('\n').filter(Boolean).sort(),
    async provenBy(fault) {
      const lease = await inject(access, isolateKind, fault)
      onTestFinished(() => lease.heal())
      const context = { access, lease: lease.id, deadlineMs: 60_000, signal: untilEnd(), armed: () => undefined }
      const proof = await isolateKind.prove(lease.fault.parameters as never, fault.node, context)
      const evidence = proof.proven ? proof.evidence : ''
      return [...evidence.matchAll(/\((\S+), not in the target file\): [^0]/g)].map(([, own = '']) => own).sort()
    },
  }
}

describe.skipIf(skipped)(`with unlisted networks${skipped}`, () => {
  describe.each(['nft', 'iptables'] as const)('a partition by %s', tool => {
    test.each([
      ['in', 'drop'],
      ['out', 'drop'],
      ['both', 'reject'],
    ] as const)('blocks and proves every path to a peer: %s, %s', async (direction, manner) => {
      const { answering, provenBy } = await lab(tool)
      expect(await provenBy(isolate(node, { peers: [peer], direction, manner }))).toEqual(
        expect.arrayContaining(['10.20.1.5', '10.30.0.1', '192.168.1.4', '3fff:1::5', 'fd00::4']),
      )
      const others = ['10.10.1.1', '10.20.1.1', '172.17.0.1', '3fff:1::1']
      expect(await answering([...ofPeer, ...others])).toEqual(others)
    })

    test('lets virtual IPs move to a third node, and blocks one that moves to the peer', async () => {
      const { access, sh, answering, provenBy } = await lab(tool)
      access.target.nodes.push({ name: 'harness', addresses: { public: '10.10.1.1' }, console: { prompt: '' } })
      await provenBy(isolate(node, { peers: [peer] }))
      await sh('harness', vips.map(vip => `ip address add ${vip} dev lo`).join('\n'))
      await sh(peer, 'ip address add 192.168.1.100/24 dev eth1')
      expect(await answering([...ofPeer, '192.168.1.100'])).toEqual(vips.toSorted())
    })

    test('is proven behind a firewall that drops UDP', async () => {
      const { sh, provenBy } = await lab(tool)
      await sh('harness', 'iptables -A FORWARD -p udp -j DROP')
      expect(await provenBy(isolate(node, { peers: [peer], direction: 'in' }))).toContain('10.20.1.5')
    })
  })

  test('packet loss reaches every path to a peer', async () => {
    const { access, answering } = await lab('nft')
    await using _loss = await inject(
      access,
      impairLinksKind,
      impairLinks(node, { lossPercent: 100 }, { peers: [peer] }),
    )
    expect(await answering([...ofPeer, '10.20.1.1'])).toEqual(['10.20.1.1'])
  })

  test('a port is closed on every path to a peer', async () => {
    const { access, sh } = await lab('nft')
    await using _closed = await inject(access, closePortsKind, closePorts(node, ['tcp 4372']))
    const knocks = [...ofPeer, '10.20.1.1'].map(
      to => `timeout 2 bash --norc -c ': > /dev/tcp/${to}/4372' 2>&1 | grep -q refused && echo ${to} &`,
    )
    expect(await sh(node, `${knocks.join('\n')}\nwait`)).toBe('10.20.1.1')
  })
})
