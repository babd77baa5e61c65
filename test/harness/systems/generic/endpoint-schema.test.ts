// How endpoints are written in a target file, and what a plan and a history say about them.
import { expect, onTestFinished, test, vi } from 'vitest'
import { readTargetText, targetFileText } from '../../../../app/targets/target-file.ts'
import { secretsOf } from '../../../../harness/access/secrets.ts'
import { endpointCaveatsOf } from '../../../../harness/endpoints/caveats.ts'
import { forClientMachine } from '../../../../harness/probes/from-client.ts'
import { probedEndpointsOf } from '../../../../harness/systems/generic/probed-endpoints.ts'
import { notedEndpoints } from '../../../../harness/systems/generic/noted-endpoints.ts'
import { generic } from '../../../../harness/systems/generic/system.ts'
import { targetWith } from './endpoint-target.ts'

test.each([
  ['{ expect: up }', 'needs either a `url` or a `command`'],
  ['{ url: "http://NODE/", expects: up }', 'did you mean expect?'],
  ['{ url: "http://NODE/", send: up }', 'endpoints.a.send: does not apply to http endpoints'],
  ['{ url: "http://NODE/", method: head, expect: up }', 'an answer to HEAD has no text'],
  ['{ url: "http://NODE/", expect: { hex: "00" } }', 'endpoints.a.expect: must be text'],
  ['{ url: "http://NODE/", headers: { "a b": c } }', 'is not the name of an HTTP header'],
  ['{ url: "tcp://NODE:1", send: \'PING\\r\\n\' }', 'use double quotes'],
  ['{ url: "tcp://NODE:1", keepAlive: true }', 'needs `send`'],
  ['{ url: "udp://NODE:123" }', 'add `send`, or `lookup` for DNS, or use a `command`'],
  ['{ url: "udp://NODE:123", send: { hex: "0" } }', 'must be pairs of hexadecimal digits'],
  ['{ url: "udp://ns.example.com:53", lookup: a.test }', 'must have the IP address of the DNS server'],
  ['{ url: "udp://NODE:53", lookup: a.test, expect: up }', 'must be the IP address that `lookup` resolves to'],
])('%s is refused', (endpoint, why) => {
  expect(() => targetWith(`a: ${endpoint}`)).toThrow(why)
})

test.each([
  ['{ url: "http://NODE/", login: { user: monitor, password: sesame } }', 'must refer to a secret'],
  ['{ url: "http://NODE/", headers: { Authorization: Bearer sesame } }', 'is a secret'],
])('the secret in %s is refused, and not repeated', (endpoint, why) => {
  expect(() => targetWith(`a: ${endpoint}`)).toThrow(why)
  expect(() => targetWith(`a: ${endpoint}`)).not.toThrow('sesame')
})

test('secrets are redacted, and reach no plan, history, written file or client machine', () => {
  for (const name of ['PASSWORD', 'TOKEN', 'BODY']) vi.stubEnv(name, `sesame-${name}`)
  onTestFinished(() => void vi.unstubAllEnvs())
  const target = targetWith(`
    a: { url: "http://127.0.0.1/", login: { user: u, password: env:PASSWORD } },
    b: { url: "http://127.0.0.1/", headers: { X-Token: env:TOKEN } },
    c: { url: "http://127.0.0.1/", body: env:BODY }`)
  expect(secretsOf(target)).toEqual(['sesame-PASSWORD', 'sesame-TOKEN', 'sesame-BODY'])
  const written = targetFileText(target)
  expect(JSON.stringify([generic.described(target), generic.noted(target), written])).not.toContain('sesame')
  expect(probedEndpointsOf(target).flatMap(forClientMachine)).toEqual(
    ['a', 'b', 'c'].map(name => ({ name, host: '127.0.0.1', port: 80, everyMs: 100 })),
  )
  expect(readTargetText(Buffer.from(written), 'again.yaml')).toEqual(target)
})

test.each([
  ['"tcp://NODE:5432"', 'tcp://NODE:5432', []],
  ['"http://NODE/"', 'http://NODE/', ['status-only']],
  ['"udp://NODE:53"', 'udp://NODE:53', ['any-reply']],
  ['{ url: "http://NODE/", body: a=1, expect: up }', 'POST http://NODE/ (expects "up")', []],
  ['{ url: "http://NODE/", answeredBy: (.+), keepAlive: false }', 'http://NODE/', ['new-connections-only']],
  ['{ url: "tcp://NODE:1", send: a, expect: b, keepAlive: true }', 'tcp://NODE:1 (expects "b")', []],
  ['{ url: "udp://NODE:53", lookup: a.test }', 'a.test at udp://NODE:53', []],
  ['{ command: pg_isready }', 'the command `pg_isready`', []],
])('%s is planned as %s, with the caveats %j', (endpoint, planned, caveats) => {
  const target = targetWith(`a: ${endpoint}`)
  expect(generic.described(target)).toBe(`1 nodes, ${planned}`)
  expect(endpointCaveatsOf(notedEndpoints(target)).map(({ name }) => name)).toEqual(caveats)
})

test('a file with a password in a URL still opens, and the password is dropped', () => {
  expect(targetWith('a: "http://monitor:sesame@NODE/a@b"').doors).toMatchObject({ a: { url: 'http://NODE/a@b' } })
})
