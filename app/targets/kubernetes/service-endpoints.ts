// Marks the endpoints that are Services. If the target names no shared URL, it adds the Service before the members.
import {
  pinnedServices,
  serviceAt,
  servicesFor,
  type ServicePort,
} from '../../../harness/kubernetes/clients/services.ts'
import { isOnEachNode, type GenericEndpoint, type NetworkEndpoint } from '../../../harness/systems/generic/endpoint.ts'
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
  const { namespace } = kubernetesOf(target)
  const marked = (endpoint: GenericEndpoint): GenericEndpoint => {
    if (!('url' in endpoint) || isOnEachNode(endpoint)) return endpoint
    const service = serviceAt(all, hostAndPortOf(new URL(endpoint.url)), namespace)
    return service ? { ...endpoint, service } : endpoint
  }
  const endpoints = { ...counterpart(target, all, say), ...target.doors }
  return Object.fromEntries(Object.entries(endpoints).map(([name, endpoint]) => [name, marked(endpoint)]))
}

/** The first endpoint of each node, through the Service. */
function counterpart(target: GenericTarget, all: ServicePort[], say: (text: string) => void): Endpoints {
  const urls = Object.entries(target.doors).filter((entry): entry is [string, NetworkEndpoint] => 'url' in entry[1])
  if (!urls[0] || urls.some(([, endpoint]) => !isOnEachNode(endpoint))) return {}
  const [ofNodes, { nodes: _nodes, ports: _ports, serverName, ...endpoint }] = urls[0]
  const name = `${ofNodes}-service`
  if (name in target.doors) return {}
  const urlOf = (host: string, port: number): string => endpoint.url.replace(/NODE(?::\d+)?/, `${host}:${port}`)
  const choice = (url: string): string => `\n  endpoints: { ${name}: '${url}' }`
  const choices = (services: ServicePort[]): string => services.map(one => choice(urlOf(one.name, one.port))).join('')
  const { port: targetPort } = hostAndPortOf(new URL(endpoint.url))
  const needsPrimary = target.onNodes.replicatesFrom !== undefined && !target.activeActive
  const found = servicesFor(all, { targetPort, needsPrimary })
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
