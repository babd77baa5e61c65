// The Redis preset finds its settings and a Sentinel, and takes no error for an answer.
import { expect, test } from 'vitest'
import { presetCalled, type Variables } from './commands.ts'
import { commandsOf } from './mocked-commands.ts'

const run = commandsOf('redis')

const cli = `cli() {
  [ "$5" != config ] || { printf 'min-replicas-to-write\\n%s\\n' "\${MINIMUM:?}"; return; }
  case "$2:$3 \${4:-$(cat)}" in
    'node:6379 client') echo 'id=1 addr=watcher:5 laddr=node:6379 fd=8 name=sentinel-1f-cmd age=1' ;;
    'node:6379 subscribe') printf 'message\\nwatcher,%s,1f,0,ours\\n' "$SENTINEL" ;;
    'node:6379 -e') echo "$ANSWER" ;;
    to-*) echo "role:\${2#to-}" ;;
    'without-info:1 ping') echo PONG ;;
    without-*) return 1 ;;
    lost:*) sleep 9 ;;
    "watcher:$SENTINEL sentinel master ours") printf 'num-other-sentinels\\n%s\\n' "\${OTHERS:-0}" ;;
    "watcher:$SENTINEL info"*) echo "master0:name=ours,status=ok $MORE" ;;
    watcher:$SENTINEL*ours) echo "master 7000 \${QUORUM:-OK} 1 usable" ;;
    master:7000*) [ -n "$5" ] || cat >/dev/null; echo "$ANSWER" ;;
  esac
}`

const places = { HAYWIRE_ADDRESS: 'node', HAYWIRE_ADDRESSES: 'node', SENTINEL: '26379' }

test.for<[Variables, string]>([
  [{ ANSWER: 'OK 0' }, '0 OK 0'],
  [{ ANSWER: 'OK 0', REDIS_WAIT_REPLICAS: '1' }, '1 OK 0'],
  [{ ANSWER: 'OK 1', REDIS_WAIT_REPLICAS: '1' }, '0 OK 1'],
  [{ ANSWER: 'READONLY 2' }, '1 READONLY 2'],
  [{ ANSWER: 'OK 0', SENTINEL: '5000', HAYWIRE_MEMO: '' }, '0 HAYWIRE_MEMO=watcher ours 5000\nOK 0'],
  [{ ANSWER: 'OK 0', SENTINEL: '5000', HAYWIRE_MEMO: 'watcher ours 5000' }, '0 OK 0'],
  [{ ANSWER: 'OK 0', HAYWIRE_MEMO: 'stopped ours 26379' }, '0 HAYWIRE_MEMO=watcher ours 26379\nOK 0'],
  [{ ANSWER: 'OK 0', HAYWIRE_MEMO: 'watcher renamed 26379' }, '0 HAYWIRE_MEMO=watcher ours 26379\nOK 0'],
  [{ QUORUM: 'NOQUORUM', HAYWIRE_MEMO: 'watcher ours 26379' }, '1 No Sentinel with quorum names a master'],
  [{ ANSWER: 'OK 0', HAYWIRE_SERVERS: 'other:1', HAYWIRE_WITNESSES: 'watcher' }, '0 OK 0'],
  [{ QUORUM: 'NOQUORUM' }, '1 No Sentinel with quorum names a master'],
  [{ REDIS_MASTER_SET: 'typo' }, '1 No Sentinel with quorum names a master for REDIS_MASTER_SET=typo'],
  [{ MORE: 'master1:name=theirs' }, '1 Sentinel has several masters; set REDIS_MASTER_SET'],
])('a write with %o', ([variables, expected]) => {
  expect(run('write', cli, { ...places, ...variables })).toBe(expected)
})

test('a write that has to find another Sentinel does not ask for the name again', () => {
  const variables = { ...places, ANSWER: 'OK 0', HAYWIRE_MEMO: 'stopped ours 26379' }
  expect(run('write', cli.replace(/.*master0.*/, ''), variables)).toBe('0 HAYWIRE_MEMO=watcher ours 26379\nOK 0')
})

test('a value stays one word on one line', () => {
  expect(printedBy('redis', 'commands_to_store key "$VALUE"', { VALUE: 'a "b"\nc\\n é' })).toBe(
    String.raw`set key "a \"b\"\nc\\n é" ` + '\nwait 0 1000\n',
  )
})

test('a write does not wait for a lost server', () => {
  const began = performance.now()
  expect(run('write', cli, { ...places, HAYWIRE_ADDRESSES: 'lost node', ANSWER: 'OK 0' })).toBe('0 OK 0')
  expect(performance.now() - began).toBeLessThan(9000)
})

test.for<[string, string]>([
  ['OK\n1\na\nOK\n0\nb', '0 a\nnot acknowledged: OK 0'],
  ['READONLY\n\n1\na', '0 not acknowledged: READONLY'],
])('a kept connection that answers %j', ([ANSWER, expected]) => {
  expect(run('writeEach', cli, { ...places, ANSWER, REDIS_WAIT_REPLICAS: '1' })).toBe(expected)
})

test.for<[string, string, { isPrimary: number; healthCheck: number }]>([
  ['a master', 'role:master state=online', { isPrimary: 0, healthCheck: 0 }],
  ['a master that refuses writes', 'role:master min_slaves_good_slaves:0', { isPrimary: 1, healthCheck: 1 }],
  ['a deposed master', 'role:master min_slaves_good_slaves:0 state=online', { isPrimary: 1, healthCheck: 1 }],
  [
    'a replica that lost its master',
    'role:slave master_link_status:down state=online',
    { isPrimary: 1, healthCheck: 1 },
  ],
  ['a replica', 'role:slave master_link_status:up', { isPrimary: 1, healthCheck: 0 }],
  ['a stopped server', 'Could not connect to Redis at node:6379: Connection refused', { isPrimary: 1, healthCheck: 1 }],
  ['a server that hangs in a script', 'BUSY Redis is busy running a script.', { isPrimary: 125, healthCheck: 125 }],
  ['a silent server', '', { isPrimary: 125, healthCheck: 125 }],
  ['a refused login', 'NOAUTH Authentication required.', { isPrimary: 125, healthCheck: 125 }],
])('the exit codes for %s', ([, ANSWER, expected]) => {
  const codeOf = (key: string): number => parseInt(run(key, cli, { ...places, ANSWER }))
  expect({ isPrimary: codeOf('isPrimary'), healthCheck: codeOf('healthCheck') }).toEqual(expected)
})

test.for<[string, number]>([
  ['1', 0],
  ['2', 1],
  ['', 0],
])('a master with one replica and the minimum %j exits %i', ([MINIMUM, code]) => {
  const given = { ...places, MINIMUM, ANSWER: 'role:master\r\nmin_slaves_good_slaves:1\r\nslave0:state=online' }
  expect(['isPrimary', 'healthCheck'].map(key => parseInt(run(key, cli, given)))).toEqual([code, code])
  expect(printedBy('redis', `${cli}; probe_master`, given)).toBe(code === 0 ? 'served\n' : '')
})

test('a server is unhealthy while a Sentinel is down', () => {
  const variables = { ...places, ANSWER: 'role:master state=online', OTHERS: '1' }
  expect(run('healthCheck', cli, variables)).toBe('1 a Sentinel is down')
})

test.for<[string, string]>([
  ['role:master', 'served\n'],
  ['role:slave', ''],
  ['role:master min_slaves_good_slaves:0', ''],
  ['LOADING role:master', ''],
])('the endpoint, if the master says %s', ([ANSWER, expected]) => {
  expect(printedBy('redis', `${cli}; probe_master`, { ...places, ANSWER })).toBe(expected)
})

test.for<[string, boolean, Variables?]>([
  ['to-master:1 to-slave:1', true],
  ['to-slave:1 to-master:1', false],
  ['to-slave:1 to-master:1', true, { REDIS_PROXIES: 'to-master:1' }],
  ['without-backend:1 to-master:1', true],
  ['to-slave:1', false],
  ['without-backend:1', false],
  ['without-info:1', true],
  ['watcher:26379', true],
  ['watcher:26379 to-slave:1', false],
  ['to-slave:1', true, { REDIS_PROXIES: 'none' }],
  ['to-slave:1', true, { KUBERNETES_SERVICE_HOST: 'api' }],
])('with the shared endpoints %s, the master is served: %s %o', ([HAYWIRE_ENDPOINTS, isServed, variables]) => {
  const given = { ...places, ANSWER: 'role:master', HAYWIRE_ENDPOINTS, ...variables }
  expect(printedBy('redis', `${cli}; probe_master`, given)).toBe(isServed ? 'served\n' : '')
})

test.for<[string, string, Variables, string]>([
  ['redis', 'redis-server\n--port\n6380\n--requirepass\nsesame', {}, 'redis 6380 sesame'],
  ['redis', 'sh\n-c\nredis-server --requirepass "${SECRET}"', { SECRET: 'a b' }, 'redis 6379 a b'],
  ['redis', 'redis-server\n--requirepass\n\n--port\n1', {}, 'redis 1 '],
  ['redis', 'redis-server\n--requirepass\nold', { REDIS_PASSWORD: 'new' }, 'redis 6379 new'],
  ['redis', 'redis-server\nclusters/redis/all/etc/redis/sentinel.conf', {}, 'redis 26379 '],
  ['valkey', 'run.sh', { VALKEY_PASSWORD: 'a b', VALKEY_PORT_NUMBER: '7000' }, 'valkey 7000 a b'],
])('the settings of %s with the command %j and %o', ([name, HAYWIRE_CONTAINER_COMMAND, variables, expected]) => {
  const script = 'printf %s "$product $port $password"'
  expect(printedBy(name, script, { HAYWIRE_CONTAINER_COMMAND, ...variables })).toBe(expected)
})

function printedBy(preset: string, script: string, variables: Variables): string {
  return presetCalled(preset).run(`eval "$REDIS_FUNCTIONS"; ${script}`, variables).stdout
}
