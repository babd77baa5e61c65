// Finds the Services in front of the members. It goes by their backends, because a Service need not have a selector.
import type { KubernetesAccess } from '../../target/target.ts'
import { kubectlJson } from '../kubectl.ts'
import type { List, Metadata, Pod, Service } from '../objects.ts'

export interface EndpointSlice {
  metadata: Pick<Metadata, 'labels'>
  ports?: { name?: string; port?: number }[] | null
  endpoints?: { addresses: string[]; conditions?: { ready?: boolean }; targetRef?: { name?: string } }[] | null
}

/** One TCP port of a Service that has an address. */
export interface ServicePort {
  name: string
  address: string
  port: number
  /** the port on its pods; undefined if it has none */
  targetPort: number | undefined
  /** how many members it sends connections to */
  backends: number
  /** `other`: it leads to standbys, to pods that are no members, or nowhere */
  leadsTo: 'primary' | 'any-member' | 'fixed-member' | 'other'
}

const standbyWords = /^(?:repl|replicas?|standbys?|slaves?|secondary|secondaries|followers?|r|ro|read|readonly)$/i

export async function listServicePorts(
  access: KubernetesAccess,
  members: Pod[],
  signal: AbortSignal,
): Promise<ServicePort[]> {
  const { services, slices } = await listServices(access, signal)
  return services.flatMap(service => portsOf(service, slices, members))
}

export async function listServices(
  access: KubernetesAccess,
  signal: AbortSignal,
): Promise<{ services: Service[]; slices: EndpointSlice[] }> {
  const [services, slices] = await Promise.all([
    kubectlJson<List<Service>>(access, ['get', 'services'], { signal }),
    kubectlJson<List<EndpointSlice>>(access, ['get', 'endpointslices'], { signal }),
  ])
  return { services: services.items, slices: slices.items }
}

/** The best Services for the clients of this port on the members. If there are several, the user has to choose. */
export function servicesFor(
  all: ServicePort[],
  { targetPort, needsPrimary }: { targetPort: number; needsPrimary: boolean },
): ServicePort[] {
  const leadingTo = (kind: ServicePort['leadsTo']): ServicePort[] =>
    all.filter(one => one.targetPort === targetPort && one.leadsTo === kind && !one.name.endsWith('-metrics'))
  return needsPrimary || leadingTo('any-member').length === 0 ? leadingTo('primary') : leadingTo('any-member')
}

/** The Services that always lead to the same member. None if every member has one, because clients then choose. */
export function pinnedServices(all: ServicePort[], targetPort: number, memberCount: number): ServicePort[] {
  const fixed = all.filter(one => one.targetPort === targetPort && one.leadsTo === 'fixed-member')
  return fixed.length < memberCount ? fixed : []
}

/** The Service that a URL names, by its address or by any of its names in the cluster's DNS. */
export function serviceAt(
  all: ServicePort[],
  { host, port }: { host: string; port: number },
  namespace: string,
): ServicePort | undefined {
  const [name, inNamespace = namespace, kind = 'svc'] = host.toLowerCase().split('.')
  const isLocal = inNamespace === namespace && kind === 'svc'
  return all.find(one => one.port === port && (one.address === host || (isLocal && one.name === name)))
}

export function portsOf(service: Service, slices: EndpointSlice[], members: Pod[]): ServicePort[] {
  const { name } = service.metadata
  const { clusterIP: address, ports = [] } = service.spec
  if (!address || address === 'None') return []
  const own = slices.filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name)
  const destination = destinationOf(service, own, members)
  return ports
    .filter(({ protocol = 'TCP' }) => protocol === 'TCP')
    .map(({ port, name: called = '' }) => {
      const onPods = own.flatMap(slice => slice.ports ?? []).find(one => (one.name ?? '') === called)
      return { name, address, port, targetPort: onPods?.port, ...destination }
    })
}

function destinationOf(
  { metadata, spec }: Service,
  slices: EndpointSlice[],
  members: Pod[],
): Pick<ServicePort, 'backends' | 'leadsTo'> {
  const listed = slices.flatMap(slice => slice.endpoints ?? [])
  const membersAmong = (some: typeof listed): Set<Pod | undefined> =>
    new Set(
      some.map(({ addresses, targetRef }) =>
        members.find(pod => pod.metadata.name === targetRef?.name || addresses.includes(pod.status.podIP ?? '')),
      ),
    )
  const all = membersAmong(listed)
  const ready = membersAmong(listed.filter(({ conditions }) => conditions?.ready !== false))
  const selector = Object.entries(spec.selector ?? {})
  const isPerPod = selector.some(
    ([key, value]) => key.endsWith('/pod-index') || members.some(pod => pod.metadata.name === value),
  )
  const words = [metadata.name.split('-').at(-1) ?? '', ...selector.map(([, value]) => value)]
  const backends = members.filter(pod => ready.has(pod)).length
  if (all.has(undefined) || words.some(word => standbyWords.test(word))) return { backends, leadsTo: 'other' }
  if (isPerPod) return { backends, leadsTo: 'fixed-member' }
  if (backends === 1) return { backends, leadsTo: 'primary' }
  return { backends, leadsTo: all.size === members.length ? 'any-member' : 'other' }
}
