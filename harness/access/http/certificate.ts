// Fetches the issuer of an untrusted TLS certificate, so that the user can decide whether to trust it.
import { connect, type DetailedPeerCertificate } from 'node:tls'
import { AccessError } from '../../access.ts'

export interface Issuer {
  name: string
  /** SHA-256 */
  fingerprint: string
  pem: string
}

/** The timeout for the TLS handshake. */
const limitMs = 10_000

/** Undefined if the certificate is already trusted. Rejects with an AccessError if the server presents none. */
export function strangeIssuerOf(url: string): Promise<Issuer | undefined> {
  const { hostname, port } = new URL(url)
  const host = hostname.replace(/^\[|\]$/g, '')
  return new Promise((resolve, reject) => {
    const failed = (why: string): void => {
      socket.destroy()
      reject(new AccessError('unreachable', `${url} shows no certificate: ${why}`))
    }
    // Skipping verification is safe, as no data is sent.
    const socket = connect({ host, port: Number(port || 443), rejectUnauthorized: false }, () => {
      resolve(socket.authorized ? undefined : issuerOf(socket.getPeerCertificate(true)))
      socket.destroy()
    })
    socket.setTimeout(limitMs, () => failed(`no answer within ${limitMs / 1000} s`))
    socket.once('error', ({ message }) => failed(message))
  })
}

/** The last certificate of the chain that the server presents. */
function issuerOf(certificate: DetailedPeerCertificate): Issuer {
  const next = certificate.issuerCertificate as DetailedPeerCertificate | undefined
  if (next && next.fingerprint256 !== certificate.fingerprint256) return issuerOf(next)
  const { CN, O } = certificate.subject
  const lines = certificate.raw.toString('base64').match(/.{1,64}/g) ?? []
  return {
    name: String(CN ?? O ?? 'nobody'),
    fingerprint: certificate.fingerprint256,
    pem: ['-----BEGIN CERTIFICATE-----', ...lines, '-----END CERTIFICATE-----', ''].join('\n'),
  }
}
