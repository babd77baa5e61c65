// The interface of the tools that add latency and packet loss, so that netem and the relay are interchangeable.
import { byFamily, cardsOf, type Card } from '../partition/firewall.ts'
import type { Plan } from '../partition/survey.ts'

/** What happens to the packets that a node sends. Incoming packets are not affected. */
export interface Impairment {
  /** The added latency, in ms. */
  delayMs?: number
  /** The random variation of `delayMs` in either direction, in ms. */
  jitterMs?: number
  /** The percentage of packets that are dropped. */
  lossPercent?: number
  /** The percentage of packets that are not delayed, and so overtake the others. */
  reorderPercent?: number
  /** The bandwidth limit, in kbit/s. */
  kbitPerSecond?: number
}

export interface ImpairedLinks {
  lease: string
  impairment: Impairment
  plan: Plan
}

/** Shell commands for a root shell on the node. */
export interface Impairer {
  name: 'netem' | 'relay'
  /** fails with the reason if the node does not support it; changes nothing */
  check(links: ImpairedLinks): string
  begin(links: ImpairedLinks): string
  /** removes whatever exists of the impairment */
  end(links: Pick<ImpairedLinks, 'lease' | 'plan'>): string
  /** prints `there` while it is in force */
  whetherThere(links: Pick<ImpairedLinks, 'lease' | 'plan'>): string
  /** prints the counters, for `counted` */
  counters(links: Pick<ImpairedLinks, 'lease' | 'plan'>): string
  /** the packets handled and dropped, by network card */
  counted(text: string): Map<string, { packets: number; lost: number }>
  /** the command that undoes it by hand */
  undo(lease: string, cards: string[]): string
}

/** The cards through which the impaired packets leave the node. */
export function outgoing(plan: Plan): (Card & { card: string })[] {
  // The packets of a tunnel to a peer are already impaired on the link that carries it.
  const links = plan.links.filter(({ tunnelled, known }) => !(plan.peers && tunnelled && !known))
  return cardsOf({ ...plan, links }).flatMap(link => link.cards.map(card => ({ ...link, card })))
}

/** The destinations of the impaired packets, by address family; undefined for all destinations. */
export function impairedPeers({ peers }: Plan): ReturnType<typeof byFamily> | undefined {
  return peers && byFamily([...peers.addresses, ...(peers.floating?.addresses ?? [])])
}
