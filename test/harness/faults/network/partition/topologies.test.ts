// Partitions on nodes with stacked devices, tunnels and containers: our session survives, and the right traffic stops.
import { describe, expect, onTestFinished, test } from 'vitest'
import { flapLinks, flapLinksKind } from '../../../../../harness/faults/network/flap-links.ts'
import { hazardsOn } from '../../../../../harness/systems/hazards.ts'
import { isolate, isolateKind } from '../../../../../harness/faults/network/isolate.ts'
import { linkDown, linkDownKind } from '../../../../../harness/faults/network/link-down.ts'
import type { MemoryCluster } from '../../../../memory-cluster.ts'
import { untilEnd } from '../../../../until-end.ts'
import { NetworkOfOurOwn } from '../network-of-our-own.ts'
import { inject, output } from '../../sandbox.ts'

const node = 'primary-node'
const peer = 'secondary-node'

const trial = process.getuid?.() === 0 ? NetworkOfOurOwn.make(['nft', 'iptables']) : 'needs root'
const skipped = typeof trial === 'string' ? ` (skipped: ${trial})` : ''
if (typeof trial !== 'string') trial.end()

interface Lab {
  access: MemoryCluster
  sh: (where: string, command: string) => Promise<string>
  /** Nothing listens anywhere, so a port that can be reached answers with a TCP reset. */
  reaches: (from: string, address: string, port: number) => Promise<boolean>
}

/** `session`: where our SSH session to the node comes from, and where it goes. */
function lab(tool: 'nft' | 'iptables', session?: { from: string; to: string }): Lab {
  const network = NetworkOfOurOwn.make([])
  if (typeof network === 'string') throw new Error(network)
  onTestFinished(() => network.end())
  const access = network.access({ nft: tool === 'nft', iptables: tool === 'iptables' })
  const root = access.root.bind(access)
  const login = session && `export SSH_CONNECTION='${session.from} 50000 ${session.to} 22'`
  access.root = name => ({
    ...root(name),
    run: (command, options) => root(name).run(name === node && login ? `${login}\n${command}` : command, options),
  })
  const sh = (where: string, command: string): Promise<string> => output(access.root(where), command)
  // A rule that rejects says "refused" too, but by ICMP: count the TCP segments that arrive (InSegs).
  const segments = "$(awk '/^Tcp: [0-9]/ { print $11 }' /proc/net/snmp)"
  async function reaches(from: string, address: string, port: number): Promise<boolean> {
    const connect = `timeout 2 bash --norc -c 'echo > /dev/tcp/${address}/${port}' 2>/dev/null`
    return (await sh(from, `before=${segments}; ${connect}; echo $((${segments} - before))`)) !== '0'
  }
  return { access, sh, reaches }
}

/** A container at `address`, behind a port of the bridge. */
async function addContainer({ sh }: Lab, bridge: string, address: string, gateway: string): Promise<void> {
  const pid = await sh(node, 'unshare --net sleep 600 >/dev/null 2>&1 & echo $!')
  onTestFinished(() => void process.kill(Number(pid), 'SIGKILL'))
  await sh(
    node,
    `set -e
until [ "$(cat /proc/${pid}/comm)" = sleep ]; do sleep 0.01; done
ip link add veth1 type veth peer name eth0 netns ${pid}; ip link set veth1 master ${bridge} up
nsenter --net --target ${pid} sh -c 'ip link set eth0 up; ip address add ${address}/24 dev eth0
ip route add default via ${gateway}'`,
  )
}

describe.skipIf(skipped)(`a partition${skipped}`, () => {
  test('spares a session on a device that is stacked on a card with an address', async () => {
    const { access, sh, reaches } = lab('nft', { from: '10.10.9.1', to: '10.10.9.5' })
    await sh('harness', 'ip address add 10.10.9.1/24 dev prima')
    await sh(node, 'ip link add mgmt link eth0 type macvlan; ip address add 10.10.9.5/24 dev mgmt; ip link set mgmt up')
    await expect(inject(access, linkDownKind, linkDown(node, 'public'))).rejects.toThrow(
      'Haywire reaches primary-node through eth0',
    )
    await using _cut = await inject(access, isolateKind, isolate(node))
    expect([
      await reaches('harness', '10.10.9.5', 22),
      await reaches('harness', '10.10.9.5', 443),
      await reaches('harness', '10.10.1.5', 22),
    ]).toEqual([true, false, false])
  })

  test('takes no card down if a device on top of it would lose routes', async () => {
    const { access, sh } = lab('nft')
    await sh(
      node,
      `ip link add backup link eth1 type macvlan; ip address add 10.10.7.5/24 dev backup; ip link set backup up
ip route add 10.7.0.0/24 via 10.10.7.1`,
    )
    await expect(inject(access, linkDownKind, linkDown(node, 'heartbeat'))).rejects.toThrow(
      'backup of primary-node is stacked on eth1, and would lose its routes: 10.7.0.0/24 via 10.10.7.1',
    )
  })

  test('is refused if the session runs through a tunnel, unless only peers are cut off', async () => {
    const { access, sh, reaches } = lab('nft', { from: '10.10.9.1', to: '10.10.9.5' })
    const tunnel = (own: number, other: number): string =>
      `ip link add vx0 type vxlan id 9 remote 10.10.1.${other} dstport 4789
ip address add 10.10.9.${own}/24 dev vx0; ip link set vx0 up`
    await sh('harness', tunnel(1, 5))
    await sh(node, tunnel(5, 1))
    const why =
      'Haywire reaches primary-node through the tunnel vx0, so a network fault on another device could lock it out. Connect to an address outside the tunnel'
    await expect(inject(access, isolateKind, isolate(node))).rejects.toThrow(`not injected: ${why}`)
    await expect(inject(access, flapLinksKind, flapLinks(node, [5]))).rejects.toThrow(`not injected: ${why}`)
    await expect(inject(access, linkDownKind, linkDown(node, 'public'))).rejects.toThrow(`not injected: ${why}`)
    expect(await hazardsOn(node, access, untilEnd())).toContainEqual({ faults: ['isolate', 'blips', 'link-down'], why })
    await using _cut = await inject(access, isolateKind, isolate(node, { peers: [peer] }))
    expect(await reaches('harness', '10.10.9.5', 22)).toBe(true)
  })

  test.each([
    ['NFS', 'findmnt() { echo nfs4 filer:/root; }'],
    ['iSCSI', "findmnt() { echo xfs /dev/mapper/root; }; lsblk() { printf 'dm-0 \\nsda3 \\nsda iscsi\\n'; }"],
  ])('is refused if the root disk is on %s, unless only peers are cut off', async (protocol, programs) => {
    const { access, reaches } = lab('nft')
    const root = access.root.bind(access)
    access.root = name => ({ ...root(name), run: command => root(name).run(`${programs}\n${command}`) })
    const why = `primary-node has / on ${protocol}, so cutting a whole network could hang the node and its undo timer`
    await expect(inject(access, isolateKind, isolate(node))).rejects.toThrow(`not injected: ${why}`)
    expect(await hazardsOn(node, access, untilEnd())).toContainEqual({ faults: ['isolate', 'blips', 'link-down'], why })
    await using _cut = await inject(access, isolateKind, isolate(node, { peers: [peer], manner: 'reject' }))
    expect(await reaches(peer, '192.168.1.4', 443)).toBe(false)
  })

  describe.each([
    ['nft', 'drop'],
    ['nft', 'reject'],
    ['iptables', 'drop'],
    ['iptables', 'reject'],
  ] as const)('by %s, with %s', (tool, manner) => {
    test('from a peer spares a session that comes from this peer', async () => {
      const { access, reaches } = lab(tool, { from: '192.168.1.5', to: '192.168.1.4' })
      await using _cut = await inject(access, isolateKind, isolate(node, { peers: [peer], manner }))
      expect([await reaches(peer, '192.168.1.4', 22), await reaches(peer, '192.168.1.4', 443)]).toEqual([true, false])
    })

    test('cuts off a published port of a container, and leaves the node its own container', async () => {
      const machine = lab(tool)
      const { access, sh, reaches } = machine
      await sh(
        node,
        `set -e
ip link add docker0 type bridge; ip address add 172.17.0.1/24 dev docker0; ip link set docker0 up
echo 1 > /proc/sys/net/ipv4/ip_forward
iptables -t nat -A PREROUTING -p tcp --dport 8080 -j DNAT --to-destination 172.17.0.2:80`,
      )
      await addContainer(machine, 'docker0', '172.17.0.2', '172.17.0.1')
      const observe = async (): Promise<Record<string, boolean>> => {
        const [client, fromPeer, own] = await Promise.all([
          reaches('harness', '10.10.1.5', 8080),
          reaches(peer, '192.168.1.4', 8080),
          reaches(node, '172.17.0.2', 80),
        ])
        return { client, fromPeer, own }
      }
      expect(await observe()).toEqual({ client: true, fromPeer: true, own: true })
      const cut = await inject(access, isolateKind, isolate(node, { manner }))
      expect(await observe()).toEqual({ client: false, fromPeer: false, own: true })
      await cut.heal()
      expect(await observe()).toEqual({ client: true, fromPeer: true, own: true })
    })
  })

  test('cuts the uplink of a bridge that the target does not name, but not the ports of its containers', async () => {
    const machine = lab('nft')
    const { access, sh, reaches } = machine
    // A command's $0 is the process that holds its namespace.
    const harness = await sh('harness', 'echo $0')
    await sh(
      node,
      `set -e
ip link add storage type bridge; ip address add 10.10.8.5/24 dev storage; ip link set storage up
ip link add eth2 type veth peer name switch netns ${harness}; ip link set eth2 master storage up`,
    )
    await sh('harness', 'ip address add 10.10.8.1/24 dev switch; ip link set switch up')
    await addContainer(machine, 'storage', '10.10.8.6', '10.10.8.5')
    const observe = async (): Promise<boolean[]> => [
      await reaches(node, '10.10.8.1', 80),
      await reaches(node, '10.10.8.6', 80),
    ]
    expect(await observe()).toEqual([true, true])
    await using _cut = await inject(access, isolateKind, isolate(node))
    expect(await observe()).toEqual([false, true])
  })
})
