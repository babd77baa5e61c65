// An endpoint as a target file describes it: where clients connect, what they send, and what a good answer is.
import { dataNodesOf, type TargetNode } from '../../target/target.ts'
import type { EndpointKeys } from './endpoint-schema.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import { eachNode, namesItsNode } from '../../endpoints/addresses.ts'
import { variablesAt } from '../../sources/placeholders.ts'
import { exactPartOf, type ExactRead } from '../../values/exact-read.ts'
import { withValuesOf } from '../../values/select.ts'

export type GenericEndpoint = NetworkEndpoint | CommandEndpoint

export interface NetworkEndpoint extends Omit<EndpointKeys, 'command' | 'onAnyNode'>, Pick<Endpoint, 'service'> {
  url: string
  serves: number[]
}

/** A client program that runs on this host and exits 0 if it was served. */
export interface CommandEndpoint extends ExactRead {
  command: string
  /** the `tcp://` URL that the target file has in its place, where the other clients connect too */
  connectsTo?: string
  /** the nodes that have this endpoint; default: all except the witnesses */
  nodes?: string[]
  /** only the primary answers */
  onPrimary?: true
  /** it runs on the nodes instead, and one that exits 0 is enough */
  onAnyNode?: boolean
  answeredBy?: never
  /** text that it prints if it was served */
  expect?: string
}

export type Payload = NonNullable<EndpointKeys['send']>

export type MaybeSecret = NonNullable<EndpointKeys['body']>

/** Whether each node has its own: the URL has NODE, or the command names HAYWIRE_NODE or HAYWIRE_ADDRESS. */
export function isOnEachNode(endpoint: GenericEndpoint): boolean {
  return 'url' in endpoint ? eachNode.test(endpoint.url) : !endpoint.onAnyNode && namesItsNode(endpoint.command)
}

/** The address of an endpoint that has one of its own, such as a VIP or a proxy. */
export function sharedUrlOf(endpoint: GenericEndpoint): URL | undefined {
  const url = 'url' in endpoint ? endpoint.url : endpoint.connectsTo
  return url === undefined || isOnEachNode(endpoint) ? undefined : new URL(url)
}

/** The values that a good answer has, if it names any. `node` is the one whose endpoint it is. */
export function exactReadOf(endpoint: GenericEndpoint, node?: TargetNode): ExactRead | undefined {
  const read = exactPartOf(endpoint)
  return read && withValuesOf(variablesAt({ node }), read)
}

/** Whether its request may be repeated on one connection. */
export function isKeptAlive(endpoint: GenericEndpoint): boolean {
  return 'url' in endpoint && !endpoint.onPrimary && (endpoint.keepAlive ?? endpoint.url.startsWith('http'))
}

/** The nodes that have an endpoint of which each node has its own. */
export function nodesWith({ nodes: only }: GenericEndpoint, nodes: readonly TargetNode[]): TargetNode[] {
  return only ? nodes.filter(({ name }) => only.includes(name)) : dataNodesOf(nodes)
}
