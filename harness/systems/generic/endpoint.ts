// An endpoint as a target file describes it: where clients connect, what they send, and what a good answer is.
import { dataNodesOf, type SecretRef, type TargetNode } from '../../target/target.ts'

export type DescribedEndpoint = NetworkEndpoint | CommandEndpoint

export interface NetworkEndpoint {
  /** `http://192.0.2.10/`, `tcp://192.0.2.10:5432`, `udp://192.0.2.10:53`; with NODE as the host, one on each node */
  url: string
  /** the nodes that have this endpoint; default: all except the witnesses */
  nodes?: string[]
  /** the jump host to probe it from, or `direct`; default: the jump host of the nodes */
  via?: string
  /** what a good answer contains */
  expect?: Payload
  /** HTTP statuses that are good answers, in addition to 2xx */
  serves: number[]
  /** a pattern that every good answer matches; its first group tells which start of the service answered */
  answeredBy?: string
  method?: string
  body?: MaybeSecret
  headers?: Record<string, MaybeSecret>
  /** for HTTP basic authentication */
  login?: { user: string; password: SecretRef }
  /** the only CA certificates to trust, in PEM */
  ca?: SecretRef
  clientCertificate?: { certificate: SecretRef; privateKey: SecretRef; passphrase?: SecretRef }
  /** the name in the server's certificate and in the Host header; NODE in it is the node's name */
  serverName?: string
  /** the request, for TCP and UDP */
  send?: Payload
  /** a name to resolve, for a DNS server */
  lookup?: string
  /** whether a kept-alive connection is watched too; by default only for HTTP */
  keepAlive?: boolean
  /** how long clients wait on a kept-alive connection before they replace it */
  clientTimeoutMs?: number
}

/** A client program that runs on this host and exits 0 if it was served. */
export interface CommandEndpoint {
  command: string
  /** the nodes that have this endpoint; default: all except the witnesses */
  nodes?: string[]
  answeredBy?: never
  /** text that it prints if it was served */
  expect?: string
}

export type Payload = string | { hex: string }

export type MaybeSecret = string | { secret: SecretRef }

/** What stands for a node's own address in a URL. */
export const eachNode = /^(\w+:\/\/)NODE(?=[:/]|$)/

/** Whether each node has its own: the URL has NODE, or the command names HAYWIRE_NODE or HAYWIRE_ADDRESS. */
export function isOnEachNode(endpoint: DescribedEndpoint): boolean {
  return 'url' in endpoint ? eachNode.test(endpoint.url) : namesItsNode(endpoint.command)
}

/** Whether a command or URL refers to a node, and so is used once for each. */
export function namesItsNode(text: string): boolean {
  return /\bHAYWIRE_(?:NODE|ADDRESS)\b/.test(text)
}

/** The nodes that have an endpoint of which each node has its own. */
export function nodesWith({ nodes: only }: DescribedEndpoint, nodes: readonly TargetNode[]): TargetNode[] {
  return dataNodesOf(nodes).filter(({ name }) => only?.includes(name) ?? true)
}
