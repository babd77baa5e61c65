// Names each Service in front of the members that no endpoint uses.
import {
  hasClusterLabels,
  isForStandbys,
  looksLikeProxy,
  servicesOfMembers,
  type FoundServices,
} from '../../../harness/kubernetes/clients/services.ts'
import type { Pod, Service } from '../../../harness/kubernetes/objects.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { serviceId, type UntestedPart } from '../../../harness/target/untested.ts'
import { usedServices } from './service-endpoints.ts'

export function untestedServices(
  target: GenericTarget,
  found: FoundServices | undefined,
  members: Pod[],
): UntestedPart[] {
  if (!found) return [{ id: serviceId('*'), why: 'you may not list Services and EndpointSlices' }]
  const used = usedServices(target, found.ports)
  const direct = servicesOfMembers(found, members)
  // Kubernetes does not know where a proxy leads, and a broken Service may lead nowhere.
  return found.services
    .filter(service => direct.includes(service) || looksLikeProxy(service) || hasClusterLabels(service, members))
    .filter(({ metadata }) => !used.includes(metadata.name))
    .map(service => ({ id: serviceId(service.metadata.name), ...reasonFor(service) }))
}

function reasonFor(service: Service): Omit<UntestedPart, 'id'> {
  const { name } = service.metadata
  const { clusterIP, ports = [] } = service.spec
  if (clusterIP === 'None') return { why: 'a headless Service carries no traffic', notApplicable: true }
  if (name.endsWith('-metrics')) return { why: 'it serves only metrics', notApplicable: true }
  if (isForStandbys(service)) return { why: 'no client reads from a Service for standbys' }
  const urls = ports.flatMap(({ port, protocol = 'TCP' }) => (protocol === 'TCP' ? `tcp://${name}:${port}` : []))
  if (urls.length === 0) return { why: 'it has no TCP port' }
  return { why: `if your application uses it, add ${urls.join(' or ')} to \`endpoints\`` }
}
