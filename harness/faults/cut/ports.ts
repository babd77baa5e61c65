// A node that cannot cut itself off is cut off from outside, where it is plugged in: a port takes everything, in both
// directions, and whoever heals needs nothing of the node.
import type { FaultContext, FaultKind } from '../../fault.ts'
import type { Target } from '../../target.ts'
import { eventually, type PollResult } from '../../time/eventually.ts'
import { proofOf } from '../on-node.ts'

/** How long an address must not answer to count as silent, in ms: a hundred times what a LAN needs. */
const silentForMs = 500
/** The port itself says already that it is cut: a hypervisor and a switch act at once. */
const silentWithin = '10s'
/** A switch that looks for loops (spanning tree) forwards nothing for 30 s after a port has come up. */
const answersWithin = '60s'

/** A network of the node, as found before it was cut. */
interface Port {
  network: string
  address: string
  /** to us; an address that did not answer before says nothing by its silence */
  answered: boolean
}

/** What the journal has of it; absent where the node cuts itself off. */
export interface ByPorts {
  ports?: Port[]
}

/** Whether the target has a root login on every node. */
export function hasRoot({ nodes }: Pick<Target, 'nodes'>): boolean {
  return nodes.every(({ root }) => root !== undefined)
}

/** Rules of ours can cut there: also half of a network, or one peer. */
export function hasFirewall({ nodes, capabilities: { nft, iptables } }: Target): boolean {
  return (nft || iptables) && hasRoot({ nodes })
}

/** A fault that is looked for before it is done, and before it is undone. */
export type LastingKind<P> = FaultKind<P> & Required<Pick<FaultKind<P>, 'prepare' | 'inForce'>>

/** The same kind of fault, done by the nodes' ports where the target has commands for them and its nodes are not able. */
export function orByPorts<P extends ByPorts>(
  kind: LastingKind<P>,
  {
    able,
    networks,
  }: {
    able: (target: Target) => boolean
    /** names of those to be cut, of all; throws where a port cannot do what is asked */
    networks: (parameters: P, all: string[]) => string[]
  },
): LastingKind<P> {
  const cutByPorts = (target: Target): boolean => !able(target) && target.network !== undefined
  const way = ({ ports }: P): LastingKind<P> => (ports ? { ...kind, ...(byPorts as object) } : kind)
  return {
    ...kind,
    async prepare(parameters, node, context) {
      const { target } = context.access
      if (!cutByPorts(target)) return kind.prepare(parameters, node, context)
      const addresses = target.nodes.find(({ name }) => name === node)?.addresses ?? {}
      const found = networks(parameters, Object.keys(addresses)).map(network =>
        findPort(network, addresses[network], node, context),
      )
      return { ...parameters, ports: await Promise.all(found) }
    },
    inject: (parameters, ...where) => way(parameters).inject(parameters, ...where),
    prove: (parameters, ...where) => way(parameters).prove(parameters, ...where),
    inForce: (parameters, ...where) => way(parameters).inForce(parameters, ...where),
    heal: (parameters, ...where) => way(parameters).heal(parameters, ...where),
    proveHealed: (parameters, ...where) => way(parameters).proveHealed(parameters, ...where),
    undo: (parameters, node, lease, target) =>
      (target && cutByPorts(target) ? byPorts : way(parameters)).undo(parameters as P & Required<ByPorts>, node, lease),
  }
}

async function findPort(
  network: string,
  address: string | undefined,
  node: string,
  context: FaultContext,
): Promise<Port> {
  if (address === undefined) throw new Error(`${node} has no address on the network ${network}`)
  if (await context.access.ports(node).isCut(network, context.signal))
    throw new Error(`${node} is cut off from the network ${network} already, and not by us`)
  return { network, address, answered: await answers(address, node, context) }
}

const byPorts: Pick<FaultKind<Required<ByPorts>>, 'inject' | 'prove' | 'inForce' | 'heal' | 'proveHealed' | 'undo'> = {
  async inject({ ports }, node, { access, signal }) {
    await onEach(ports, ({ network }) => access.ports(node).cut(network, signal))
  },

  prove: ({ ports }, node, context) =>
    proofOf(
      eventually(`${node} is cut off and silent`, () => inspect(ports, { cut: true }, node, context), {
        within: silentWithin,
        signal: context.signal,
      }),
    ),

  async inForce({ ports }, node, context) {
    const { satisfied, observed } = await inspect(ports, { cut: true }, node, context)
    return satisfied ? { proven: true, evidence: observed } : { proven: false, why: observed }
  },

  async heal({ ports }, node, { access, signal }) {
    await onEach(ports, ({ network }) => access.ports(node).mend(network, signal))
  },

  async proveHealed({ ports }, node, context) {
    const { access, signal } = context
    const off = access.target.power !== undefined && (await access.power(node).status(signal)) === 'off'
    return proofOf(
      eventually(
        `${node} is connected again`,
        () => inspect(off ? ports.map(port => ({ ...port, answered: false })) : ports, { cut: false }, node, context),
        { within: answersWithin, every: '200ms', signal },
      ),
    )
  },

  undo: ({ ports }: ByPorts, node) =>
    `here, with HAYWIRE_NODE=${node} and HAYWIRE_NETWORK=${ports?.map(({ network }) => network).join(', then ') ?? 'each that was cut'}: the command \`reconnect\` that the target file has under \`network\``,
}

/** All at the same moment; none is left running behind one that has failed. */
async function onEach(ports: Port[], order: (port: Port) => Promise<void>): Promise<void> {
  const outcomes = await Promise.allSettled(ports.map(order))
  const failed = outcomes.flatMap(outcome => (outcome.status === 'rejected' ? [outcome.reason as Error] : []))
  if (failed.length > 0)
    throw failed.length === 1 ? failed[0] : new AggregateError(failed, failed.map(({ message }) => message).join('\n'))
}

/** What the ports say of themselves, and whether the node answers on them. */
async function inspect(
  ports: Port[],
  { cut }: { cut: boolean },
  node: string,
  context: FaultContext,
): Promise<PollResult<undefined>> {
  const samples = await Promise.all(
    ports.map(async ({ network, address, answered }) => {
      const [isCut, speaks] = await Promise.all([
        context.access.ports(node).isCut(network, context.signal),
        answered && answers(address, node, context),
      ])
      return {
        satisfied: isCut === cut && (!answered || speaks !== cut),
        observed: `${network} is ${isCut ? 'cut' : 'up'} by its own word, ${answered ? `and ${address} ${speaks ? 'answers' : 'is silent'}` : `and nobody here can tell whether ${address} answers`}`,
      }
    }),
  )
  return {
    value: undefined,
    satisfied: samples.every(({ satisfied }) => satisfied),
    observed: samples.map(({ observed }) => observed).join('; '),
  }
}

async function answers(address: string, node: string, { access, signal }: FaultContext): Promise<boolean> {
  return (await access.knock(node, { address, withinMs: silentForMs, signal })) !== 'silent'
}
