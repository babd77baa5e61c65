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
