// Marks the endpoints that are Services. If the target names no shared URL, it adds the Service before the members.
import {
  pinnedServices,
  serviceAt,
  servicesFor,
  type ServicePort,
} from '../../../harness/kubernetes/clients/services.ts'
import { isOnEachNode, type GenericEndpoint, type NetworkEndpoint } from '../../../harness/systems/generic/endpoint.ts'
import { hasLoginsAt } from '../../../harness/systems/generic/mysql-logins.ts'
import type { GenericTarget } from '../../../harness/systems/generic/target.ts'
import { kubernetesOf } from '../../../harness/target/target.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { hostAndPortOf } from '../../../harness/endpoints/addresses.ts'

type Endpoints = GenericTarget['doors']

/** Throws ExitError 2 if several Services fit, or only one that is pinned to a member. */
export function endpointsWithServices(
  target: GenericTarget,
  all: ServicePort[],
  say: (text: string) => void,
): Endpoints {
  const marked = (endpoint: GenericEndpoint): GenericEndpoint => {
    const service = serviceOf(endpoint, target, all)
    return service && 'url' in endpoint ? { ...endpoint, service } : endpoint
  }
  // The preset `mysql` has this port only to find the Service. Its replicas get no logins, and would block the client.
  const isUnprobed = (name: string, endpoint: GenericEndpoint): boolean =>
    name === 'sql' &&
    'url' in endpoint &&
    endpoint.url === 'tcp://NODE:3306' &&
    'query' in target.doors &&
    !hasLoginsAt(endpoint, target)
  const endpoints = Object.entries({ ...counterpart(target, all, say), ...target.doors })
  return Object.fromEntries(endpoints.flatMap(([name, one]) => (isUnprobed(name, one) ? [] : [[name, marked(one)]])))
}

/** The names of the Services that endpoints use, or will use once Haywire has attached. */
export function usedServices(target: GenericTarget, all: ServicePort[]): string[] {
  const { found = [] } = searchFor(target, all) ?? {}
  const named = Object.values(target.doors).flatMap(endpoint => serviceOf(endpoint, target, all) ?? [])
  return [...named, ...(found.length === 1 ? found : [])].map(({ name }) => name)
}

function serviceOf(endpoint: GenericEndpoint, target: GenericTarget, all: ServicePort[]): ServicePort | undefined {
  if (!('url' in endpoint) || isOnEachNode(endpoint)) return undefined
  return serviceAt(all, hostAndPortOf(new URL(endpoint.url)), kubernetesOf(target).namespace)
}

interface Search {
  /** of the endpoint to add */
  name: string
  ofNodes: NetworkEndpoint
  targetPort: number
  needsPrimary: boolean
  found: ServicePort[]
}

/** Undefined if the target says where clients connect, or has no URL whose port could tell. */
function searchFor(target: GenericTarget, all: ServicePort[]): Search | undefined {
  const urls = Object.entries(target.doors).filter((entry): entry is [string, NetworkEndpoint] => 'url' in entry[1])
  if (!urls[0] || urls.some(([, endpoint]) => !isOnEachNode(endpoint))) return undefined
  const [first, ofNodes] = urls[0]
  const name = `${first}-service`
  if (name in target.doors) return undefined
  const { port: targetPort } = hostAndPortOf(new URL(ofNodes.url))
  const needsPrimary = target.onNodes.replicatesFrom !== undefined && !target.activeActive
  return { name, ofNodes, targetPort, needsPrimary, found: servicesFor(all, { targetPort, needsPrimary }) }
}

/** The first endpoint of each node, through the Service. */
function counterpart(target: GenericTarget, all: ServicePort[], say: (text: string) => void): Endpoints {
  const search = searchFor(target, all)
  if (!search) return {}
  const { name, targetPort, needsPrimary, found } = search
  const { nodes: _nodes, ports: _ports, serverName, ...endpoint } = search.ofNodes
  const urlOf = (host: string, port: number): string => endpoint.url.replace(/NODE(?::\d+)?/, `${host}:${port}`)
  const choice = (url: string): string => `\n  endpoints: { ${name}: '${url}' }`
  const choices = (services: ServicePort[]): string => services.map(one => choice(urlOf(one.name, one.port))).join('')
  if (found.length > 1)
    throw new ExitError(
      exitCodes.usage,
      `several Services lead to port ${targetPort} of the members. Add the one that your application uses:` +
        choices(found),
    )
  const [service] = found
  if (!service) {
    // Clients that bypass it would pass a failover that the application does not survive.
    const pinned = pinnedServices(all, targetPort, target.nodes.length)
    if (pinned[0])
      throw new ExitError(
        exitCodes.usage,
        `the Service ${pinned[0].name} selects one fixed pod, so it cannot follow a failover. ` +
          `If your application uses it, add:${choices(pinned)}\n` +
          `If it connects to the pods, add:${choice(endpoint.url)}`,
      )
    const whose = needsPrimary ? 'only the primary' : 'the members'
    say(
      `found no Service for port ${targetPort} of ${whose}, so clients connect to the pods. Name one in \`endpoints\``,
    )
    return {}
  }
  const url = urlOf(service.name, service.port)
  say(`clients connect through the Service ${service.name} (endpoint ${name}: ${url})`)
  return { [name]: { ...endpoint, url, ...(serverName && !/\bNODE\b/.test(serverName) && { serverName }) } }
}
