// A remembered value keeps its meaning wherever it is sent, or nothing is sent.
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { requestAt, tokensIn } from '../../../harness/sources/encoding/request.ts'
import { withValuesQuoted } from '../../../harness/sources/encoding/shell.ts'

const placeWith = (value: string) => ({ variables: { HAYWIRE_VALUE_V: value } })
const written = (text: string): string => text.replaceAll('$V', '$HAYWIRE_VALUE_V')

test.for([
  ['http://gw/snapshots/$V', 'nightly#2', 'http://gw/snapshots/nightly%232'],
  ['http://gw/snapshots/$V/lock', 'a b?all=1', 'http://gw/snapshots/a%20b%3Fall%3D1/lock'],
  ['http://gw/snapshots/$V', '12:30', 'http://gw/snapshots/12%3A30'],
  ['http://gw/snapshots/$V', '100%', 'http://gw/snapshots/100%25'],
  ['http://gw/snapshots/$V', String.raw`..\users`, 'http://gw/snapshots/..%5Cusers'],
  ['http://gw/$V', 'nightly#2', 'http://gw/nightly%232'],
  ['http://gw/jobs?name=$V', 'a&force=1/+', 'http://gw/jobs?name=a%26force%3D1%2F%2B'],
  ['http://gw/#/jobs/$V', '作业?', 'http://gw/#/jobs/%E4%BD%9C%E4%B8%9A%3F'],
  ['http://$V/up', 'gw-b.example.com:8443', 'http://gw-b.example.com:8443/up'],
  ['http://$V:81/up', '2001:db8::1', 'http://[2001:db8::1]:81/up'],
  ['http://gw:$V/up', '81', 'http://gw:81/up'],
  // A link that was remembered as a whole
  ['http://gw$V', '/jobs/a%20b?full=1', 'http://gw/jobs/a%20b?full=1'],
  ['http://gw/$V', 'jobs/7', 'http://gw/jobs/7'],
  ['http://gw/api$V/log', '/jobs/7', 'http://gw/api/jobs/7/log'],
  ['http://$V', 'gw-b/jobs/7', 'http://gw-b/jobs/7'],
  ['http://gw/jobs?$V', 'page=2&size=5', 'http://gw/jobs?page=2&size=5'],
])('%s with %j is %s', ([url, value, sent]) => {
  expect(requestAt({ url: written(url) }, placeWith(value), true).url).toBe(sent)
})

test.for([
  ['http://gw/snapshots/$V', '..', 'would lead elsewhere'],
  ['http://gw/snapshots/$V/old', '.', 'would lead elsewhere'],
  ['http://gw/snapshots/$V', '%2e%2E', 'would lead elsewhere'],
  ['http://gw$V', '/snapshots/../users', 'would lead elsewhere'],
  ['http://gw$V', '@other/', 'no host name'],
  ['http://$V.example.com/', 'other/', 'no host name'],
])('%s with %j is not even read', ([url, value, why]) => {
  expect(() => requestAt({ url: written(url) }, placeWith(value))).toThrow(why)
})

test.for([
  ['http://gw/api/$V', 'jobs/7', 'a name or a path'],
  ['http://gw/snapshots/$V', 'nightly%31', 'encoded already'],
  ['http://gw$V', '/snapshots/nightly#2', 'has a `#`'],
])('%s with %j is read as it is, but changes nothing', ([url, value, why]) => {
  const [source, place] = [{ url: written(url) }, placeWith(value)]
  expect(requestAt(source, place).url).toBe(url.replace('$V', value))
  expect(() => requestAt(source, place, true)).toThrow(why)
  expect(() => requestAt({ ...source, method: 'DELETE' }, place)).toThrow(why)
})

test.for(['http://gw/backups/$V', 'http://gw/backups?id=$V'])('%s with two lines changes nothing', url => {
  const [source, place] = [{ url: written(url) }, placeWith('7\n8')]
  expect(requestAt(source, place).url).toBe(url.replace('$V', '7%0A8'))
  expect(() => requestAt(source, place, true)).toThrow('has several lines')
})

test.for([
  ['{"name":"$V"}', 'a","admin":"1', String.raw`{"name":"a\",\"admin\":\"1"}`],
  ['{"name":"$V"}', 'LAB\\joe\nx', String.raw`{"name":"LAB\\joe\nx"}`],
  [String.raw`{"a":"\"","name":"$V"}`, '"', String.raw`{"a":"\"","name":"\""}`],
  ['{"name":"$V"}', String.raw`a\/\u4e2d`, String.raw`{"name":"a\/\u4e2d"}`],
  ['{"peers":$V}', '[{"name":"a"}]', '{"peers":[{"name":"a"}]}'],
  ['{$V}', '"a":1,"b":2', '{"a":1,"b":2}'],
  ['$V', '{"a":"x&y"}', '{"a":"x&y"}'],
  ['name=$V&keep=1', 'a&keep=0 +', 'name=a%26keep%3D0%20%2B&keep=1'],
  ['<name>$V</name>', 'R&D</name><all>', '<name>R&#38;D&#60;/name&#62;&#60;all&#62;</name>'],
  ['<user name="$V"/>', '"R&amp;D"', '<user name="&#34;R&amp;D&#34;"/>'],
  ['<config>$V</config>', '<ntp>a</ntp>', '<config><ntp>a</ntp></config>'],
  ['SELECT $V', 'a + 1', 'SELECT a + 1'],
])('the body %s with %j is %s', ([body, value, sent]) => {
  expect(requestAt({ url: 'http://gw/', body: written(body) }, placeWith(value), true).body).toBe(sent)
})

test.for([
  [{ body: '{"id":$V}' }, '1,"admin":true', 'is not JSON'],
  [{ body: '{"path":"$V"}' }, String.raw`C:\new`, 'escaped already'],
  [{ headers: { 'X-Name': '$V' } }, 'a\r\nX-Admin: 1', 'not one line of ASCII'],
  [{ headers: { Cookie: 'sid=$V' } }, 'a; admin=1', 'another cookie'],
] as const)('%j with %j is not sent', ([keys, value, why]) => {
  const source = { url: 'http://gw/', ...JSON.parse(written(JSON.stringify(keys))) }
  expect(() => requestAt(source, placeWith(value), true)).toThrow(why)
})

test('a header gets the value, which is a token unless the header describes the request', () => {
  const headers = { 'X-Sid': written('id $V'), 'If-Match': '$HAYWIRE_VALUE_TAG' }
  expect(requestAt({ url: 'http://gw/', headers }, placeWith('abc')).headers?.['X-Sid']).toBe('id abc')
  expect(tokensIn({ headers })).toEqual(['HAYWIRE_VALUE_V'])
})

test.for([
  [{ url: 'http://gw/api?access_token=$V' }, true],
  [{ url: 'http://gw/api', body: '{"token":"$V"}' }, true],
  [{ clientCommand: 'curl -H "Authorization: Bearer $V" http://gw/' }, true],
  [{ command: 'cluster join --token $V' }, true],
  [{ url: 'http://gw/api?name=$V' }, false],
  [{ command: 'snapshot delete $V' }, false],
] as const)('whether %j sends a token: %s', ([source, isToken]) => {
  expect(tokensIn(JSON.parse(written(JSON.stringify(source))))).toEqual(isToken ? ['HAYWIRE_VALUE_V'] : [])
})

test.for([
  ['args old/$V', 'nightly 2', '<old/nightly 2>'],
  ['args $V', '/*', '</*>'],
  ['args "old/$V" \'$V\'', 'a b', '<old/a b><$HAYWIRE_VALUE_V>'],
  ['args "$(args x$V)" # it\'s\nargs x$V', 'a b', '<<xa b>><xa b>'],
  ["cat <<END\nit's x$V\nEND\nargs x$V", 'a b', "it's xa b\n<xa b>"],
  ['args $(($V))', '2 * 3', '<6>'],
  // Lists
  ['args $V', '12 34', '<12><34>'],
  ['args $V', 'a\nb', '<a><b>'],
  ['for one in $V; do args $one; done', 'a b', '<a><b>'],
  ['args $(echo "$V")', 'a b', '<a><b>'],
])('the script %j with %j prints %j', ([script, value, printed]) => {
  const place = placeWith(value)
  const { command } = withValuesQuoted({ command: written(script) }, place, true)
  const env = { ...process.env, ...place.variables }
  expect(execFileSync('sh', ['-c', `args() { printf '<%s>' "$@"; }\n${command}`], { env }).toString()).toBe(printed)
})

test('words that may be one argument or several go only to a reading', () => {
  const [source, place] = [{ clientCommand: written('snapctl show $V') }, placeWith('nightly 2')]
  expect(withValuesQuoted(source, place)).toEqual(source)
  expect(() => withValuesQuoted(source, place, true)).toThrow('Write "$HAYWIRE_VALUE_V" for one')
})
