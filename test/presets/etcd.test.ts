// The etcd preset takes scheme, port and login from etcd's variables.
import { expect, test } from 'vitest'
import { commandsOf } from './mocked-commands.ts'

const run = commandsOf('etcd')

test.for<[Record<string, string>, string]>([
  [{}, 'http://[::1]:2379/health'],
  [{ ETCD_LISTEN_CLIENT_URLS: 'https://0.0.0.0:4001/,http://a:1' }, 'https://[::1]:4001/health'],
  [{ ETCDCTL_CERT: 'c', ETCDCTL_KEY: 'k' }, '--cert c --key k https://[::1]:2379/health'],
])('with %o it asks %s', ([variables, asked]) => {
  const given = { HAYWIRE_ADDRESS: '::1', ...variables }
  expect(run('healthCheck', 'curl() { shift 3; echo "$@"; }', given)).toBe(`0 ${asked}`)
})

test('a member that cannot be read does not count as empty', () => {
  expect(run('readContent', 'etcdctl() { return 1; }')).toBe('1')
})

test.for([
  ['leads', 'echo etcd_server_is_leader 1', '0'],
  ['follows', 'echo etcd_server_is_leader 0', '1'],
  ['gives another page', 'echo hello', '125'],
] as const)('the role of a member that %s', ([, curl, expected]) => {
  expect(run('isPrimary', `curl() { ${curl}; }`)).toBe(expected)
})

test.for([
  ['is stopped', '7', '1'],
  ['hangs', '28', '125'],
  ['refuses the certificate', '56', '125'],
])('a member that %s is not healthy', ([, code, role]) => {
  expect(['isPrimary', 'healthCheck'].map(key => run(key, `curl() { return ${code}; }`))).toEqual([role, code])
})

test.for([
  ['its own address', 'root:sesame', 0, '--insecure-skip-tls-verify'],
  ['an address that leads off the machine', 'root:sesame', 45, '--cacert ca.pem'],
  ['such an address, without a login', '', 45, '--insecure-skip-tls-verify'],
] as const)('etcdctl verifies the server unless no password leaves the machine: %s', ([, ETCDCTL_USER, code, flag]) => {
  const mocks = `curl() { case $* in *'--interface host!db-1 '*) return ${code} ;; esac; }; etcdctl() { echo "$@" >&2; }`
  expect(run('readContent', mocks, { ETCDCTL_USER, ETCDCTL_CACERT: 'ca.pem', HAYWIRE_ADDRESS: 'db-1' })).toContain(
    `https://db-1:2379 ${flag} --insecure-transport=false get`,
  )
})
