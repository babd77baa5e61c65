// Turns the target file's endpoints into probes: at an address that moves, or at each node's own.
import { AccessError } from '../../access.ts'
import { readSecret } from '../../access/secrets.ts'
import { tlsContext } from '../../access/http/tls-context.ts'
import type { Endpoint, EndpointHttp, EndpointExchange } from '../../endpoints/endpoint.ts'
import { longestMs } from '../../time/duration.ts'
import { messageOf } from '../../text/error-text.ts'
import { dataNodesOf, hostOf, type TargetNode } from '../../target/target.ts'
import { clientPodFor, jumpHostOf } from './endpoint-route.ts'
import {
  eachNode,
  isOnEachNode,
  nodesWith,
  isKeptAlive,
  type MaybeSecret,
  type NetworkEndpoint,
  type Payload,
} from './endpoint.ts'
import type { GenericTarget } from './target.ts'

/** Probe intervals in ms. A request costs about ten times as much as a connection. */
const everyMs = { tcp: 100, request: 500 }

/** Many clients have no timeout at all. The probe waits this much longer than the outage limit, in ms. */
const timeoutMs = 60_000

/** A DNS query for the root's name servers, without recursion: every DNS server replies, if only with REFUSED. */
const dnsQueryHex = '4857000000010000000000000000020001'

/** The endpoints that have a URL. Reads the secrets that they refer to. */
export function probedEndpointsOf({
  doors: endpoints,
  nodes,
  kubernetes,
  bounds: limits,
}: Pick<GenericTarget, 'doors' | 'nodes' | 'kubernetes'> & Partial<Pick<GenericTarget, 'bounds'>>): Endpoint[] {
  const clientTimeoutMs = Math.min((limits?.outageMs ?? 0) + timeoutMs, longestMs)
  return Object.entries(endpoints).flatMap(([name, written]) => {
    if (!('url' in written)) return []
    const endpoint = { clientTimeoutMs, ...written }
    const routeTo = (serving: readonly TargetNode[]): Pick<Endpoint, 'via'> => {
      const via = clientPodFor(endpoint, { kubernetes, nodes }) ?? jumpHostOf(endpoint, serving)
      return via ? { via } : {}
    }
    if (!isOnEachNode(endpoint)) return [{ ...endpointAt(name, endpoint), ...routeTo(dataNodesOf(nodes)) }]
    return nodesWith(endpoint, nodes).map(node => ({
      ...endpointAt(name, {
        ...endpoint,
        url: urlOn(node, endpoint),
        ...(endpoint.serverName ? { serverName: endpoint.serverName.replace(/\bNODE\b/, node.name) } : {}),
      }),
      ...routeTo([node]),
      node: node.name,
    }))
  })
}

/** An IPv6 address has colons of its own. */
export function inUrl(address: string): string {
  return address.includes(':') ? `[${address}]` : address
}

/** HOST:PORT, or only the host for a ping. */
export function addressAt({ host, port, exchange }: Endpoint): string {
  return exchange?.over === 'ping' ? host : `${inUrl(host)}:${port}`
}

export function hostAndPortOf(url: URL): { host: string; port: number } {
  return {
    host: url.hostname.replace(/^\[(.*)\]$/, '$1'),
    port: Number(url.port || (url.protocol === 'https:' ? 443 : 80)),
  }
}

function urlOn(node: TargetNode, { url, ports }: NetworkEndpoint): string {
  const port = ports?.[node.name]
  const withPort = port === undefined ? url : url.replace(/NODE(?::\d+)?/, `NODE:${port}`)
  return withPort.replace(eachNode, `$1${inUrl(hostOf(node))}`)
}

function endpointAt(name: string, endpoint: NetworkEndpoint & { clientTimeoutMs: number }): Endpoint {
  const url = new URL(endpoint.url)
  const isHttp = url.protocol.startsWith('http')
  const probedEndpoint = {
    name,
    ...hostAndPortOf(url),
    everyMs: everyMs.tcp,
    ...(endpoint.service && { service: endpoint.service }),
    ...(isKeptAlive(endpoint) ? { kept: { timeoutMs: endpoint.clientTimeoutMs } } : {}),
  }
  if (isHttp) return { ...probedEndpoint, http: httpAt(name, url, endpoint) }
  if (url.protocol === 'ping:') return { ...probedEndpoint, exchange: { over: 'ping', everyMs: everyMs.request } }
  if (url.protocol === 'udp:') return { ...probedEndpoint, exchange: exchangeOver('udp', endpoint) }
  return (endpoint.send ?? endpoint.expect) === undefined
    ? { ...probedEndpoint, mustStayOpen: true }
    : { ...probedEndpoint, exchange: exchangeOver('tcp', endpoint) }
}

function exchangeOver(over: EndpointExchange['over'], { send, expect, lookup }: NetworkEndpoint): EndpointExchange {
  const common = { over, everyMs: everyMs.request }
  if (lookup) return { ...common, lookup: { name: lookup, ...(typeof expect === 'string' ? { address: expect } : {}) } }
  return {
    ...common,
    sendHex: send === undefined && over === 'udp' ? dnsQueryHex : hexOf(send ?? ''),
    ...(expect === undefined ? {} : { expectHex: hexOf(expect) }),
  }
}

function hexOf(payload: Payload): string {
  return typeof payload === 'string' ? Buffer.from(payload).toString('hex') : payload.hex.replaceAll(/\s/g, '')
}

function httpAt(name: string, url: URL, endpoint: NetworkEndpoint): EndpointHttp {
  const { ca, serverName, serves, method, expect, answeredBy } = endpoint
  const body = endpoint.body === undefined ? undefined : textOf(endpoint.body)
  const headers = headersOf(url, endpoint, body)
  const client = clientCertificateOf(name, endpoint)
  return {
    secure: url.protocol === 'https:',
    ...(ca ? { ca: readSecret(ca) } : {}),
    ...(client ? { client } : {}),
    ...(serverName ? { certifiedAs: serverName } : {}),
    path: url.pathname + url.search,
    ...(method ? { method } : {}),
    ...(body === undefined ? {} : { post: body }),
    ...(Object.keys(headers).length > 0 ? { headers } : {}),
    everyMs: everyMs.request,
    serves,
    followRedirects: true,
    ...(typeof expect === 'string' ? { expect } : {}),
    ...(answeredBy === undefined ? {} : { server: { pattern: answeredBy, required: true } }),
    ...(hasSecrets(endpoint) ? { confidential: true } : {}),
  }
}

function headersOf(
  { port }: URL,
  { serverName, login, headers = {} }: NetworkEndpoint,
  body: string | undefined,
): Record<string, string> {
  const basic = login && Buffer.from(`${login.user}:${readSecret(login.password)}`).toString('base64')
  return {
    ...(serverName ? { host: port ? `${serverName}:${port}` : serverName } : {}),
    ...(basic ? { authorization: `Basic ${basic}` } : {}),
    ...(body === undefined || /^\s*[[{]/.test(body) ? {} : { 'content-type': 'application/x-www-form-urlencoded' }),
    ...Object.fromEntries(Object.entries(headers).map(([name, value]) => [name.toLowerCase(), textOf(value)])),
  }
}

function clientCertificateOf(name: string, { clientCertificate }: NetworkEndpoint): EndpointHttp['client'] {
  if (!clientCertificate) return undefined
  const { certificate, privateKey, passphrase } = clientCertificate
  const client = {
    cert: readSecret(certificate),
    key: readSecret(privateKey),
    ...(passphrase ? { passphrase: readSecret(passphrase) } : {}),
  }
  try {
    tlsContext({ ca: client.cert, client })
    return client
  } catch (cause) {
    throw new AccessError(
      'missing',
      `the \`clientCertificate\` of the endpoint ${name} cannot be used (${messageOf(cause)}). Both parts must be in PEM and belong together; an encrypted key needs \`passphrase\``,
      { cause },
    )
  }
}

function textOf(value: MaybeSecret): string {
  return typeof value === 'string' ? value : readSecret(value.secret)
}

function hasSecrets({ login, clientCertificate, body, headers = {} }: NetworkEndpoint): boolean {
  return [login, clientCertificate, body, ...Object.values(headers)].some(part => typeof part === 'object')
}
