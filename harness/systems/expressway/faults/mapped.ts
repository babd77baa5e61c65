// The cluster is told which address a peer's name means, before it would ask DNS; in the end it is told nothing again.
import { nameOf, type NodeLike } from '../../../cluster.ts'
import type { Fault, FaultContext, FaultKind, Proof } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { ExpresswayConsole, Refused } from '../console.ts'

interface Mapped {
  fqdn: string
  address: string
}

/** On the primary, from which all have it. */
export function mapped(primary: NodeLike, mapping: Mapped): Fault<Mapped> {
  return {
    kind: 'mapped',
    node: nameOf(primary),
    parameters: mapping,
    title: message('fault.map-name-to-address-on-node', 'map {name} to {address} on {node}', {
      name: mapping.fqdn,
      address: mapping.address,
      node: nameOf(primary),
    }),
  }
}

const command = (verb: 'Add' | 'Delete', { fqdn, address }: Mapped): string =>
  `xCommand Cluster Address Mapping ${verb} Fqdn: "${fqdn}" IpAddress: "${address}"`

export const mappedKind: FaultKind<Mapped> = {
  name: 'mapped',
  what: 'A name gets an address in the cluster’s address mapping (xCommand Cluster Address Mapping Add), and loses it in the end.',
  effect: () => 'unharmed',
  needs: ['console'],

  async prepare(mapping, node, context) {
    // Healing would take it away.
    if ((await isMapped(mapping.fqdn, true, node, context)).proven)
      throw new Error(`${node} has a mapping for ${mapping.fqdn} already, which is somebody else's`)
    return mapping
  },

  inject: (mapping, node, { access, signal }) =>
    new ExpresswayConsole(access).enter(node, command('Add', mapping), signal),
  // Whether peers go by it is a promise of the product's.
  prove: ({ fqdn }, node, context) => isMapped(fqdn, true, node, context),

  async heal(mapping, node, { access, signal }) {
    // It says that there is none where it was never added.
    await new ExpresswayConsole(access).enter(node, command('Delete', mapping), signal).catch(ignoreRefusal)
  },

  proveHealed: ({ fqdn }, node, context) => isMapped(fqdn, false, node, context),

  undo: (mapping, node) => `on ${node}: ${command('Delete', mapping)}`,
}

async function isMapped(fqdn: string, wanted: boolean, node: string, { access, signal }: FaultContext): Promise<Proof> {
  const settings = await new ExpresswayConsole(access).settings(node, 'Cluster', signal)
  const found = settings.some(({ value }) => value === fqdn)
  const said = `${node} has ${found ? 'a' : 'no'} mapping for ${fqdn}`
  return found === wanted ? { proven: true, evidence: said } : { proven: false, why: said }
}

function ignoreRefusal(error: unknown): void {
  if (!(error instanceof Refused)) throw error
}
