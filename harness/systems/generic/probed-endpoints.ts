// Turns the target file's endpoints into probes: at an address that moves, or at each node's own.
import type { Endpoint, EndpointExchange } from '../../endpoints/endpoint.ts'
import { longestMs } from '../../time/duration.ts'
import { dataNodesOf, hostOf, type TargetNode } from '../../target/target.ts'
import { clientPodFor, jumpHostOf } from '../../probes/endpoint-route.ts'
import { exactReadOf, isOnEachNode, nodesWith, isKeptAlive, type NetworkEndpoint, type Payload } from './endpoint.ts'
import { hasLoginsAt } from './mysql-logins.ts'
import { primaryEndpointsOf } from './topology/primary-endpoints.ts'
import type { GenericTarget } from './target.ts'
import { eachNode, hostAndPortOf } from '../../endpoints/addresses.ts'
import { bracketed } from '../../text/ip-address.ts'
import { httpAt, requestEveryMs } from '../../probes/written-request.ts'

/** Probe intervals in ms. */
const everyMs = { tcp: 100, request: requestEveryMs }

/** Many clients have no timeout at all. The probe waits this much longer than the outage limit, in ms. */
const timeoutMs = 60_000

/** The endpoints that have a URL. Reads the secrets that they refer to. */
export function probedEndpointsOf({
  doors: endpoints,
  nodes,
  kubernetes,
  bounds: limits,
  trustedCertificates: pinned,
  ...topology
}: Pick<GenericTarget, 'doors' | 'nodes' | 'kubernetes'> &
  Partial<Pick<GenericTarget, 'bounds' | 'services' | 'onThisHost' | 'client' | 'trustedCertificates'>>): Endpoint[] {
  const clientTimeoutMs = Math.min((limits?.outageMs ?? 0) + timeoutMs, longestMs)
  return Object.entries(endpoints).flatMap(([name, written]) => {
    if (!('url' in written)) return []
    const endpoint = { clientTimeoutMs, pinned, ...written }
    const logins = hasLoginsAt(written, { ...topology, doors: endpoints, nodes }) && { hasLogins: true as const }
    const routeTo = (serving: readonly TargetNode[]): Pick<Endpoint, 'via'> => {
      const via = clientPodFor(endpoint, { kubernetes, nodes }) ?? jumpHostOf(endpoint, serving)
      return via ? { via } : {}
    }
    if (!isOnEachNode(endpoint)) return [{ ...endpointAt(name, endpoint), ...routeTo(dataNodesOf(nodes)), ...logins }]
    const on = (node: TargetNode, called: string): Endpoint => ({
      ...endpointAt(
        called,
        {
          ...endpoint,
          url: urlOn(node, endpoint),
          ...(endpoint.serverName ? { serverName: endpoint.serverName.replace(/\bNODE\b/, node.name) } : {}),
        },
        node,
      ),
      ...routeTo([node]),
      ...logins,
      node: node.name,
    })
    if (!endpoint.onPrimary) return nodesWith(endpoint, nodes).map(node => on(node, name))
    return primaryEndpointsOf(name, { ...topology, nodes }).flatMap(group => {
      const anyOf = group.nodes.map(node => on(node, group.name))
      return anyOf.slice(0, 1).map(({ node: _, ...first }) => ({ ...first, anyOf }))
    })
  })
}

/** HOST:PORT, or only the host for a ping. */
export function addressAt({ host, port, exchange }: Endpoint): string {
  return exchange?.over === 'ping' ? host : `${bracketed(host)}:${port}`
}

function urlOn(node: TargetNode, { url, ports }: NetworkEndpoint): string {
  const port = ports?.[node.name]
  const withPort = port === undefined ? url : url.replace(/NODE(?::\d+)?/, `NODE:${port}`)
  return withPort.replace(eachNode, `$1${bracketed(hostOf(node))}`)
}

function endpointAt(
  name: string,
  endpoint: NetworkEndpoint & { clientTimeoutMs: number; pinned: string[] | undefined },
  node?: TargetNode,
): Endpoint {
  const exact = exactReadOf(endpoint, node)
  const values = exact && { exact }
  const url = new URL(endpoint.url)
  const isHttp = url.protocol.startsWith('http')
  const probedEndpoint = {
    name,
    ...hostAndPortOf(url),
    everyMs: everyMs.tcp,
    ...(endpoint.service && { service: endpoint.service }),
    ...(isKeptAlive(endpoint) ? { kept: { timeoutMs: endpoint.clientTimeoutMs } } : {}),
  }
  if (isHttp) return { ...probedEndpoint, http: { ...httpAt(name, url, endpoint), ...values } }
  if (url.protocol === 'ping:') return { ...probedEndpoint, exchange: { over: 'ping', everyMs: everyMs.request } }
  if (url.protocol === 'udp:') return { ...probedEndpoint, exchange: { ...exchangeOver('udp', endpoint), ...values } }
  return (endpoint.send ?? endpoint.expect ?? exact) === undefined
    ? { ...probedEndpoint, mustStayOpen: true }
    : { ...probedEndpoint, exchange: { ...exchangeOver('tcp', endpoint), ...values } }
}

function exchangeOver(over: EndpointExchange['over'], { send, expect, lookup }: NetworkEndpoint): EndpointExchange {
  const common = { over, everyMs: everyMs.request }
  if (lookup) return { ...common, lookup: { name: lookup, ...(typeof expect === 'string' ? { address: expect } : {}) } }
  return {
    ...common,
    sendHex: hexOf(send ?? ''),
    ...(expect === undefined ? {} : { expectHex: hexOf(expect) }),
    ...(typeof expect === 'string' && { expectsText: true }),
  }
}

function hexOf(payload: Payload): string {
  return typeof payload === 'string' ? Buffer.from(payload).toString('hex') : payload.hex.replaceAll(/\s/g, '')
}
