// What a saved check masks in answers and pages, and that the rest still parses.
import { expect, test } from 'vitest'
import {
  maskedAnswer,
  maskedAsk,
  maskedPage,
  maskedText,
  secretsInTarget,
  without,
} from '../../../../app/targets/saved-check/masking.ts'
import type { Phrase } from '../../../../harness/access/browser/phrases.ts'
import type { Target } from '../../../../harness/target/target.ts'

test.for([
  ['{"access_token":"abc","token_type":"Bearer","ttl":5}', '{"access_token":"…","token_type":"Bearer","ttl":5}'],
  ['[{"name":"smtp.password","value":"hunter2"}]', '[{"name":"smtp.password","value":"…"}]'],
  ['{"sessionId":"17","log":"PASSWORD=abc"}', '{"sessionId":"…","log":"PASSWORD=…"}'],
  ['*c xConfiguration Option 1 Key: "116341Y200-1-A"', '*c xConfiguration Option 1 Key: "…"'],
  [
    'Current:\n{\n "ResetPassword": true,\n "Password": "abc",\n "Pin": 4711\n}',
    'Current:\n{\n "ResetPassword": true,\n "Password": "…",\n "Pin": 0\n}',
  ],
  ['CallsToUnknownIPAddresses xKqTbRzWmPvNcLdYsGhJfAuE', 'CallsToUnknownIPAddresses …'],
  ['<Auth><Password item="1">abc</Password></Auth>', '<Auth><Password item="1">…</Password></Auth>'],
  ['user   password\nroot   hunter2\nbob    hunter3', 'user   password\nroot   …\nbob    …'],
  ['User   Password   Role\nroot   hunter2    rw', 'User   Password   Role\nroot   …          rw'],
  ['节点  aZ3kP9xQ2mL7vB4nR8tY1wE6  up', '节点  …                         up'],
  ['n1    aZ3kP9xQ2mL7vB4nR8tY1wE6 up    ok', `n1    ${'…'.repeat(24)} up    ok`],
  ['n1    token=abcdefgh has expired   up', `n1    token=${'…'.repeat(8)} has expired   up`],
  ['User   Password        Role\nroot   correct horse   rw', 'User   Password        Role\nroot   …               rw'],
  ['{"a":0,"a":[{"name":"password","value":"hunter2"}]}', '{"a":0,"a":[{"name":"password","value":"…"}]}'],
  [
    'User  Password Role\nroot  12345678 rw\nbob   hunter2  ro',
    'User  Password Role\nroot  0        rw\nbob   …        ro',
  ],
  ['{"a":{"password":"hunter2"},"a":0}', '{"a":{"password":"…"},"a":0}'],
  ['{"sessionId":"abc123", "a":1, "sessionId":""}', '{"sessionId":"…", "a":1, "sessionId":""}'],
  ['{"password":["hunter2"],"password":""}', '{"password":["…"],"password":""}'],
  ['[{"a":{"jwt":"x{,","jwt":""},"a":"b:","a":0}]', '[{"a":{"jwt":"…","jwt":""},"a":"b:","a":0}]'],
  ['{"a":[{"name":"password","value":"hunter2"}],"a":0}', '{"a":[{"name":"password","value":"…"}],"a":0}'],
  ['{"a":1,"a":2,"key":"ha.enable","password":null}', '{"a":1,"a":2,"key":"ha.enable","password":null}'],
  ['{"password":"hunter2","password":""}', '{"password":"…","password":""}'],
  ['{"motDePasse":"abc"}', '{"motDePasse":"…"}'],
  ['<password>\n<![CDATA[a<b]]></password>', '<password>\n<![CDATA[…]]></password>'],
  ['< Set-Cookie: id=abc; Path=/\n< Server: nginx', '< Set-Cookie: …\n< Server: nginx'],
  ['/status;jsessionid=A1 /?sid=7&page=2', '/status;jsessionid=… /?sid=…&page=2'],
  [
    '<html><body><input type="hidden" name="t" value="abc"><input name="peer" value="10.0.0.1"></body></html>',
    '<html><body><input type="hidden" name="t" value="…"><input name="peer" value="10.0.0.1"></body></html>',
  ],
  [
    '<html><body><table><tr><th>Peer<th>Secret<tr><td>gw-b<td>hunter2</table></body></html>',
    '<html><body><table><tr><th>Peer<th>Secret<tr><td>gw-b<td>[redacted]</table></body></html>',
  ],
])('masks %s', ([text = '', masked]) => {
  expect(maskedText(text)).toBe(masked)
})

test.for(['node-1.example.com (10.0.0.1): Online', '{ "key": "ha.enable", "value": "true" }', 'Password: ""'])(
  'keeps %s',
  text => expect(maskedText(text)).toBe(text),
)

test("the mark at the end of a script's output stays", () => {
  expect(maskedAnswer({ stdout: 'token=abcMARK 0\n' }, 'MARK')).toEqual({ stdout: 'token=…MARK 0\n' })
})

test('a login asks the same with any password, also as a hash', () => {
  const asked = (hash: string): string =>
    maskedAsk({ at: 'http://vip:8080', ask: `PUT /login\n{"account":"admin","password":"${hash}"}` })
  expect([asked('b109f3'), asked('77aa01')]).toEqual(Array(2).fill('PUT /login\n{"account":"admin","password":"…"}'))
})

test('on a page, it masks by the name of a field, the label before a value, and the heading of a column', () => {
  const rows: [role: string, text: string, name?: string][][] = [
    [
      ['link', 'Change password'],
      ['link', 'Logout'],
    ],
    [
      ['textbox', 'hunter2', 'Bind password'],
      ['textbox', 'ldap-1', 'Server'],
    ],
    [
      ['text', 'Client Secret'],
      ['text', 'hunter3'],
    ],
    [
      ['columnheader', 'Token'],
      ['columnheader', 'Expires'],
    ],
    [
      ['cell', 'NjQ0'],
      ['cell', 'in 30 days'],
    ],
  ]
  const phrases = rows.flatMap((row, y) =>
    row.map(([role, text, name], x): Phrase => {
      const box = { x: x * 100, y: y * 50, width: 90, height: 20 }
      return { role, text, box, path: [0, 0, y, x], ...(name && { name }) }
    }),
  )
  expect(
    maskedPage(phrases)
      .map(({ text }) => text)
      .join('|'),
  ).toBe('Change password|Logout|…|ldap-1|Client Secret|…|Token|Expires|…|in 30 days')
})

const savedForm = (source: object): object =>
  without(secretsInTarget({ nodes: [], checks: { source } } as unknown as Target), source)

test.for([
  { url: 'https://vip/status?auth=planted4711' },
  { url: 'https://vip/status?sid=planted4711&page=2' },
  { command: "curl -H 'Cookie: lang=en; id=planted4711' localhost" },
  { command: 'curl -b id=planted4711 localhost' },
  { command: "status --api-key 'planted?4711'" },
  { body: '{"login": {"user": "admin", "password": "planted & 4711"}}' },
  { body: { pwd: 'planted4711', api_key: 'planted4712' } },
  { headers: { 'X-Key': 'planted$4711' } },
  { env: { PGPASSWORD: 'planted$4711' } },
])('a secret that is written in the target is masked: %j', source => {
  expect(JSON.stringify(savedForm(source))).toMatch(/^(?!.*(?:planted|471)).*\[redacted\]/)
})

test.for([
  { command: 'curl -b /tmp/cookies "localhost/?node=primary-node&sid=$(cat /run/session)"' },
  { body: { auth: 'basic', password: 'file:./password' }, headers: { Authorization: 'Bearer $HAYWIRE_TOKEN' } },
])('a reference or a setting stays: %j', source => {
  expect(savedForm(source)).toEqual(source)
})
