import { expect, test } from 'vitest'
import { proof } from '../../../../../../harness/systems/expressway/access/sip/digest.ts'

const credentials = { username: 'Mufasa', password: 'Circle of Life' }
const asked = { method: 'GET', uri: '/dir/index.html' }
const clientNonce = 'f2/wE4q74E6zIJEtWaHKaf5wv/H5QzzpXusqGemxURZJ'

/** The example of RFC 7616, 3.9.1. */
const challenge = (algorithm: string): string =>
  `Digest realm="http-auth@example.org", qop="auth, auth-int", algorithm=${algorithm}, nonce="7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v", opaque="FQhe/qaU925kfnzjCev0ciny7QMkPqMAFRtzCUYo5tdS"`

test.each([
  ['MD5', '8ca523f5e9506fed4657c9700eebdbec'],
  ['SHA-256', '753927fa0e85d155564e2e272a28d1802ca10daf4496794697cf8db5856cb6c1'],
])('a challenge by %s is answered as RFC 7616 has it', (algorithm, response) => {
  const answer = { status: 401, reason: 'Unauthorized', headers: [['WWW-Authenticate', challenge(algorithm)]] as const }
  expect(proof(asked, answer, credentials, clientNonce)).toEqual([
    'Authorization',
    `Digest username="Mufasa", realm="http-auth@example.org", nonce="7ypf/xlj9XXwfDPEoM4URrv/xwf94BcCAzFZH4GiTo0v", uri="/dir/index.html", response="${response}", opaque="FQhe/qaU925kfnzjCev0ciny7QMkPqMAFRtzCUYo5tdS", algorithm=${algorithm}, qop=auth, nc=00000001, cnonce="${clientNonce}"`,
  ])
})

test('sends no credentials without a challenge, or for an unsupported one', () => {
  expect(proof(asked, { status: 403, reason: 'Forbidden', headers: [] }, credentials, clientNonce)).toBeUndefined()
  const other = { status: 407, reason: '', headers: [['Proxy-Authenticate', 'Digest algorithm=other']] as const }
  expect(proof(asked, other, credentials, clientNonce)).toBeUndefined()
})
