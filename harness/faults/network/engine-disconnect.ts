// Removes a node's network cards through the container engine, with their addresses and routes, and puts them back.
import { AccessError, type NetworkCard, type NetworkCards } from '../../access.ts'
import { nameOf, type NodeLike } from '../../cluster.ts'
import { listed, message } from '../../message.ts'
import { eventually } from '../../time/eventually.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../fault.ts'
import { faultStep, takes } from '../../fault-step.ts'
import type { Target } from '../../target/target.ts'
import { passing } from './partition/passing.ts'
import { survey, type Plan } from './partition/survey.ts'
import { proofOf } from '../on-node.ts'

/** The engine answers only when it is done. */
const goneWithin = '5s'

interface EngineDisconnect {
  /** names of networks */
  from: string[]
  /** found on the node before */
  found?: { cards: NetworkCard[]; answering: Plan['answering'] }
}

/**
 * Removes the node's network cards on these networks, all at once: `engineDisconnect(node, ['public'])`. Only for
 * twins, because it uses the container engine.
 */
export function engineDisconnect(node: NodeLike, from: string[]): Fault<EngineDisconnect> {
  return {
    kind: 'engine-disconnect',
    node: nameOf(node),
    parameters: { from },
    title: message(
      'fault.engine-disconnects-from-network',
      'the engine disconnects {node} from the network {network}',
      { node: nameOf(node), network: listed(from) },
    ),
  }
}

/** Only a container engine can remove network cards. */
export function canTakeCards({ power }: Pick<Target, 'power'>): boolean {
  return power?.driver === 'engine' && !power.sidecars
}

export const engineDisconnectKind: FaultKind<EngineDisconnect> = {
  name: 'engine-disconnect',
  what: 'Removes network cards from a node through the container engine.',
  details:
    'Healing restores the cards with the same names, addresses and routes. It does not restore virtual IPs: the ' +
    'cluster decides where they belong. Only the container engine can undo this fault.',
  effect: () => 'cut-off',
  needs: ['root-shell', 'network-cards'],
  step: faultStep({
    parameters: { networks: takes.listOf(takes.network) },
    make: (node, { networks }) => engineDisconnect(node, networks),
  }),

  async prepare({ from }, node, context) {
    const { links, answering } = await survey({ from }, node, context)
    const cards: NetworkCard[] = []
    for (const { known } of links) cards.push(await cardsOf(node, context).find(known?.own ?? '', context.signal))
    return { from, found: { cards, answering } }
  },

  async inject({ found }, node, context) {
    if (!found) throw new Error('the network cards are not known: call prepare first')
    await Promise.all(found.cards.map(card => cardsOf(node, context).takeAway(card, context.signal)))
  },

  prove: ({ found }, node, context) =>
    proofOf(
      eventually(
        `the network cards of ${node} are gone`,
        async () => {
          const { there, said } = await waitFor(found?.cards ?? [], node, context)
          return { value: there, satisfied: there === 0, observed: said }
        },
        { within: goneWithin, every: '50ms', signal: context.signal },
      ),
    ),

  async inForce({ found }, node, context) {
    const { there, said } = await waitFor(found?.cards ?? [], node, context)
    return there === 0 ? { proven: true, evidence: said } : { proven: false, why: said }
  },

  async heal({ found }, node, context) {
    // Keep the original order, so that an engine that numbers its cards gives them the same names.
    for (const card of found?.cards ?? []) await cardsOf(node, context).putBack(card, context.signal)
  },

  async proveHealed({ found }, node, context): Promise<Proof> {
    if (!found) return { proven: true, evidence: 'it was never injected' }
    const { access, signal } = context
    for (const card of found.cards) {
      const lacking = await cardsOf(node, context).lacking(card, signal)
      if (lacking !== undefined) return { proven: false, why: lacking }
    }
    if ((await access.power(node).status(signal)) === 'off')
      return {
        proven: true,
        evidence: `${node} is connected again; it is powered off, and will boot with its network cards`,
      }
    return passing(
      `${found.cards.map(({ device, address, mac }) => `${device} of ${node} has ${address} and ${mac} again`).join(', ')}`,
      found.answering,
      node,
      context,
    )
  },

  plan: ({ from }, node) => ({
    do: [`with the container engine: disconnect the container of ${node} from ${from.join(', ')}`],
    proof: [`its network cards there are gone within ${goneWithin}`],
  }),

  undo: ({ found }, node) =>
    `with the container engine that runs ${node}: ${found?.cards.map(({ network, address, device }) => `docker network connect --ip ${address} ${network} CONTAINER, then in the container, if the interface has another name, ip link set dev NEW name ${device}`).join('; ') ?? 'docker network connect NETWORK CONTAINER'}`,
}

async function waitFor(
  cards: NetworkCard[],
  node: string,
  context: FaultContext,
): Promise<{ there: number; said: string }> {
  const gone = await Promise.all(cards.map(card => cardsOf(node, context).gone(card, context.signal)))
  const said = cards
    .map(({ device, address }, index) => `${device} of ${node} (${address}) is ${gone[index] ? 'gone' : 'there'}`)
    .join(', ')
  return { there: gone.filter(each => !each).length, said }
}

function cardsOf(node: string, { access }: Pick<FaultContext, 'access'>): NetworkCards {
  const { cards } = access.power(node)
  if (!cards)
    throw new AccessError(
      'missing',
      `the target ${access.target.name} has no way to take a network card out of ${node}`,
    )
  return cards
}
