// A target for the release 9ea6d4a4 that replaces a preset's commands, or calls its functions, needs nothing new.
import { expect, test } from 'vitest'
import { readTargetText, targetFileText } from '../../app/targets/target-file.ts'
import type { GenericTarget } from '../../harness/systems/generic/target.ts'
import { presetCalled, type Variables } from '../presets/commands.ts'

const machine = (name: string, host: number, more = ''): string =>
  `{ name: ${name}, ssh: { host: 192.0.2.${host}, user: root, hostKey: ssh-rsa AAAA, agent: true }, ${more} }`

function read(preset: string, own: string, third = machine('c', 3)): GenericTarget {
  const text = `name: lab\nextends: ${preset}\nnodes: [${machine('a', 1)}, ${machine('b', 2)}, ${third}]\n${own}`
  return readTargetText(Buffer.from(text), 'lab.yaml') as GenericTarget
}

const workload = 'workload: { prefix: hw }\n'
const ownStatus = 'onNodes: { isPrimary: role, healthCheck: health }'
const withoutSql = 'onNodes: { isPrimary: role, replicatesFrom: null, readContent: null }'
const publication = 'no-publication-of-test-data'
const pacemaker = (resource: string): string =>
  `endpoints: { web: 'http://NODE/' }\nonNodes: { healthCheck: health, env: { VIP: 192.0.2.9, RESOURCE: ${resource} } }`

test.for<[string, string, string, string]>([
  ['etcd', 'endpoints: { health: { expect: health } }', 'client health', ''],
  ['etcd', 'endpoints: { health: { expect: null } }', 'client health', ''],
  ['nats', '', 'nats leader monitoring-port', ''],
  ['nats', ownStatus, 'nats', 'endpoint/leader'],
  ['nats', 'onNodes: { isPrimary: role }', 'nats monitoring-port', 'endpoint/leader'],
  ['postgres', `${workload}clientCommands: { write: put }`, `sql query ${publication}`, ''],
  ['postgres', `${workload}clientCommands: { setup: null }`, `sql query ${publication}`, ''],
  ['postgres', `${workload}clientCommands: { setup: null, write: put }`, 'sql query', `precondition/${publication}`],
  [
    'postgres',
    `${workload}clientCommands: { setup: null, write: into public."haywire" }`,
    `sql query ${publication}`,
    '',
  ],
  [
    'postgres',
    'workload: { prefix: hw, module: presets/clients/etcd.mjs }',
    'sql query',
    `precondition/${publication}`,
  ],
  ['patroni', workload, `sql query ${publication} patroni-may-fail-over`, ''],
  ['patroni', ownStatus, `sql query ${publication} patroni-may-fail-over`, 'precondition/pause-without-api'],
  [
    'patroni',
    workload + withoutSql,
    'sql query patroni-may-fail-over',
    `health/login-without-password precondition/${publication}`,
  ],
  ['pacemaker', pacemaker('db'), 'web pacemaker-can-fail-over', ''],
  ['pacemaker', pacemaker('null'), 'web', 'precondition/pacemaker-can-fail-over'],
  ['redis', '', 'redis', 'endpoint/master'],
  ['redis', workload, 'redis master', ''],
  ['redis', 'endpoints: { master: { expect: served } }', 'redis master', ''],
  ['redis', ownStatus, 'redis', 'endpoint/master'],
  ['redis', `${ownStatus}\nendpoints: { master: { command: ask } }`, 'redis master', ''],
])('%s with %j', ([preset, own, ...expected]) => {
  const { doors, checks, untested = [] } = read(preset, own)
  expect([Object.keys({ ...doors, ...checks }).join(' '), untested.map(({ id }) => id).join(' ')]).toEqual(expected)
})

test('a copy of a target still names what was left out', () => {
  const copy = targetFileText(read('nats', ownStatus)).replaceAll(/ *discoverAddress.*\n/g, '')
  expect(readTargetText(Buffer.from(copy), 'copy.yaml').notApplicable).toEqual({
    'endpoint/leader': "it relies on the preset's `onNodes.isPrimary`",
  })
  expect(() => read('nats', 'notApplicable: { endpoint/leader: slow }')).toThrow('is not the id of a check')
})

test('a witness need not be a Sentinel', () => {
  expect(read('redis', '', machine('proxy', 3, 'role: witness')).onWitnesses).not.toHaveProperty('healthCheck')
  expect(read('redis', '', machine('sentinel', 3, 'role: witness')).onWitnesses).toHaveProperty('healthCheck')
})

test.for<[string, Variables, number]>([
  ['', {}, 1],
  [withoutSql, {}, 0],
  [withoutSql, { PATRONI_SUPERUSER_PASSWORD: 'known' }, 1],
])("with %j and %o, Patroni's health check exits %i after a refused login", ([own, variables, code]) => {
  const { onNodes, run } = presetCalled('patroni')
  const env = { NODES_USE_SQL: '', ...(read('patroni', own).onNodes.env as Variables), ...variables }
  const leader = '{"name": "pg", "role": "leader", "state": "running", "timeline": 2}'
  expect(run(`curl() { echo '${leader}'; }; psql() { return 2; }\n${onNodes.healthCheck}`, env).status).toBe(code)
})

const sentinel = `REDIS_MASTER_SET=ours; cli() {
  case "$2 $3" in
    '::1 6379') echo 'id=1 addr=watcher:5 fd=8 name=sentinel-1f-cmd age=1' ;;
    'watcher 26379') echo 'boss 7000 OK 1' ;;
  esac
}`

test.for<[string, string, string, string]>([
  ['redis', 'REDIS', `${sentinel}; find_sentinel other ::1; echo $master`, 'boss'],
  ['redis', 'REDIS', `${sentinel}; try_sentinel watcher; echo $master_port`, '7000'],
  ['redis', 'REDIS', `${sentinel}; sentinels_watching ::1; echo $sentinel_port`, 'watcher\n26379'],
  ['postgres', 'SQL', 'psql() { echo row; }; HAYWIRE_ADDRESSES=a; on_primary 2>&1', 'row'],
  ['postgres', 'SQL', 'sql() { echo "$@"; }; PGHOST=/tmp; on_node', '-h /tmp'],
  ['postgres', 'SQL', 'POSTGRES_OTHER=word; password_from OTHER; echo $PGPASSWORD', 'word'],
  ['patroni', 'API', 'echo ${PGUSER-unset}', 'unset'],
  ['nats', 'NATS', `page() { echo '"server_name":"a"'; }; look; group_at none || echo $said`, '"server_name":"a"'],
])('the functions of %s work as they did (%#)', ([preset, library, script, expected]) => {
  expect(presetCalled(preset).run(`set -e; eval "$${library}_FUNCTIONS"; ${script}`).stdout.trim()).toBe(expected)
})

test.for<[string, string, number]>([
  ['', 'return 7', 125],
  [ownStatus, 'return 7', 0],
  [ownStatus, `echo '{"pause": true}'`, 1],
])("with %j and an API that does `%s`, Patroni's precondition exits %i", ([own, api, code]) => {
  const { checks, run } = presetCalled('patroni')
  const env = { NODES_USE_API: '', ...(read('patroni', own).onNodes.env as Variables) }
  expect(run(`curl() { ${api}; }\n${checks['patroni-may-fail-over']?.command}`, env).status).toBe(code)
})
