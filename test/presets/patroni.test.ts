// Runs the commands of the Patroni preset with shell functions in place of curl and psql.
import { expect, test } from 'vitest'
import { failingWithPipelines } from '../../harness/text/strict-script.ts'
import { presetCalled, type Variables } from './commands.ts'

const { onNodes, checks, clientCommands, faults, run } = presetCalled('patroni')

const member = (role: string, state = 'running', timeline = 2): string =>
  `{"name": "pg", "role": "${role}", "state": "${state}", "timeline": ${timeline}}`
const leader = member('leader')

test.for([
  { members: [leader, member('replica', 'streaming')], mode: 'false', problem: '' },
  { members: [leader, member('replica'), member('sync_standby')], mode: 'true', problem: '' },
  { members: [leader, member('quorum_standby')], mode: '"quorum"', problem: '' },
  { members: [leader, member('replica')], mode: 'true', problem: 'there is no synchronous standby' },
  { members: [leader, member('replica', 'starting')], mode: 'false', problem: 'a member is not running' },
  { members: [leader, member('replica', 'running', 1)], mode: 'false', problem: 'the timelines differ' },
  { members: [member('replica')], mode: 'false', problem: 'there is no leader' },
])('health with synchronous_mode $mode: $problem', ({ members, mode, problem }) => {
  const withoutTls = 'curl() { case $* in *https:*) return 35 ;; esac; echo "$ANSWER"; }'
  const ANSWER = `{"state": "running"}{"members": [${members.join(', ')}]}{"synchronous_mode": ${mode}}`
  const { status, stderr } = run(`psql() { :; }\n${withoutTls}\n${onNodes.healthCheck}`, { ANSWER })
  expect([status, stderr.trim()]).toEqual([problem === '' ? 0 : 1, problem])
})

test.for<[Variables, string]>([
  [{}, '192.0.2.1:5432,[2001:db8::2]:5432'],
  [{ PATRONI_POSTGRESQL_LISTEN: '0.0.0.0:6432' }, '192.0.2.1:6432,[2001:db8::2]:6432'],
  [{ HAYWIRE_MEMO: '2001:db8::2' }, '[2001:db8::2]:5432,192.0.2.1:5432'],
  [{ HAYWIRE_ENDPOINTS: 'haproxy:5000' }, 'haproxy:5000'],
])('with %o the client connects to %s', ([variables, hosts]) => {
  const given = { HAYWIRE_ADDRESSES: '192.0.2.1 2001:db8::2', ...variables }
  expect(run(`psql() { echo "$@" >&2; }\n${clientCommands.write}`, given).stderr).toContain(`postgresql://${hosts}?`)
})

test('a switchover without TLS lets Patroni choose if it refuses the candidate', () => {
  const curl = `curl() {
    case $* in *https:*) return 35 ;; */cluster) echo '${leader}' ;;
      *candidate*) echo 412; return 22 ;; *) echo 200 ;; esac
  }`
  expect(run(`set -e\n${curl}\n${faults.switchover.do}`, { HAYWIRE_CANDIDATE: 'pg' }).status).toBe(0)
})

test('a write whose connection was lost does not count as refused', () => {
  const refused = new RegExp(clientCommands.refused)
  expect('psql: error: connection to server at "pg", port 5432 failed: timeout expired').toMatch(refused)
  expect('psql: error: connection to server was lost').not.toMatch(refused)
  expect('psql:<stdin>:1: ERROR:  25006: cannot execute INSERT in a read-only transaction').toMatch(refused)
  expect('psql:<stdin>:1: ERROR:  XX000: unable to read data from DB node 0').not.toMatch(refused)
  expect('psql:<stdin>:1: ERROR:  08P01: server conn crashed?').not.toMatch(refused)
})

test.for([
  ['Patroni is stopped', 'curl() { return 7; }; psql() { :; }'],
  ['PostgreSQL takes no login', `curl() { echo '${leader}'; }; psql() { return 2; }`],
])('a node is not healthy if %s', ([, mocks]) => {
  expect(run(`${mocks}\n${onNodes.healthCheck}`).status).toBe(1)
})

const excluded = (role: string): string => member(role).replace('}', ', "tags": {"nofailover": true}}')

test.for<[string[], string, string]>([
  [[leader, member('replica'), excluded('replica')], '', ''],
  [[excluded('leader'), member('replica')], '', ''],
  [[leader, excluded('replica')], '', "Patroni's tags let no standby take over"],
  [[leader], ', "pause": true', 'Patroni is paused, so it would not fail over. Run: patronictl resume'],
])('the precondition with %j%s', ([members, rest, problem]) => {
  const curl = `curl() { echo '{"members": [${members.join(', ')}]${rest}}'; }`
  // A top-level bash whose input is a socket would read ~/.bashrc.
  const { status, stderr } = run(failingWithPipelines(`${curl}\n${checks['patroni-may-fail-over']?.command}`), {
    SHLVL: '2',
  })
  expect([status, stderr.trim()]).toEqual([problem === '' ? 0 : 1, problem])
})

test('only a switchover has the login, and its connection cannot leave the node', () => {
  const curl = `curl() { for url; do :; done; echo "$url" $(cat) >&2; }`
  const variables = { HAYWIRE_ADDRESS: 'pg', PATRONI_RESTAPI_USERNAME: 'ada', PATRONI_RESTAPI_PASSWORD: 'sesame' }
  const { stderr } = run(`${curl}\neval "$API_FUNCTIONS"; api cluster; api switchover`, variables)
  expect(stderr.trim().split('\n')).toEqual([
    'https://pg:8008/cluster',
    'https://pg:8008/switchover interface = "host!pg" user = "ada:sesame"',
  ])
})
