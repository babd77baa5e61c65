// The NATS preset reads role and health from the monitoring pages.
import { expect, test } from 'vitest'
import { presetCalled } from './commands.ts'
import { commandsOf } from './mocked-commands.ts'

const run = commandsOf('nats')

const peers = (current: boolean): object[] => [
  { name: 'b', current: true },
  { name: 'c', current },
]

test.for<[object, string, string]>([
  [{ leader: 'a', replicas: peers(true) }, '0', '0'],
  [{ leader: 'a', replicas: peers(false) }, '0', '1 a replica is not current'],
  [{ leader: 'b', replicas: peers(false) }, '1', '0'],
  [{ leader: 'a' }, '1', '1 there is no leader'],
  [{ replicas: peers(true) }, '1', '1 there is no leader'],
])('server a in the group %j', ([cluster, ...expected]) => {
  const streams = [
    { name: 'OURS', created: 'now', cluster },
    { name: 'OTHER', cluster: { leader: 'a', replicas: peers(false) } },
  ]
  const PAGES = JSON.stringify({ server_name: 'a', meta_cluster: cluster, stream_detail: streams }, null, 2)
  const page = 'page() { [ "$1" = healthz ] || echo "$PAGES"; }'
  for (const NATS_STREAM of ['', 'OURS'])
    expect(['isPrimary', 'healthCheck'].map(key => run(key, page, { PAGES, NATS_STREAM }))).toEqual(expected)
})

test.for<[string, Record<string, string>, string]>([
  ['HAYWIRE', {}, '1'],
  ['OTHER', {}, '0'],
  ['OTHER', { NATS_STREAM: 'MISSING' }, '1'],
  ['HAYWIRE', { HAYWIRE_WORKLOAD: '' }, '0'],
  ['HAYWIRE', { HAYWIRE_NODES: 'a b c d e f' }, '0'],
])('the meta leader follows in the stream %s, with %o', ([name, variables, expected]) => {
  const PAGES = JSON.stringify({
    server_name: 'a',
    meta_cluster: { leader: 'a', replicas: peers(true) },
    stream_detail: [{ name, cluster: { leader: 'b', replicas: peers(true) } }],
  })
  expect(run('isPrimary', 'page() { echo "$PAGES"; }', { PAGES, HAYWIRE_WORKLOAD: '1', ...variables })).toBe(expected)
})

test.for([
  ['is stopped', 7, 7, '1 the server is not running'],
  ['gives an error', 22, 1, '125 cannot read http://127.0.0.1:9000: curl exited 22'],
  ['gives an empty page', 0, 1, '125 http://127.0.0.1:9000/varz names no server'],
  [
    'has no monitoring port',
    7,
    1,
    '125 NATS has no monitoring port at http://127.0.0.1:9000. Start it with -m 8222, or set onNodes.env.NATS_MONITOR_URL',
  ],
])('a server that %s', ([, monitor, clientPort, expected]) => {
  const mocks = `page() { return ${monitor}; }; curl() { return ${clientPort}; }`
  const HAYWIRE_CONTAINER_COMMAND = 'nats-server\n--http_port=9000'
  for (const key of ['isPrimary', 'healthCheck']) expect(run(key, mocks, { HAYWIRE_CONTAINER_COMMAND })).toBe(expected)
})

test.for<[number[], number]>([
  [[0.01, 30], 0],
  [[30, 1.9], 0],
  [[2, 15], 1],
  [[0, 0], 1],
  [[0.5, 3, 3, 3], 1],
  [[0.5, 3, 3, 1], 0],
])('a leader whose replicas last answered %j s ago', ([ages, expected]) => {
  const group = JSON.stringify(ages.map(age => ({ active: age * 1e9 })))
  expect(presetCalled('nats').run('eval "$NATS_FUNCTIONS"; hears_majority', { group }).status).toBe(expected)
})
