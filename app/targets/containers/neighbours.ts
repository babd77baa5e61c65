// Names the running containers beside the nodes that no compose file has told of.
import { neighboursOf, type Container } from '../../../harness/engine/attached/neighbours.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { attachedContainerOf } from '../../../harness/target/target.ts'
import { serviceId, type UntestedPart } from '../../../harness/target/untested.ts'
import { withoutRole } from '../compose/deployment.ts'
import { leadsTo } from '../compose/endpoints.ts'

/** The target's untested parts, with those among the engine's running containers, and the addresses of voters. */
export function untestedAmong(
  running: Container[],
  { nodes = [], doors = {}, hostNames = {}, untested = [] }: Partial<GenericTarget>,
): UntestedPart[] {
  const members = nodes.flatMap(node => attachedContainerOf(node)?.id ?? [])
  const namesOf = (addresses: string[]): string[] =>
    Object.keys(hostNames).filter(name => hostNames[name]?.some(one => addresses.includes(one)))
  const neighbours = neighboursOf(members, running)
  const addressesOf = (id: string): string[] =>
    neighbours.flatMap(({ name, addresses }) => (serviceId(name) === id ? addresses : []))
  const known = untested.map(part => (part.voterAddresses ? { ...part, voterAddresses: addressesOf(part.id) } : part))
  const ids = neighbours
    .filter(({ addresses, ports }) => !leadsTo(doors, { hosts: [...addresses, ...namesOf(addresses)], ports }))
    .map(({ name }) => serviceId(name))
    .filter(id => !untested.some(part => part.id === id))
  return [...known, ...[...new Set(ids)].sort().map(id => ({ id, why: withoutRole }))]
}
