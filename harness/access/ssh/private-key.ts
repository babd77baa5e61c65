// Converts a private key in any common format to one that ssh2 reads, or explains why that fails and what to do.
import { createPrivateKey, type KeyObject } from 'node:crypto'
import ssh2, { type ParsedKey } from 'ssh2'
import { AccessError } from '../../access.ts'
import type { SecretRef, SshAccess } from '../../target/target.ts'
import { readSecret } from '../secrets.ts'

/** The login's private key, if it has one. Throws an AccessError of kind `missing` if the key is unusable. */
export function privateKeyOf(
  name: string,
  { privateKey: place, passphrase: its }: Pick<SshAccess, 'privateKey' | 'passphrase'>,
): ParsedKey | undefined {
  if (place === undefined) return undefined
  const text = readSecret(place)
  const passphrase = its === undefined ? undefined : readSecret(its)
  const key = parsed(text, passphrase)
  if (!(key instanceof Error) && key.isPrivateKey()) return key
  const reason =
    key instanceof Error
      ? reasonOf(key.message, text)
      : 'it is the public key; the private key has the same name without .pub'
  throw new AccessError('missing', `${name}: the private key at ${place} cannot be used: ${reason}`)
}

function parsed(text: string, passphrase: string | undefined): ParsedKey | Error {
  try {
    const pem = /^-----BEGIN (?:ENCRYPTED )?PRIVATE KEY-----/m.test(text) ? withoutPkcs8(text, passphrase) : text
    const keys: ParsedKey | ParsedKey[] | Error = ssh2.utils.parseKey(`${pem}\n`, passphrase)
    return Array.isArray(keys) ? (keys[0] ?? new Error('it holds no key')) : keys
  } catch (error) {
    return error as Error
  }
}

const missingPassphrase = /no passphrase given/
const wrongPassphrase = /bad passphrase|bad decrypt/i

/** Turns an error of ssh2 or OpenSSL into advice. */
function reasonOf(message: string, text: string): string {
  if (missingPassphrase.test(message))
    return (
      'it has a passphrase: add `passphrase: env:NAME`, ' +
      'or load the key into an SSH agent and use `agent: true` instead'
    )
  if (wrongPassphrase.test(message)) return 'the passphrase is wrong'
  if (/\bsk-/.test(message))
    return 'it is on a hardware security key, which must be touched for each login: use a key file instead'
  if (text.startsWith('PuTTY-User-Key-File-'))
    return 'it is in a newer PuTTY format; convert it: puttygen KEY -O private-openssh -o NEW-KEY'
  return `${message}. Convert the key to OpenSSH's format: ssh-keygen -p -f KEY`
}

/** Converts PKCS#8, which OpenSSL writes and ssh2 cannot read, to an older format. */
function withoutPkcs8(text: string, passphrase: string | undefined): string | Buffer {
  if (passphrase === undefined && text.includes('BEGIN ENCRYPTED')) throw new Error('no passphrase given')
  const key = passphrase === undefined ? createPrivateKey(text) : decrypted(text, passphrase)
  if (key.asymmetricKeyType === 'ed25519') return openSshEd25519(key)
  return key.export({ format: 'pem', type: key.asymmetricKeyType === 'ec' ? 'sec1' : 'pkcs1' })
}

function decrypted(text: string, passphrase: string): KeyObject {
  try {
    return createPrivateKey({ key: text, passphrase })
  } catch (error) {
    // About one wrong passphrase in 256 yields valid padding, and then fails as an unsupported key instead.
    const garbled = text.includes('BEGIN ENCRYPTED') && /DECODER routines::unsupported/.test((error as Error).message)
    throw garbled ? new Error('bad decrypt', { cause: error }) : error
  }
}

/** Encodes the key as in OpenSSH's PROTOCOL.key, the only Ed25519 format that ssh2 reads. */
function openSshEd25519(key: KeyObject): string {
  const { d = '', x = '' } = key.export({ format: 'jwk' })
  const [seed, point] = [Buffer.from(d, 'base64url'), Buffer.from(x, 'base64url')]
  const number = (value: number): Buffer => Buffer.from([0, 0, 0, value])
  const field = (value: string | Buffer): Buffer =>
    Buffer.concat([number(Buffer.byteLength(value)), Buffer.from(value)])
  const type = field('ssh-ed25519')
  const secret = Buffer.concat([Buffer.alloc(8), type, field(point), field(Buffer.concat([seed, point])), field('')])
  const padding = Buffer.from([1, 2, 3, 4, 5, 6, 7]).subarray(0, -secret.length & 7)
  const encoded = Buffer.concat([
    Buffer.from('openssh-key-v1\0'),
    ...['none', 'none', ''].map(field),
    number(1),
    field(Buffer.concat([type, field(point)])),
    field(Buffer.concat([secret, padding])),
  ])
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${encoded.toString('base64').replaceAll(/.{70}/g, '$&\n')}\n-----END OPENSSH PRIVATE KEY-----`
}

/** Whether the key is encrypted. */
export function needsPassphrase(place: SecretRef): boolean {
  const key = parsed(readSecret(place), undefined)
  return key instanceof Error && missingPassphrase.test(key.message)
}

/** Whether the passphrase is wrong for the key. */
export function hasAnotherPassphrase({
  privateKey,
  passphrase,
}: Record<'privateKey' | 'passphrase', SecretRef>): boolean {
  const key = parsed(readSecret(privateKey), readSecret(passphrase))
  return key instanceof Error && wrongPassphrase.test(key.message)
}
