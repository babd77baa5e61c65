// Says which certificates of a peer are trusted, also after a scenario has replaced the usual one.
import { X509Certificate } from 'node:crypto'
import type { Trust } from '../../../access/http/trust.ts'
import { readSecret } from '../../../access/secrets.ts'
import { certifiedName, webAddress, type ExpresswayTarget, type SipAccess } from '../target.ts'

/** It includes the invalid certificates that Haywire may install, because healing has to log in to remove them. */
export function peerTrust(node: string, target: ExpresswayTarget): Trust {
  const own = Object.values(target.certificates?.[node] ?? {}).flatMap(({ certificate }) => {
    try {
      return new X509Certificate(readSecret(certificate)).fingerprint256
    } catch {
      // It cannot be installed either.
      return []
    }
  })
  return {
    ca: target.web.ca,
    certifiedAs: certifiedName(node, target) ?? webAddress(node, target),
    pinned: [...(target.trustedCertificates ?? []), ...own],
  }
}

/** SIP over TLS has the certificate of the web UI. */
export function sipOf(target: ExpresswayTarget): SipAccess | undefined {
  const { sip, nodes } = target
  const nameAt = (host: string): string =>
    nodes.find(({ addresses }) => Object.values(addresses).includes(host))?.name ?? host
  return sip && { ...sip, trustAt: host => peerTrust(nameAt(host), target) }
}
