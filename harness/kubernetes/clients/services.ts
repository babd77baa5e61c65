// Finds the Services in front of the members. It goes by their backends, because a Service need not have a selector.
import type { KubernetesAccess } from '../../target/target.ts'
import { failedAs, kubectlJson } from '../../host/kubectl.ts'
import type { List, Metadata, Pod, Service } from '../objects.ts'
import { operators } from '../operators.ts'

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
  /** `other`: it leads to standbys, to pods that are no part of this cluster, or nowhere */
  leadsTo: 'primary' | 'any-member' | 'fixed-member' | 'proxy' | 'other'
}

const standbyWords = /^(?:repl|replicas?|standbys?|slaves?|secondary|secondaries|followers?|r|ro|read|readonly)$/i

const proxyWords = /proxy|pgpool|pgbouncer|pgcat|pooler|maxscale|router/i

/** Each list has the labels by which a chart or an operator marks all parts of one cluster. */
const clusterLabels = [
  ['app.kubernetes.io/instance', 'app.kubernetes.io/name'],
  ...operators.map(({ label }) => [label]),
  ['cluster-name'],
]

export interface FoundServices {
  services: Service[]
  ports: ServicePort[]
}

/** Those of the whole namespace. Undefined if the user may not list them. */
export async function findServices(
  access: KubernetesAccess,
  members: Pod[],
  signal?: AbortSignal,
): Promise<FoundServices | undefined> {
  try {
    const [{ items: services }, { items: slices }] = await Promise.all([
      kubectlJson<List<Service>>(access, ['get', 'services'], { signal }),
      kubectlJson<List<EndpointSlice>>(access, ['get', 'endpointslices'], { signal }),
    ])
    return { services, ports: services.flatMap(service => portsOf(service, slices, members)) }
  } catch (error) {
    if (!failedAs(error, 'forbidden')) throw error
    return undefined
  }
}

export function servicesOfMembers({ services, ports }: FoundServices, members: Pod[]): Service[] {
  return services.filter(
    service =>
      members.some(pod => selects(service, pod.metadata)) ||
      ports.some(({ name, backends }) => name === service.metadata.name && backends > 0),
  )
}

export function selects({ spec }: Pick<Service, 'spec'>, { labels }: Pick<Metadata, 'labels'>): boolean {
  const terms = Object.entries(spec.selector ?? {})
  return terms.length > 0 && terms.every(([key, value]) => labels?.[key] === value)
}

export function looksLikeProxy({ metadata, spec }: Service): boolean {
  return proxyWords.test(JSON.stringify([metadata.name, spec.selector]))
}

export function isForStandbys({ metadata, spec }: Service): boolean {
  return [metadata.name.split('-').at(-1) ?? '', ...Object.values(spec.selector ?? {})].some(word =>
    standbyWords.test(word),
  )
}

export function hasClusterLabels({ metadata: { labels = {} } }: Service, members: Pod[]): boolean {
  return clusterLabels.some(keys =>
    keys.every(key => key in labels && labels[key] === members[0]?.metadata.labels?.[key]),
  )
}

/** The best Services for the clients of this port on the members. If there are several, the user has to choose. */
export function servicesFor(
  all: ServicePort[],
  { targetPort, needsPrimary }: { targetPort: number; needsPrimary: boolean },
): ServicePort[] {
  const leadingTo = (kind: ServicePort['leadsTo']): ServicePort[] =>
    all.filter(one => one.targetPort === targetPort && one.leadsTo === kind && !one.name.endsWith('-metrics'))
  const direct = needsPrimary || leadingTo('any-member').length === 0 ? leadingTo('primary') : leadingTo('any-member')
  return direct.length > 0 ? direct : all.filter(({ port, leadsTo }) => port === targetPort && leadsTo === 'proxy')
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
  service: Service,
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
  const selector = Object.entries(service.spec.selector ?? {})
  const isPerPod = selector.some(
    ([key, value]) => key.endsWith('/pod-index') || members.some(pod => pod.metadata.name === value),
  )
  const backends = members.filter(pod => ready.has(pod)).length
  if (isForStandbys(service)) return { backends, leadsTo: 'other' }
  if (all.has(undefined))
    return { backends, leadsTo: looksLikeProxy(service) && hasClusterLabels(service, members) ? 'proxy' : 'other' }
  if (isPerPod) return { backends, leadsTo: 'fixed-member' }
  if (backends === 1) return { backends, leadsTo: 'primary' }
  return { backends, leadsTo: all.size === members.length ? 'any-member' : 'other' }
}
