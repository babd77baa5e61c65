// Decides which services of a compose project are the nodes, or finds that only the user can tell.
import type { Service } from './project.ts'
import { familyOf, isNamedAsMember, isProxy, isSameImage, isServer, programOf, softwareOf } from './traits.ts'

/** `candidates` are groups of similar services, the likeliest first. */
export type Choice = { nodes: Service[] } | { candidates: Service[][] }

/** The texts that may name a service's software, the most specific first. */
const evidence: ((service: Service) => string[])[] = [
  service => [programOf(service)],
  ({ environment }) => Object.keys(environment),
  ({ image }) => [image],
]

/** The nodes are the only group of similar containers, among the services that `recognize` marks if it marks any. */
export function chooseNodes(services: Service[], recognize?: string): Choice {
  const servers = services.filter(isServer)
  const marked = recognize === undefined ? [] : recognized(services, recognize)
  const [largest = [], ...smaller] = groupsOf(marked.length > 0 ? marked : servers)
  const nodes = withFounder(largest, servers)
  const rest = smaller.map(group => group.filter(service => !nodes.includes(service)))
  const mayBeMember = (other: Service, node: Service): boolean => {
    // The member that founds a cluster may be named like a job.
    if (!isServer(other)) return !other.isAwaited && roleOf(other) === roleOf(node)
    if (familyOf(node) === familyOf(other) || (rest.flat().includes(other) && isSameImage(node, other))) return true
    // If nothing is marked, any server may be the one that runs the software.
    return recognize !== undefined && (marked.length === 0 || sharesMark(other, node, recognize))
  }
  const others = services.filter(service => !nodes.includes(service) && !isProxy(service))
  const doubtful = others.filter(other => nodes.some(node => mayBeMember(other, node)))
  const standsOut = sizeOf(nodes) > 1 ? rest.every(group => sizeOf(group) <= 1) : servers.length === 1
  if (standsOut && doubtful.length === 0) return { nodes }
  const alike = doubtful.filter(other => nodes.some(node => isSameImage(node, other) || isSameFamily(node, other)))
  const union = services.filter(service => nodes.includes(service) || alike.includes(service))
  const groups = groupsOf(services)
  const isOffered = groups.some(group => union.every(service => group.includes(service)))
  return { candidates: isOffered || !isOneSeries(union) ? groups : [union, ...groups] }
}

/**
 * The services that run the software, by the most specific evidence that marks any. One image may have several roles,
 * and a proxy often shares the nodes' variables.
 */
export function recognized(services: Service[], recognize: string): Service[] {
  const pattern = new RegExp(recognize, 'i')
  const servers = services.filter(isServer)
  const marked = [servers.filter(service => !isProxy(service)), servers].flatMap(among =>
    evidence.map(textsOf => among.filter(service => textsOf(service).some(text => pattern.test(text)))),
  )
  return marked.find(group => group.length > 0) ?? []
}

/** Whether the software is more than a single container that other servers use, such as their cache. */
export function mayBeCluster(services: Service[], recognize: string): boolean {
  const marked = recognized(services, recognize)
  const alike = services.filter(other => isServer(other) && marked.some(one => sharesMark(other, one, recognize)))
  return sizeOf(alike) > 1 || (marked.length > 0 && services.filter(isServer).length === 1)
}

/** The member that founds a cluster often has another command than those that join it, but their image and name. */
function withFounder(group: Service[], servers: Service[]): Service[] {
  const isRelated = (a: Service, b: Service): boolean => kindOf(a) === kindOf(b) && isSameFamily(a, b)
  const related = servers.filter(server => group.some(member => isRelated(member, server)))
  return isOneSeries(related) ? related : group
}

/** Two series of containers are two tiers or two clusters. */
function isOneSeries(services: Service[]): boolean {
  return groupsOf(services).filter(group => sizeOf(group) > 1).length <= 1
}

/** A name such as `replica-1` fits any member whose name is of that kind too, such as `db-primary` or `db1`. */
function isSameFamily(a: Service, b: Service): boolean {
  const fits = (bare: Service, other: Service): boolean => familyOf(bare) === '' && isNamedAsMember(other)
  return familyOf(a) === familyOf(b) || fits(a, b) || fits(b, a)
}

/** Whether `recognize` matches the same text in both, and `other` names no different program. */
function sharesMark(other: Service, node: Service, recognize: string): boolean {
  const shared = evidence.flatMap(textsOf => textsOf(other).filter(text => textsOf(node).includes(text)))
  return ['', programOf(node)].includes(programOf(other)) && shared.some(text => new RegExp(recognize, 'i').test(text))
}

/** Services with the same role are still told apart by their names, if those form series such as `broker-1`. */
function groupsOf(services: Service[]): Service[][] {
  return [...Map.groupBy(services, roleOf).values()]
    .flatMap(alike => {
      const families = [...Map.groupBy(alike, familyOf).values()]
      return families.some(family => sizeOf(family) > 1) ? families : [alike]
    })
    .sort((a, b) => sizeOf(b) - sizeOf(a))
}

function roleOf(service: Service): string {
  return `${kindOf(service)} ${programOf(service).replaceAll(/\d+/g, '')}`
}

/** Its software, and the role that its variables give it. */
function kindOf(service: Service): string {
  const roles = Object.entries(service.environment).filter(([name]) => /(?:^|[_.])roles?$/i.test(name))
  return JSON.stringify([softwareOf(service), roles, isProxy(service)]).replaceAll(/\d+/g, '')
}

function sizeOf(group: Service[]): number {
  return group.reduce((sum, { replicas }) => sum + replicas, 0)
}
