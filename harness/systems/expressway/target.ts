// What a target of Cisco Expressway has besides what every cluster has: the pages of its peers, certificates to install,
// and what endpoints have to know.
import type { SecretRef, SoftwarePackage, Target } from '../../target.ts'
import type { Transport } from './sip/connection.ts'

export interface ExpresswayTarget extends Target {
  /** pages, XML and REST, which every peer has at its own address */
  web: {
    port: number
    username: string
    password: SecretRef
    /** whose certificates are believed; absent: those of the system */
    ca?: SecretRef
    /** a peer's certificate is made out to NODE.DOMAIN; absent: to its address */
    domain?: string
  }
  /** leave to register endpoints and to place calls between them */
  sip?: SipAccess
  /** its machines are not clustered with each other yet: scenarios may do that */
  alone?: true
  /** machines of the smallest size, which carry no more together than one */
  small?: true
  /** by node, why it can be in no cluster with the others, or cannot be reset */
  unfit?: Readonly<Record<string, UnfitReason>>
  /** a software package that the peers take, and the version that they have then */
  upgrade?: SoftwarePackage
  /** by node, server certificates that scenarios may install there */
  certificates?: Record<string, NodeCertificates>
}

export const unfitReasons = ['version', 'platform', 'role', 'name server', 'time server', 'never upgraded'] as const
/** A reason why a certificate is not valid for a peer. */
export type UnfitReason = (typeof unfitReasons)[number]

export interface SipAccess {
  /** of the endpoints' addresses: ALIAS@DOMAIN */
  domain: string
  /** with which each alias begins */
  prefix: string
  port: number
  transport: Transport
  /** on which endpoints reach the peers */
  network: string
  /** where the peers let only those register who prove who they are */
  username?: string
  password?: SecretRef
}

/** Each by itself is what an administrator uploads. The valid one is also what a scenario leaves behind. */
export interface NodeCertificates {
  valid: ServerCertificate
  /** made out to somebody else, by a CA that the peers trust */
  otherName?: ServerCertificate
  expired?: ServerCertificate
  /** made out to the peer, by a CA that no peer trusts */
  unknownCa?: ServerCertificate
}

/** Both in PEM. */
export interface ServerCertificate {
  certificate: SecretRef
  privateKey: SecretRef
}

/** Where a peer has its pages and its XML. */
export function webAddress(node: string, { nodes }: Pick<ExpresswayTarget, 'nodes'>): string {
  return nodes.find(({ name }) => name === node)?.addresses.public ?? node
}

/** By which a peer proves at its web port who it is. */
export function certifiedName(node: string, { web: { domain } }: Pick<ExpresswayTarget, 'web'>): string | undefined {
  return domain === undefined ? undefined : `${node}.${domain}`
}
