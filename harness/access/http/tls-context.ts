// Which CAs a TLS client trusts, and which certificate it presents.
import { createSecureContext, getCACertificates, type SecureContext } from 'node:tls'
import { isReplaying } from '../../tape.ts'

export interface TlsIdentity {
  /** the only CA certificates to trust, in PEM; absent: Node's own and those of this machine */
  ca?: string | undefined
  /** the client's certificate and its private key, in PEM */
  client?: { cert: string; key: string; passphrase?: string } | undefined
}

/** Reading a few hundred CA certificates costs far more than a handshake. */
const contexts = new Map<string, SecureContext>()

/** Throws if the client's certificate or key cannot be read, or if they do not belong together. */
export function tlsContext({ ca, client }: TlsIdentity): SecureContext {
  if (isReplaying()) return createSecureContext()
  const key = JSON.stringify([ca, client])
  const context = contexts.get(key) ?? createSecureContext({ ca: ca ?? trustedByDefault(), ...client })
  contexts.set(key, context)
  return context
}

/** By default Node trusts only its bundled list and NODE_EXTRA_CA_CERTS, not the CAs installed on the system. */
function trustedByDefault(): string[] {
  return [...new Set([...getCACertificates('default'), ...getCACertificates('system')])]
}
