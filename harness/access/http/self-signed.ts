// Makes a self-signed X.509 certificate (RFC 5280). Node has no function for that, and openssl may not be installed.
import { generateKeyPairSync, randomBytes, sign, X509Certificate } from 'node:crypto'
import { isIPv4 } from 'node:net'

const tags = { integer: 2, bits: 3, octets: 4, oid: 6, text: 12, time: 23, sequence: 0x30, set: 0x31 }
const fields = { version: 0xa0, extensions: 0xa3, dnsName: 0x82, ipAddress: 0x87 }
const oids = { ecdsaWithSha256: '2a8648ce3d040302', commonName: '550403', subjectAltName: '551d11' }
const validMs = 730 * 86_400_000

/** Returns the private key and the certificate as PEM. `host` is a DNS name or an IPv4 address. */
export function selfSigned(host: string): string {
  const { publicKey, privateKey } = generateKeyPairSync('ec', { namedCurve: 'prime256v1' })
  const algorithm = sequence(oid('ecdsaWithSha256'))
  const name = sequence(der(tags.set, sequence(oid('commonName'), der(tags.text, Buffer.from(host)))))
  const altName = isIPv4(host)
    ? der(fields.ipAddress, Buffer.from(host.split('.').map(Number)))
    : der(fields.dnsName, Buffer.from(host))
  const positiveSerial = der(tags.integer, Buffer.of(1), randomBytes(8))
  const signed = sequence(
    der(fields.version, der(tags.integer, Buffer.of(2))),
    positiveSerial,
    algorithm,
    name,
    sequence(time(Date.now()), time(Date.now() + validMs)),
    name,
    publicKey.export({ type: 'spki', format: 'der' }),
    der(fields.extensions, sequence(sequence(oid('subjectAltName'), der(tags.octets, sequence(altName))))),
  )
  const signature = der(tags.bits, Buffer.of(0), sign('sha256', signed, privateKey))
  const certificate = new X509Certificate(sequence(signed, algorithm, signature))
  return [privateKey.export({ type: 'pkcs8', format: 'pem' }), certificate.toString()].join('')
}

const sequence = (...parts: Buffer[]): Buffer => der(tags.sequence, ...parts)
const oid = (name: keyof typeof oids): Buffer => der(tags.oid, Buffer.from(oids[name], 'hex'))
const time = (ms: number): Buffer =>
  der(tags.time, Buffer.from(`${new Date(ms).toISOString().replaceAll(/\D/g, '').slice(2, 14)}Z`))

function der(tag: number, ...parts: Buffer[]): Buffer {
  const content = Buffer.concat(parts)
  const { length } = content
  const size = length < 0x80 ? [length] : length < 0x100 ? [0x81, length] : [0x82, length >> 8, length & 0xff]
  return Buffer.concat([Buffer.of(tag, ...size), content])
}
