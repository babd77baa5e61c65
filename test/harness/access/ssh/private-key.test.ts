// A private key is used in whatever form people have it, or the message says what to do.
import { createPrivateKey, generateKeyPairSync, verify } from 'node:crypto'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import ssh2 from 'ssh2'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import { privateKeyOf } from '../../../../harness/access/ssh/private-key.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-keys-'))
beforeAll(() => void vi.stubEnv('PASSPHRASE', 'sesame'))
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

const { utils } = ssh2
const rsa = generateKeyPairSync('rsa', { modulusLength: 2048 })
const ec = generateKeyPairSync('ec', { namedCurve: 'P-256' })
const ed = generateKeyPairSync('ed25519')
const encrypted = { cipher: 'aes-256-cbc', passphrase: 'sesame' }
const pem = (type, more = {}) => ({ format: 'pem', type, ...more })

function used(text, more = {}) {
  const path = join(folder, 'key')
  writeFileSync(path, text)
  return privateKeyOf('root@node', { privateKey: `file:${path}`, ...more })
}

function refusal(text, more) {
  try {
    used(text, more)
    return 'it can be used'
  } catch (error) {
    return error.message.replace('root@node: the private key at file:', '').replace(folder, '')
  }
}

test.each([
  ['RSA, PKCS#8', rsa, 'sha1', pem('pkcs8')],
  ['RSA, PKCS#8 with a passphrase', rsa, 'sha1', pem('pkcs8', encrypted)],
  ['RSA, PKCS#1', rsa, 'sha1', pem('pkcs1')],
  ['ECDSA, PKCS#8', ec, 'sha256', pem('pkcs8')],
  ['ECDSA, SEC1 with a passphrase', ec, 'sha256', pem('sec1', encrypted)],
  ['Ed25519, PKCS#8', ed, null, pem('pkcs8')],
  ['Ed25519, PKCS#8 with a passphrase', ed, null, pem('pkcs8', encrypted)],
])('%s: it signs as that key', (_, { privateKey, publicKey }, hash, format) => {
  const data = Buffer.from('to be signed')
  const text = privateKey.export(format)
  const passphrase = 'passphrase' in format ? { passphrase: 'env:PASSPHRASE' } : {}
  for (const saved of [text, text.replaceAll('\n', '\r\n')])
    expect(verify(hash, data, publicKey, used(saved, passphrase).sign(data))).toBe(true)
})

const ofOpenSsh = utils.generateKeyPairSync('ecdsa', {
  bits: 256,
  cipher: 'aes256-ctr',
  passphrase: 'sesame',
  rounds: 1,
})

test("OpenSSH's own format with a passphrase: it is that key", () => {
  const key = used(ofOpenSsh.private, { passphrase: 'env:PASSPHRASE' })
  expect(key.getPublicSSH()).toEqual(utils.parseKey(ofOpenSsh.public).getPublicSSH())
})

const unsaid =
  '/key cannot be used: it has a passphrase: add `passphrase: env:NAME`, or load the key into an SSH agent and use `agent: true` instead'

test.each([
  ['a passphrase that is not said', ofOpenSsh.private, {}, unsaid],
  ['the same of PKCS#8', ed.privateKey.export(pem('pkcs8', encrypted)), {}, unsaid],
  ['another passphrase', ofOpenSsh.private, { passphrase: 'env:HOME' }, '/key cannot be used: the passphrase is wrong'],
  [
    'the same of PKCS#8',
    rsa.privateKey.export(pem('pkcs8', encrypted)),
    { passphrase: 'env:HOME' },
    '/key cannot be used: the passphrase is wrong',
  ],
  [
    'the public key',
    ofOpenSsh.public,
    {},
    '/key cannot be used: it is the public key; the private key has the same name without .pub',
  ],
  [
    'one on a security key',
    onSecurityKey(),
    {},
    '/key cannot be used: it is on a hardware security key, which must be touched for each login: use a key file instead',
  ],
  [
    "PuTTY's newest",
    'PuTTY-User-Key-File-3: ssh-ed25519\nEncryption: none\n',
    {},
    '/key cannot be used: it is in a newer PuTTY format; convert it: puttygen KEY -O private-openssh -o NEW-KEY',
  ],
  [
    'no key at all',
    'sesame',
    {},
    "/key cannot be used: Unsupported key format. Convert the key to OpenSSH's format: ssh-keygen -p -f KEY",
  ],
])('%s', (_, text, more, message) => {
  expect(refusal(text, more)).toBe(message)
})

/** As `ssh-keygen -t ed25519-sk` writes it, as far as its type is read. */
function onSecurityKey() {
  const field = content => Buffer.concat([Buffer.from([0, 0, 0, content.length]), Buffer.from(content)])
  const type = field('sk-ssh-ed25519@openssh.com')
  const whole = Buffer.concat([
    Buffer.from('openssh-key-v1\0'),
    ...['none', 'none', ''].map(field),
    Buffer.from([0, 0, 0, 1]),
    field(type),
    field(Buffer.concat([Buffer.alloc(8), type])),
  ])
  return `-----BEGIN OPENSSH PRIVATE KEY-----\n${whole.toString('base64')}\n-----END OPENSSH PRIVATE KEY-----\n`
}

test('a wrong passphrase that happens to decrypt the file is still reported as wrong', () => {
  const key = ed.privateKey.export(pem('pkcs8', encrypted))
  const garbles = passphrase => {
    try {
      createPrivateKey({ key, passphrase })
    } catch (error) {
      return error.message.includes('unsupported')
    }
    return false
  }
  let tried = 0
  while (!garbles(`wrong ${tried}`)) tried += 1
  vi.stubEnv('KEY_PASSPHRASE', `wrong ${tried}`)
  expect(refusal(key, { passphrase: 'env:KEY_PASSPHRASE' })).toBe('/key cannot be used: the passphrase is wrong')
})
