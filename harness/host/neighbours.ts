// Finds the node that owns an address from the test host's ARP table, so that servers need not identify themselves.
import { readFileSync } from 'node:fs'
import { tapedFact } from '../tape.ts'

/** The last known MAC address of each IP address. A powered-off node drops out of the ARP table. */
const cardsSeen = new Map<string, string>()

/**
 * The name of the node whose network card answers for `host`. `nodes` maps each node's own address to its name.
 * Undefined if the nodes are behind a router or reached over IPv6.
 */
export function ownerOf(host: string, nodes: Record<string, string>, table?: string): string | undefined {
  const question = { at: "the test host's ARP table", ask: `who answers for ${host}` }
  return tapedFact(question, () => ownerIn(table ?? arpTable(), host, nodes))
}

function ownerIn(table: string, host: string, nodes: Record<string, string>): string | undefined {
  const cards = cardsIn(table)
  for (const address of Object.keys(nodes)) {
    const card = cards.get(address)
    if (card !== undefined) cardsSeen.set(address, card)
  }
  const owner = cards.get(host)
  return Object.entries(nodes).find(([address]) => owner !== undefined && cardsSeen.get(address) === owner)?.[1]
}

/** See proc_net(5): the columns are address, type, flags, MAC, mask and device. Flag 0x2 marks a complete entry. */
function cardsIn(table: string): Map<string, string> {
  const entries = table.split('\n').slice(1)
  return new Map(
    entries.flatMap(entry => {
      const [address = '', , flags, card = ''] = entry.trim().split(/\s+/)
      return Number(flags) & 2 ? [[address, card]] : []
    }),
  )
}

function arpTable(): string {
  try {
    return readFileSync('/proc/net/arp', 'utf8')
  } catch {
    return ''
  }
}
