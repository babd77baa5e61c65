// The target keys specific to Expressway: the web UI, certificates to install, and the settings for SIP endpoints.
import type { SecretRef, SoftwarePackage, Target } from '../../target/target.ts'
import type { Transport } from './access/sip/connection.ts'

export interface ExpresswayTarget extends Target {
  /** the web UI, XML and REST API, which every peer serves at its own address */
  web: {
    port: number
    username: string
    password: SecretRef
    /** the CA that signed the peers' certificates; by default the system's trust store */
    ca?: SecretRef
    /** each peer's certificate is issued to NODE.DOMAIN; by default to its address */
    domain?: string
  }
  /** permission to register SIP endpoints and to place calls between them */
  sip?: SipAccess
  /** the machines are not clustered yet, and scenarios may cluster them */
  alone?: true
  /** the peers are small VMs, whose cluster has no more capacity than one of them */
  small?: true
  /** for each node, why it cannot join the cluster or cannot be reset */
  unfit?: Readonly<Record<string, UnfitReason>>
  /** the upgrade package for the peers, and its version */
  upgrade?: SoftwarePackage
  /** for each node, the server certificates that scenarios may install */
  certificates?: Record<string, NodeCertificates>
}

export const unfitReasons = ['version', 'platform', 'role', 'name server', 'time server', 'never upgraded'] as const
/** Why a machine cannot join the cluster or cannot be reset. */
export type UnfitReason = (typeof unfitReasons)[number]

export interface SipAccess {
  /** the SIP endpoints' addresses are ALIAS@DOMAIN */
  domain: string
  /** the prefix of each alias */
  prefix: string
  port: number
  transport: Transport
  /** the network on which SIP endpoints reach the peers */
  network: string
  /** needed if the peers require authentication to register */
  username?: string
  password?: SecretRef
}

/** The certificates that scenarios upload. Healing installs `valid`. */
export interface NodeCertificates {
  valid: ServerCertificate
  /** issued to another name, by a CA that the peers trust */
  otherName?: ServerCertificate
  expired?: ServerCertificate
  /** issued to the peer, by a CA that no peer trusts */
  unknownCa?: ServerCertificate
}

/** Both in PEM. */
export interface ServerCertificate {
  certificate: SecretRef
  privateKey: SecretRef
}

/** The address of a peer's web UI and XML API. */
export function webAddress(node: string, { nodes }: Pick<ExpresswayTarget, 'nodes'>): string {
  return nodes.find(({ name }) => name === node)?.addresses.public ?? node
}

/** The name that a peer's HTTPS certificate must contain. */
export function certifiedName(node: string, { web: { domain } }: Pick<ExpresswayTarget, 'web'>): string | undefined {
  return domain === undefined ? undefined : `${node}.${domain}`
}
