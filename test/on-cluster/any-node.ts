// The contracts that are the same for a container and for a virtual machine: systemd, sshd and two networks.
import { flapLinks, flapLinksKind } from '../../harness/faults/network/flap-links.ts'
import { freezeNode, freezeNodeKind } from '../../harness/faults/node/freeze-node.ts'
import { isolate, isolateKind } from '../../harness/faults/network/isolate.ts'
import { killProcess, killProcessKind } from '../../harness/faults/process/kill-process.ts'
import { throttleCpu, throttleCpuKind } from '../../harness/faults/node/throttle-cpu.ts'
import { linkDown, linkDownKind } from '../../harness/faults/network/link-down.ts'
import { pauseProcess, pauseProcessKind } from '../../harness/faults/process/pause-process.ts'
import { powerOff, powerOffKind } from '../../harness/faults/node/power-off.ts'
import { addIpv6Address, addIpv6AddressKind } from '../../harness/faults/network/add-ipv6-address.ts'
import { shutDown, shutDownKind } from '../../harness/faults/node/shut-down.ts'
import { stopService, stopServiceKind } from '../../harness/faults/process/stop-service.ts'
import { dropFromPeer, dropFromPeerKind } from '../../harness/systems/generic/faults/drop-from-peer.ts'
import { partitionAtPeers, partitionAtPeersKind } from '../../harness/systems/generic/quorum/partition-at-peers.ts'
import { nodes, onNode, unreachable, type OnCluster } from './cluster.ts'
import { lacksController } from './controllers.ts'
import { gracefulRebootKind, reboot } from '../../harness/faults/node/reboot.ts'

const [node = '', peer = ''] = nodes

/** Those that use a firewall. `network` is the one that does not carry SSH. */
export function partitionContracts(network: string): OnCluster[] {
  return [
    { title: 'from every network', kind: isolateKind, fault: isolate(node), seen: unreachable('public') },
    {
      title: 'from one network, rejecting',
      kind: isolateKind,
      fault: isolate(node, { from: [network], manner: 'reject' }),
      seen: unreachable(network),
    },
    {
      title: 'from one network, outbound only',
      kind: isolateKind,
      fault: isolate(node, { from: [network], direction: 'out' }),
      seen: unreachable(network),
    },
    { title: 'its peer', kind: dropFromPeerKind, fault: dropFromPeer(peer, node), seen: unreachable('public') },
    {
      title: 'on its peer',
      kind: partitionAtPeersKind,
      fault: partitionAtPeers(node, [peer]),
      seen: unreachable('public'),
    },
  ]
}

/** The first node must run an enabled unit called `web`. */
export function nodeContracts(network: string): OnCluster[] {
  return [
    { title: 'all links', kind: flapLinksKind, fault: flapLinks(node, [5, 50, 200], { pauseMs: 200 }) },
    { title: 'one network', kind: linkDownKind, fault: linkDown(node, network), seen: unreachable(network) },
    {
      title: 'beside its IPv4 address',
      kind: addIpv6AddressKind,
      fault: addIpv6Address(node),
      seen: onNode('ip -6 address show scope global | grep -q inet6'),
    },
    {
      title: 'a fifth of a CPU',
      kind: throttleCpuKind,
      skip: lacksController('cpu'),
      fault: throttleCpu(node),
      seen: onNode('systemctl show system.slice -p CPUQuotaPerSecUSec | grep -q =200ms'),
    },
    {
      title: 'a unit',
      kind: pauseProcessKind,
      fault: pauseProcess(node, 'web'),
      seen: onNode('ps -o state= -p "$(systemctl show web -p MainPID --value)" | grep -q T'),
    },
    { title: 'a unit', kind: killProcessKind, fault: killProcess(node, 'web') },
    {
      title: 'a unit',
      kind: stopServiceKind,
      fault: stopService(node, 'web'),
      seen: onNode('! systemctl is-active web'),
    },
    { title: 'the whole node', kind: freezeNodeKind, fault: freezeNode(node) },
    { title: 'by its power driver', kind: powerOffKind, fault: powerOff(node), seen: unreachable('public') },
    { title: 'and back by itself', kind: gracefulRebootKind, fault: reboot(node) },
    { title: 'by systemd', kind: shutDownKind, fault: shutDown(node), seen: unreachable('public') },
  ]
}
