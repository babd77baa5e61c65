// Finds the bond that carries each of a node's networks, also below a bridge or a VLAN.
import { nameOf, type Cluster, type NodeLike } from '../../cluster.ts'
import type { FaultContext } from '../../fault.ts'
import { normalized } from '../../text/ip-address.ts'
import { networkOf } from './partition/survey.ts'

export interface Bond {
  /** its name in the target file */
  network: string
  /** the bond's own interface, such as `bond0` */
  device: string
  /** the bridge that has the network's address, if any */
  bridge?: string
  /** Haywire's SSH session passes through it */
  carriesSession: boolean
}

type Context = Pick<FaultContext, 'access' | 'signal'>

/** One entry for each of the node's networks that is on a bond. */
export async function bondsOf(node: string, context: Context): Promise<Bond[]> {
  const { facts, topology } = await networkOf(node, context)
  const addresses = context.access.target.nodes.find(({ name }) => name === node)?.addresses ?? {}
  return Object.entries(addresses).flatMap(([network, address]) => {
    const device = facts.deviceOf.get(normalized(address))
    const bond = device === undefined ? undefined : topology.bondUnder(device)
    return bond ? [{ network, ...bond, carriesSession: topology.carriesSession(bond.device) }] : []
  })
}

/**
 * The names of the node's networks that are on a bond, one for each bond. With `exceptSsh`, the bond that carries
 * Haywire's SSH session is left out. A dry run gets the node's last network.
 *
 * ```ts
 * for (const network of await bondedNetworks(t, primary)) await t.cluster.inject(bondLinkDown(primary, network))
 * ```
 */
export async function bondedNetworks(
  { cluster, dryRun, signal }: { cluster: Cluster; dryRun: boolean; signal: AbortSignal },
  node: NodeLike,
  { exceptSsh = false }: { exceptSsh?: boolean } = {},
): Promise<string[]> {
  const name = nameOf(node)
  if (dryRun) return Object.keys(cluster.node(name).addresses).slice(-1)
  const bonds = await requireBonds(name, { access: cluster.access, signal }, { exceptSsh })
  return bonds
    .filter(({ device }, index) => bonds.findIndex(bond => bond.device === device) === index)
    .map(({ network }) => network)
}

/** Rejects if there is none. */
export async function requireBonds(node: string, context: Context, { exceptSsh = false } = {}): Promise<Bond[]> {
  const bonds = await bondsOf(node, context)
  if (bonds.length === 0) throw new Error(`none of the addresses that the target gives for ${node} is on a bond`)
  const wanted = bonds.filter(({ carriesSession }) => !exceptSsh || !carriesSession)
  if (wanted.length === 0) throw new Error(describeLockout(node, bonds[0]?.device))
  return wanted
}

export function describeLockout(node: string, bond: string | undefined): string {
  return `Haywire reaches ${node} through ${bond}, and could not bring its links up again`
}
