// The script that gives a virtual machine at each boot what an engine gives a container: its name and its networks.
import type { InjectedFile } from '../../harness/engine/archives.ts'
import type { Link } from './hardware.ts'

export function setupFile(node: string, links: Link[]): InjectedFile {
  const lines = [
    '#!/bin/sh',
    `echo ${node} > /etc/hostname`,
    `printf '127.0.0.1 localhost\\n::1 localhost\\n' > /etc/hosts`,
    'touch /etc/resolv.conf',
    // Haywire runs several commands a second, and bash is slow to start under emulation.
    `sed -i '/^root:/s|/bin/bash$|/bin/sh|' /etc/passwd`,
    'modprobe -a virtio_net virtio_rng',
    ...links.flatMap(commandsFor),
    // On every network, .1 is the test host.
    ...links.slice(0, 1).map(({ address }) => `ip route add default via ${address.replace(/\d+$/, '1')}`),
  ]
  return { path: '/usr/lib/haywire/set-up-vm', content: `${lines.join('\n')}\n`, mode: 0o755 }
}

function commandsFor({ device, address, cards }: Link): string[] {
  const bond = [
    `ip link add ${device} type bond mode active-backup miimon 100`,
    ...cards.map(({ name }) => `ip link set ${name} master ${device}`),
  ]
  return [...(cards.length > 1 ? bond : []), `ip address add ${address}/24 dev ${device}`, `ip link set ${device} up`]
}
