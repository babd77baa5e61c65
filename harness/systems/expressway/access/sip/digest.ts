// Digest authentication for SIP endpoints (RFC 7616).
import { createHash } from 'node:crypto'
import { linesOf, type Header, type SipRequest, type SipResponse } from './message.ts'

export interface Credentials {
  username: string
  password: string
}

/** For each challenging status, the header that has the challenge and the header that answers it. */
const headers: Record<number, [challenge: string, response: string]> = {
  401: ['www-authenticate', 'Authorization'],
  407: ['proxy-authenticate', 'Proxy-Authorization'],
}

const algorithms: Record<string, string> = { md5: 'md5', 'sha-256': 'sha256' }

/** The authorization header for the request; undefined if the response has no supported challenge. */
export function proof(
  { method, uri }: Pick<SipRequest, 'method' | 'uri'>,
  answer: SipResponse,
  { username, password }: Credentials,
  clientNonce: string,
): Header | undefined {
  const [asks = '', name = ''] = headers[answer.status] ?? []
  for (const challenge of linesOf(answer, asks)) {
    const { realm = '', nonce = '', opaque, algorithm = 'MD5', qop } = parametersOf(challenge)
    const hashName = algorithms[algorithm.toLowerCase()]
    if (!/^digest\s/i.test(challenge) || hashName === undefined) continue
    const hash = (...parts: string[]): string => createHash(hashName).update(parts.join(':')).digest('hex')
    const isCounted = qop?.split(/\s*,\s*/).includes('auth') ?? false
    const counted = isCounted ? ['00000001', clientNonce, 'auth'] : []
    const response = hash(hash(username, realm, password), nonce, ...counted, hash(method, uri))
    const quoted = { username, realm, nonce, uri, response, ...(opaque === undefined ? {} : { opaque }) }
    return [
      name,
      `Digest ${[
        ...Object.entries(quoted).map(([key, value]) => `${key}="${value}"`),
        `algorithm=${algorithm}`,
        ...(isCounted ? [`qop=auth`, `nc=00000001`, `cnonce="${clientNonce}"`] : []),
      ].join(', ')}`,
    ]
  }
  return undefined
}

function parametersOf(challenge: string): Partial<Record<string, string>> {
  return Object.fromEntries(
    [...challenge.matchAll(/(\w+)\s*=\s*(?:"([^"]*)"|([^\s,]+))/g)].map(([, name = '', quoted, bare]) => [
      name.toLowerCase(),
      quoted ?? bare,
    ]),
  )
}
