// The NATS preset reads role and health from the monitoring pages.
import { expect, test } from 'vitest'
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
