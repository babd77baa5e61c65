// Reads `fenceDevices` in a cluster folder's target file: the address of each node's BMC.
import { z } from 'zod'
import type { FenceDevice } from '../../containers/generic/fence-devices.ts'
import { beginningOf, clientsHost, lastOctetOf } from '../../containers/generic/networks.ts'
import type { Target } from '../../harness/target/target.ts'
import { ExitError, exitCodes } from '../exit.ts'

export const fenceDevicesSchema = z
  .record(z.string(), z.ipv4())
  .default({})
  .describe("In a cluster folder: by node, a free address on one of the cluster's networks for its simulated BMC.")

/** Throws ExitError 2 unless each entry names a node and a free address on one of the cluster's networks. */
export function fenceDevicesOf(value: unknown, { nodes }: Pick<Target, 'nodes'>, file: string): FenceDevice[] {
  const wrong = (what: string): ExitError => new ExitError(exitCodes.usage, `${file}: \`fenceDevices\` ${what}`)
  const parsed = fenceDevicesSchema.safeParse(value)
  if (!parsed.success) throw wrong(`must give an IPv4 address for each node, such as { ${nodes[0]?.name}: 192.0.2.21 }`)
  const used = nodes.flatMap(({ addresses }) => Object.entries(addresses))
  const taken = new Set(used.map(([, address]) => address))
  return Object.entries(parsed.data).map(([node, address]) => {
    if (!nodes.some(({ name }) => name === node))
      throw wrong(`names ${JSON.stringify(node)}, but the nodes are ${nodes.map(({ name }) => name).join(', ')}`)
    const [network] = used.find(([, other]) => beginningOf(other) === beginningOf(address)) ?? []
    if (network === undefined) throw wrong(`gives ${node} ${address}, which is not in the /24 of any node's address`)
    if (taken.has(address) || lastOctetOf(address) <= 1 || lastOctetOf(address) >= clientsHost)
      throw wrong(`gives ${node} ${address}, which is taken; choose a free address from .2 to .${clientsHost - 1}`)
    taken.add(address)
    return { node, network, address }
  })
}
