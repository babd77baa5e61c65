// The target keys specific to Expressway: the web UI, certificates to install, and the settings for SIP endpoints.
import type { Trust } from '../../access/http/trust.ts'
import type { ExpresswayTarget } from './target-schema.ts'

export type { ExpresswayTarget }

/** Why a machine cannot join the cluster or cannot be reset. */
export type UnfitReason = NonNullable<ExpresswayTarget['unfit']>[string]

export type SipAccess = NonNullable<ExpresswayTarget['sip']> & { trustAt(host: string): Trust }

/** The certificates that scenarios upload. Healing installs `valid`. */
export type NodeCertificates = NonNullable<ExpresswayTarget['certificates']>[string]

/** Both in PEM. */
export type ServerCertificate = NodeCertificates['valid']

/** The address of a peer's web UI and XML API. */
export function webAddress(node: string, { nodes }: Pick<ExpresswayTarget, 'nodes'>): string {
  return nodes.find(({ name }) => name === node)?.addresses.public ?? node
}

/** The name that a peer's HTTPS certificate must contain. */
export function certifiedName(node: string, { web: { domain } }: Pick<ExpresswayTarget, 'web'>): string | undefined {
  return domain === undefined ? undefined : `${node}.${domain}`
}
