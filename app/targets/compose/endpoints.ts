// Fits a preset's endpoints to a compose project: the nodes' own ports, and a proxy in front of them.
import type { Service } from './project.ts'
import { isProxy, isServer, mentions, portOptionOf } from './traits.ts'

/** As a target file has them, by name. They are not validated yet. */
export type Endpoints = Record<string, unknown>

/** A proxy usually has its statistics or an admin page on these. */
const adminPorts = [80, 443, 1936, 6032, 7000, 8000, 8080, 8081, 8404, 8443, 8888, 8989, 9000, 9090, 15_672]
/** The usual HAProxy templates for databases have these, as in Patroni's own compose file. */
const [primaryPort, standbyPorts] = [5000, [5001, 5002, 5003]]

/** The first endpoint on each node, with the ports from the nodes' commands. `nodes` are by name. */
export function withOwnPorts(endpoints: Endpoints, nodes: Map<string, Service>): Endpoints {
  const found = onEachNode(endpoints)
  const ports = [...nodes]
    .map(([name, service]) => [name, portOptionOf(service) ?? found?.port] as const)
    .filter(([, port]) => port !== found?.port)
  if (!found || ports.length === 0) return {}
  const keys = keysOfEndpoint(endpoints[found.name])
  return { [found.name]: { ...keys, ports: { ...Object.fromEntries(ports), ...Object(keys.ports) } } }
}

/** The endpoint of the only proxy among the services that are no nodes, if its port is certain. */
export function proxyEndpoint(endpoints: Endpoints, others: Service[]): Endpoints {
  const [proxy, ...rivals] = others.filter(isProxy)
  if (!proxy || rivals.length > 0) return {}
  const [port, ...more] = likelyPorts(proxy, endpoints)
  // With another server in the project, it may be in front of that one, unless it depends only on the nodes.
  const servers = others.filter(isServer)
  const awaited = others.filter(({ name }) => proxy.dependsOn.includes(name))
  const needsOnlyNodes = proxy.dependsOn.length > awaited.length && !awaited.some(isServer)
  const isOnlyChoice = more.length === 0 && (servers.length === 1 || needsOnlyNodes)
  const isCertain = port !== undefined && (port === onEachNode(endpoints)?.port || isOnlyChoice)
  return isCertain ? { main: `tcp://${proxy.name}:${port}` } : {}
}

/** The ports on which a proxy may serve clients: that of the nodes, or else all but those for admins and standbys. */
export function likelyPorts({ ports }: Service, endpoints: Endpoints): number[] {
  const all = [...new Set(ports.map(({ own }) => own))].sort((a, b) => a - b)
  const usual = all.filter(port => port === onEachNode(endpoints)?.port)
  if (usual.length > 0) return usual
  return all.filter(port => !adminPorts.includes(port) && !(all.includes(primaryPort) && standbyPorts.includes(port)))
}

/** Whether one of the endpoints names the service, or a port that it publishes. */
export function leadsTo(endpoints: Endpoints, service: Pick<Service, 'hosts' | 'ports'>): boolean {
  return Object.values(endpoints).some(endpoint => {
    const { connectsTo, url = connectsTo, command } = keysOfEndpoint(endpoint)
    if (typeof url !== 'string') return typeof command === 'string' && mentions(command, service)
    const { hostname = '', port } = URL.parse(url) ?? {}
    const isLocal = /^(?:localhost|127\..*|\[::1\])$/.test(hostname)
    return isLocal ? service.ports.some(({ published }) => published === Number(port)) : mentions(hostname, service)
  })
}

function onEachNode(endpoints: Endpoints): { name: string; port: number } | undefined {
  return Object.entries(endpoints).flatMap(([name, endpoint]) => {
    const port = /^tcp:\/\/NODE:(\d+)$/.exec(String(keysOfEndpoint(endpoint).url))?.[1]
    return port === undefined ? [] : { name, port: Number(port) }
  })[0]
}

export function keysOfEndpoint(endpoint: unknown): Record<string, unknown> {
  return typeof endpoint === 'string' ? { url: endpoint } : Object(endpoint)
}
