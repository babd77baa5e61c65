// Finds the Services and DNS names by which members may reach each other.
import { isIP } from 'node:net'
import { kubernetesOf, type PodAccess, type Target } from '../target/target.ts'
import { membersOf } from './members.ts'
import type { Pod, Service } from './objects.ts'
import { findServices, selects, servicesOfMembers } from './clients/services.ts'

/** Adds `aliases` and `sharedAddresses` to each node's `pod`. */
export async function withMemberNames<T extends Target>(
  target: T,
  { say, signal }: { say: (text: string) => void; signal: AbortSignal },
): Promise<T> {
  const pods = await Promise.all(target.nodes.map(({ name }) => membersOf(target).podOf(name, signal)))
  const all = pods.flatMap(pod => pod?.object ?? [])
  const found = await findServices(kubernetesOf(target), all, signal)
  if (!found) say('you may not list Services, so a network fault between members misses what they send to a Service')
  const ofMembers = found ? servicesOfMembers(found, all) : []
  const nodes = target.nodes.map((node, index) =>
    pods[index] ? { ...node, pod: { ...node.pod, ...namesFor(pods[index].object, all, ofMembers) } } : node,
  )
  return { ...target, nodes }
}

/** `db-0.db` for `db-0.db.NAMESPACE.svc.cluster.local`. A name in another namespace stays as it is. */
export function withoutNamespace(host: string, { kubernetes }: Pick<Target, 'kubernetes'>): string {
  if (!kubernetes) return host
  return host.replace(new RegExp(String.raw`\.${RegExp.escape(kubernetes.namespace)}(?:\.svc(?:\..+)?)?$`), '')
}

function namesFor(pod: Pod, all: Pod[], services: Service[]): Pick<PodAccess, 'aliases' | 'sharedAddresses'> {
  const { hostname, subdomain } = pod.spec
  const own = services.filter(service => ownerOf(service, all) === pod)
  return {
    aliases: [
      ...(hostname && subdomain ? [`${hostname}.${subdomain}`] : []),
      ...own.flatMap(service => [service.metadata.name, ...addressesOf(service)]),
    ],
    sharedAddresses: services.filter(service => !ownerOf(service, all)).flatMap(addressesOf),
  }
}

/** The pod that a Service selects by its name or index. One that selects by role may lead to another pod later. */
function ownerOf(service: Service, all: Pod[]): Pod | undefined {
  const isIdentity = ({ metadata }: Pod, [key, value]: [string, string]): boolean =>
    `-${metadata.name}-`.includes(`-${value}-`) &&
    !/^(?:primary|master|leader|replica|standby|slave)$/.test(value) &&
    all.filter(other => other.metadata.labels?.[key] === value).length === 1
  return all.find(pod => selects(service, pod.metadata) && termsOf(service).some(term => isIdentity(pod, term)))
}

function termsOf({ spec }: Service): [string, string][] {
  return Object.entries(spec.selector ?? {})
}

function addressesOf({ spec }: Service): string[] {
  return (spec.clusterIPs ?? []).filter(address => isIP(address))
}
