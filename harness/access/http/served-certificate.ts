// Asks a node over SSH which certificate it serves. A reset or a teardown may make a new one, but keeps the host key.
import { X509Certificate } from 'node:crypto'
import { quote, type Access } from '../../access.ts'
import { limited } from '../../time/deadline.ts'

const limitMs = 5000

/** `url` is at the node's own address. Undefined without a root shell, or without an answer. */
export async function fingerprintServedBy(
  node: string,
  url: string,
  access: Partial<Pick<Access, 'root'>> | undefined,
): Promise<string | undefined> {
  const { hostname, port } = new URL(url)
  const command = `openssl s_client -connect ${quote(`${hostname}:${port || 443}`)} < /dev/null`
  using limit = limited(limitMs)
  try {
    const shown = await access?.root?.(node).run(command, { signal: limit.signal })
    return shown && new X509Certificate(shown.stdout).fingerprint256
  } catch {
    return undefined
  }
}
