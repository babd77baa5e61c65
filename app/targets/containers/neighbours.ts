// Names the running containers beside the nodes that no compose file has told of.
import type Docker from 'dockerode'
import { composeLabels, serviceOf } from '../../../harness/engine/attached/compose.ts'
import { attachmentLabel } from '../../../harness/engine/attached/docker.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { attachedContainerOf } from '../../../harness/target/target.ts'
import { serviceId, type UntestedPart } from '../../../harness/target/untested.ts'
import { withoutRole } from '../compose/deployment.ts'
import { leadsTo } from '../compose/endpoints.ts'

type Container = Pick<Docker.ContainerInfo, 'Id' | 'Names' | 'Labels' | 'Ports' | 'NetworkSettings'>

/** The target's untested parts, with those among the engine's running containers. */
export function untestedAmong(
  running: Container[],
  { nodes = [], doors = {}, hostNames = {}, untested = [] }: Partial<GenericTarget>,
): UntestedPart[] {
  const members = running.filter(({ Id }) => nodes.some(node => attachedContainerOf(node)?.id === Id))
  const isEndpoint = ({ NetworkSettings, Ports }: Container): boolean => {
    const addresses = Object.values(NetworkSettings.Networks).flatMap(({ IPAddress }) => IPAddress || [])
    const names = Object.keys(hostNames).filter(name => hostNames[name]?.some(one => addresses.includes(one)))
    const ports = (Ports ?? []).map(({ PrivatePort, PublicPort }) => ({ own: PrivatePort, published: PublicPort }))
    return leadsTo(doors, { hosts: [...addresses, ...names], ports })
  }
  const ids = running
    .filter(one => !members.includes(one) && members.some(member => belongsTo(one, member)) && !isEndpoint(one))
    .map(one => serviceId(serviceOf(one) || (one.Names[0]?.slice(1) ?? one.Id)))
    .filter(id => !untested.some(part => part.id === id))
  return [...untested, ...[...new Set(ids)].sort().map(id => ({ id, why: withoutRole }))]
}

/** By its compose project, or else by a network other than the engine's default one. */
function belongsTo({ Labels, NetworkSettings }: Container, node: Container): boolean {
  if (attachmentLabel in Labels || Labels[composeLabels.oneOff] === 'True') return false
  const project = node.Labels[composeLabels.project]
  if (project) return Labels[composeLabels.project] === project
  return Object.keys(NetworkSettings.Networks).some(name => name !== 'bridge' && name in node.NetworkSettings.Networks)
}
