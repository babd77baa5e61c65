// A fault that adds an entry to the cluster's address mapping, which peers consult before DNS.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { faultStep, takes } from '../../../fault-step.ts'
import { message } from '../../../message.ts'
import { ExpresswayConsole, Refused } from '../access/console.ts'
import { storedId } from '../../../history/stored-ids.ts'

interface MapAddress {
  fqdn: string
  address: string
}

/** Maps an FQDN to an address on the primary, which replicates it. Healing deletes the mapping. */
export function mapAddress(primary: NodeLike, mapping: MapAddress): Fault<MapAddress> {
  return {
    kind: storedId('fault', 'map-address'),
    node: nameOf(primary),
    parameters: mapping,
    title: message('fault.map-name-to-address-on-node', 'map {name} to {address} on {node}', {
      name: mapping.fqdn,
      address: mapping.address,
      node: nameOf(primary),
    }),
  }
}

const command = (verb: 'Add' | 'Delete', { fqdn, address }: MapAddress): string =>
  `xCommand Cluster Address Mapping ${verb} Fqdn: "${fqdn}" IpAddress: "${address}"`

export const mapAddressKind: FaultKind<MapAddress> = {
  name: storedId('fault', 'map-address'),
  what: 'Maps a name to an address for the cluster (xCommand Cluster Address Mapping Add). Healing deletes it.',
  effect: () => 'unharmed',
  needs: ['console'],
  step: faultStep({
    parameters: { fqdn: takes.text, address: takes.text },
    make: mapAddress,
  }),

  async prepare(mapping, node, context) {
    // Healing would delete the existing mapping.
    if ((await isMapped(mapping.fqdn, true, node, context)).proven)
      throw new Error(`${node} already has a mapping for ${mapping.fqdn}, which healing would delete`)
    return mapping
  },

  inject: (mapping, node, { access, signal }) =>
    new ExpresswayConsole(access).enter(node, command('Add', mapping), signal),
  // Whether the peers use the mapping is for the scenario to check.
  prove: ({ fqdn }, node, context) => isMapped(fqdn, true, node, context),

  async heal(mapping, node, { access, signal }) {
    // The console rejects the command if the mapping was never added.
    await new ExpresswayConsole(access).enter(node, command('Delete', mapping), signal).catch(ignoreRefusal)
  },

  proveHealed: ({ fqdn }, node, context) => isMapped(fqdn, false, node, context),

  plan: (mapping, node) => ({
    do: [`in the console of ${node}: ${command('Add', mapping)}`],
    proof: [`${node} lists the mapping`],
  }),

  undo: (mapping, node) => `on ${node}: ${command('Delete', mapping)}`,
}

async function isMapped(fqdn: string, wanted: boolean, node: string, { access, signal }: FaultContext): Promise<Proof> {
  const settings = await new ExpresswayConsole(access).settings(node, 'Cluster', signal)
  const found = settings.some(({ value }) => value.toLowerCase() === fqdn.toLowerCase())
  const said = `${node} has ${found ? 'a' : 'no'} mapping for ${fqdn}`
  return found === wanted ? { proven: true, evidence: said } : { proven: false, why: said }
}

function ignoreRefusal(error: unknown): void {
  if (!(error instanceof Refused)) throw error
}
