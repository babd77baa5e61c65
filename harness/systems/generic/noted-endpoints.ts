// What a run's history and a plan say about each endpoint: how it is asked, and what counts as service. No secrets.
import type { Endpoint, EndpointEvidence, NotedEndpoint } from '../../endpoints/endpoint.ts'
import { commandsOf } from './command-endpoints.ts'
import { probedEndpointsOf, addressAt } from './probed-endpoints.ts'
import { exactReadOf, nodesWith, type GenericEndpoint } from './endpoint.ts'
import type { GenericTarget } from './target.ts'
import { isClientPod } from '../../probes/connect.ts'
import { sayExpected } from '../../values/expectation.ts'

export function notedEndpoints(target: GenericTarget): NotedEndpoint[] {
  return [
    ...probedEndpointsOf(target).map(noted),
    ...commandsOf(target).map(({ name, node, onAnyNode, anyOf }): NotedEndpoint => ({
      name,
      ...(node === undefined ? {} : { node }),
      ...(onAnyNode && { onAnyNode }),
      ...(anyOf && { onPrimary: true }),
      request: 'command',
      harnessOnly: true,
      evidence: 'command',
    })),
  ]
}

/** For a plan, which reads no secret: `http://192.0.2.10/ (expects "Sign in")`. */
export function sayEndpoint(endpoint: GenericEndpoint, nodes?: GenericTarget['nodes']): string {
  const { expect } = endpoint
  const exact = exactReadOf(endpoint)
  const wanted = [exact && sayExpected(exact), JSON.stringify(expect)].filter(Boolean).join(' and ')
  const ending = `${endpoint.onPrimary ? ' at the primary' : ''}${wanted && ` (expects ${wanted})`}`
  if (!('url' in endpoint))
    return `the command \`${endpoint.command}\`${endpoint.onAnyNode ? ' on any node' : ''}${ending}`
  const { url, method = endpoint.body === undefined ? undefined : 'POST', lookup } = endpoint
  const ports = Object.entries(endpoint.ports ?? {}).map(([node, port]) => `${port} on ${node}`)
  const but = ports.length > 0 ? ` (port ${ports.join(', ')})` : ''
  const hasOwnPorts = nodes && nodesWith(endpoint, nodes).every(({ name }) => endpoint.ports?.[name])
  const address = hasOwnPorts ? url.replace(/NODE:\d+/, 'NODE') : url
  return `${method ? `${method} ` : ''}${lookup ? `${lookup} at ` : ''}${address}${but}${ending}`
}

function noted(endpoint: Endpoint): NotedEndpoint {
  const { name, node, http, exchange, kept, via, service, anyOf } = endpoint
  return {
    name,
    ...(anyOf ? { onPrimary: true } : { address: addressAt(endpoint) }),
    ...(node === undefined ? {} : { node }),
    ...(http ? { http: http.secure ? 'https' : 'http' } : {}),
    ...(exchange ? { request: exchange.over === 'tcp' ? 'reply' : exchange.over } : {}),
    ...(kept ? { kept: true } : {}),
    ...(exchange || http?.confidential || http?.exact ? { harnessOnly: true } : {}),
    ...(via && !isClientPod(via) ? { via: via.host } : {}),
    ...(service && { service: service.name, backends: service.backends }),
    evidence: evidenceAt(endpoint),
  }
}

export function evidenceAt({ http, exchange }: Endpoint): EndpointEvidence {
  if (http) return (http.expect ?? http.exact ?? http.server) === undefined ? 'status' : 'content'
  if (exchange?.over === 'ping') return 'ping'
  if (exchange) return (exchange.expectHex ?? exchange.exact ?? exchange.lookup) === undefined ? 'reply' : 'content'
  return 'connection'
}
