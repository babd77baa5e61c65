// The virtual hardware of one node: its memory, disks and network cards.
import type { Lab } from '../twin.ts'

/** The `vm` key of a cluster folder. */
export interface VmSettings {
  /** the cluster needs a kernel of its own, so it never runs in containers */
  required: boolean
  memoryMiB: number
  /** the sizes of empty disks, from /dev/vdb on */
  disksMiB: number[]
  /** the networks that a node reaches by a bond of two cards */
  bonds: string[]
}

/** A node's connection to one network. */
export interface Link {
  /** the hypervisor's bridge to that network */
  bridge: string
  address: string
  /** the interface that has the address: the card, or the bond */
  device: string
  cards: { name: string; mac: string }[]
}

/** Linux numbers the cards in the order of this list. */
export function linksOf(
  node: string,
  networks: readonly string[],
  bonds: readonly string[],
  lab: Pick<Lab, 'address'>,
): Link[] {
  let cardCount = 0
  let bondCount = 0
  return networks.map((network, index) => {
    const address = lab.address(node, network)
    const card = () => ({ name: `eth${cardCount}`, mac: macOf(address, cardCount++) })
    const first = card()
    const bridge = `br${index}`
    return bonds.includes(network)
      ? { bridge, address, device: `bond${bondCount++}`, cards: [first, card()] }
      : { bridge, address, device: first.name, cards: [first] }
  })
}

/** QEMU's prefix, and then enough to be unique on the network. */
function macOf(address: string, card: number): string {
  const bytes = [...address.split('.').slice(2).map(Number), card]
  return `52:54:00:${bytes.map(byte => byte.toString(16).padStart(2, '0')).join(':')}`
}
