// A target file says the same however it was typed and saved; what may mean two things is asked about, with its line.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readSecret } from '../../../harness/access/secrets.ts'
import { readTargetFile } from '../../../app/targets/target-file.ts'

const text = `# Ours – the pair in the cellar
name: lab-7
system: ssm
nodes:
  - name: primary-node
    addresses: { public: 10.10.10.5, heartbeat: 192.168.1.4 }
    ssh: { host: 10.10.10.5, port: 2222, user: "admin", hostKey: "ssh-ed25519 AAAA", password: 'env:SSM_PASSWORD' }
  - name: secondary-node
    addresses: { public: 10.10.10.10, heartbeat: 192.168.1.5 }
    ssh: { host: 10.10.10.10, user: "7", hostKey: "ssh-ed25519 BBBB", password: 'env:SSM_PASSWORD' }
vip: 10.10.10.12
gui: { url: "https://10.10.10.12", username: admin, password: env:GUI_PASSWORD }
power: { driver: commands, status: 'ipmitool -H "$HAYWIRE_NODE" power status', on: a, off: b }
capabilities: { nft: true, recorder: false, sql: false }
`

const inWords = { windows: text.replaceAll('\n', '\r\n'), mac: text.replaceAll('\n', '\r') }
const typeset = text
  .replaceAll(/^( *)- /gm, '$1– ')
  .replaceAll(/"([^"\n]*)"(?! power)/g, '“$1”')
  .replaceAll(/'(env[^'\n]*)'/g, '‘$1’')
  .replaceAll('lab-7', 'lab‑7')

test.each([
  ['with a mark', Buffer.from(`\ufeff${text}`)],
  ['in UTF-16, as PowerShell writes it', Buffer.from(`\ufeff${inWords.windows}`, 'utf16le')],
  ['with the line ends of Windows', Buffer.from(inWords.windows)],
  ['with those of old Macs', Buffer.from(inWords.mac)],
  ['with the quotes and dashes of a text program', Buffer.from(typeset)],
  ['with no-break spaces', Buffer.from(text.replaceAll(': ', ':\u00a0'))],
  ['with tabs', Buffer.from(text.replaceAll(/^ {4}/gm, '\t\t').replaceAll(/^ {2}/gm, '\t'))],
  ['with one tab', Buffer.from(text.replace('    ssh', '\tssh'))],
  [
    'in the letters of a Chinese keyboard',
    Buffer.from(text.replace('name: lab', 'ｎａｍｅ： lab').replace('vip:', 'vip：')),
  ],
  ['from a chat', Buffer.from(`\`\`\`yaml\n${text}\`\`\`\n`)],
  [
    'with keys and keywords in other letter case',
    Buffer.from(
      text
        .replace('system: ssm', 'System: SSM')
        .replaceAll('hostKey', 'hostkey')
        .replaceAll('public', 'Public')
        .replace('vip', 'VIP')
        .replace('driver: commands', 'Driver: Commands'),
    ),
  ],
  [
    'with what one login takes over from the other',
    Buffer.from(
      text
        .replace('ssh: { host', 'ssh: &login { Host')
        .replace(
          /ssh: { host: 10.10.10.10,.*/,
          'ssh: { <<: *login, host: 10.10.10.10, port: 22, user: "7", hostKey: "ssh-ed25519 BBBB" }',
        ),
    ),
  ],
  [
    'with what both take over from elsewhere, and one from the other',
    Buffer.from(
      `x-secret: &secret { password: 'env:SSM_PASSWORD', port: 1 }\nx-port: &port { <<: *secret, port: 2222 }\n${text
        .replace(/port: 2222, (user: "admin".*), password.*/, '$1, <<: *port }')
        .replace(/(user: "7".*), password.*/, '$1, port: 22, <<: [*secret, *port] }')}`,
    ),
  ],
  [
    'with numbers as text, text as numbers, and yes for true',
    Buffer.from(text.replace('2222', '"2222"').replace('"7"', '7').replace('nft: true', 'nft: yes')),
  ],
])('%s', (_, bytes) => {
  expect(read(bytes)).toEqual(read(Buffer.from(text)))
})

test.each([
  [
    'an option whose dashes were made one',
    text.replace('-H', '–host'),
    ' is not a valid target file:\n  line 13: power.status: –host has a typographic dash; retype it with - or --',
  ],
  [
    'letters of an old encoding',
    Buffer.from(text.replace('"admin"', '"mäx"'), 'latin1'),
    ', line 7: the file is not in UTF-8: save it in that encoding',
  ],
  ['nothing at all', '', ' is empty'],
  [
    'the same key in two spellings',
    `${text}Vip: 10.10.10.13\n`,
    ' is not a valid target file:\n  line 15: Vip: duplicate key; remove one',
  ],
  [
    'a key in another case, with a wrong value',
    text.replace('vip: 1', 'VIP: x1'),
    ' is not a valid target file:\n  line 11: VIP: must be an IP address',
  ],
])('%s', (_, content, message) => {
  expect(() => read(content)).toThrow(new RegExp(`^FILE${RegExp.escape(message)}$`))
})

test('a secret is the same from a file of PowerShell’s', () => {
  expect(readSecret(`file:${saved(Buffer.from('\ufeffsesame\r\n', 'utf16le'))}`)).toBe('sesame')
  expect(readSecret(`file:${saved('\ufeff“sesame”\n')}`)).toBe('“sesame”')
})

function read(content) {
  const path = saved(content)
  try {
    return readTargetFile(path)
  } catch (error) {
    throw new Error(error.message.replaceAll(path, 'FILE'), { cause: error })
  }
}

function saved(content) {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-target-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, 'lab.yaml')
  writeFileSync(path, content)
  return path
}
