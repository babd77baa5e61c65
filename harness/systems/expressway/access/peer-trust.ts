// Which certificates of a peer get a password, also after a scenario has replaced the usual one.
import { X509Certificate } from 'node:crypto'
import { quote, type Access } from '../../../access.ts'
import type { Trust } from '../../../access/http/trust.ts'
import { readSecret } from '../../../access/secrets.ts'
import { bracketed } from '../../../text/ip-address.ts'
import { limited } from '../../../time/deadline.ts'
import { certifiedName, webAddress, type ExpresswayTarget, type SipAccess } from '../target.ts'

const askLimitMs = 5000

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

/**
 * A factory reset makes a new certificate, but keeps the SSH host key. So the root shell, if there is one, can say
 * which certificate the peer serves.
 */
export async function fingerprintByRoot(
  node: string,
  target: ExpresswayTarget,
  access: Partial<Pick<Access, 'root'>> | undefined,
): Promise<string | undefined> {
  using limit = limited(askLimitMs)
  const command = `openssl s_client -connect ${quote(`${bracketed(webAddress(node, target))}:${target.web.port}`)} < /dev/null`
  try {
    const shown = await access?.root?.(node).run(command, { signal: limit.signal })
    return shown && new X509Certificate(shown.stdout).fingerprint256
  } catch {
    return undefined
  }
}
