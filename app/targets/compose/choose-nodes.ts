// Decides which services of a compose project are the nodes, or finds that only the user can tell.
import type { Service } from './project.ts'

/** `candidates` are groups of similar services, the largest first. */
export type Choice = { nodes: Service[] } | { candidates: Service[][] }

const jobName = /(?:^|[-_.])(?:init|setup|migrate|migrations?)(?:$|[-_.\d])/i
const idleProgram = /^(?:sleep|tail|true)(?: |$)/
const proxyName = /proxy|balancer|bouncer|nginx|traefik|envoy|(?:^|[-_. ])lb(?:$|[-_. \d])/i
/** What the names of one cluster's members differ in. */
const memberMark = /primary|secondary|master|slave|replica|standby|leader|follower|\d+$|[-_.][a-z]$/gi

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
  const [nodes = [], ...rest] = groupsOf(marked.length > 0 ? marked : servers)
  const mayBeMember = (other: Service, node: Service): boolean => {
    // The member that founds a cluster may be named like a job.
    if (!isServer(other)) return !other.isAwaited && roleOf(other) === roleOf(node)
    if (familyOf(node) === familyOf(other) || (rest.flat().includes(other) && isSameImage(node, other))) return true
    // If nothing is marked, any server may be the one that runs the software.
    return recognize !== undefined && (marked.length === 0 || sharesMark(other, node, recognize))
  }
  const others = services.filter(service => !nodes.includes(service) && !isProxy(service))
  const isComplete = !others.some(other => nodes.some(node => mayBeMember(other, node)))
  const standsOut = sizeOf(nodes) > 1 ? rest.every(group => sizeOf(group) === 1) : servers.length === 1
  return standsOut && isComplete ? { nodes } : { candidates: groupsOf(services) }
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

/** Whether its name, program or image is that of a load balancer. */
export function isProxy(service: Service): boolean {
  const program = programOf(service)
  return isServer(service) && [service.name, program || service.image].some(text => proxyName.test(text))
}

/** Whether `recognize` matches the same text in both, and `other` names no different program. */
function sharesMark(other: Service, node: Service, recognize: string): boolean {
  const shared = evidence.flatMap(textsOf => textsOf(other).filter(text => textsOf(node).includes(text)))
  return ['', programOf(node)].includes(programOf(other)) && shared.some(text => new RegExp(recognize, 'i').test(text))
}

function isServer(service: Service): boolean {
  // A script that ends by idling may have started a server first.
  const idles = idleProgram.test(programOf(service)) && stepsOf(service).length === 1
  return !service.isAwaited && !jobName.test(service.name) && !idles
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
  const roles = Object.entries(service.environment).filter(([name]) => /(?:^|[_.])roles?$/i.test(name))
  return JSON.stringify([softwareOf(service), programOf(service), roles, isProxy(service)]).replaceAll(/\d+/g, '')
}

/** The words before the first option, in the last step of a script. Options often name other services' software. */
function programOf(service: Service): string {
  return (stepsOf(service).at(-1) ?? '').replace(/^(?:exec\s+)?(?:\S*\/bin\/)?/, '').replace(/(?:^|\s+)-.*/s, '')
}

function stepsOf({ command }: Service): string[] {
  return command
    .replaceAll(/^\S*sh(?:\s+-\w+)*\s+-\w*c\w*\s|["']|\\\n/g, '')
    .split(/&|;|\n(?!\s*-)/)
    .map(step => step.trim())
    .filter(step => step !== '')
}

function familyOf({ name }: Service): string {
  return name.replaceAll(memberMark, '').replaceAll(/[-_.]/g, '')
}

/** Its image without the version. */
function softwareOf({ image }: Service): string {
  return image.replace(/[:@][^/]*$/, '')
}

function isSameImage(a: Service, b: Service): boolean {
  return softwareOf(a) === softwareOf(b)
}

function sizeOf(group: Service[]): number {
  return group.reduce((sum, { replicas }) => sum + replicas, 0)
}
