// A member is found by its DNS name and its own Services, but not by a Service that selects a role.
import { expect, test } from 'vitest'
import { withMemberNames, withoutNamespace } from '../../../harness/kubernetes/member-names.ts'
import { upstreamFrom } from '../../../harness/systems/generic/replication/upstream.ts'
import { untilEnd } from '../../until-end.ts'
import { fakeKubectl, fakePod } from './fake-kubectl.ts'

const pods = ['primary', 'replica'].map((role, index) =>
  fakePod(`db-${index}`, {
    metadata: { labels: { app: 'db', role, index: `${index}`, pod: `db-${index}` } },
    spec: { hostname: `db-${index}`, subdomain: 'peers' },
  }),
)

const items = (
  [
    ['first', '10.96.0.10', { pod: 'db-0' }],
    ['second', '10.96.0.11', { app: 'db', index: '1' }],
    ['writes', '10.96.0.20', { role: 'primary' }],
    ['leader', '10.96.0.21', undefined],
    ['peers', 'None', { app: 'db' }],
    ['shop', '10.96.0.30', { app: 'shop' }],
    ['kubernetes', '10.96.0.1', undefined],
  ] as const
).map(([name, address, selector]) => ({
  metadata: { name },
  spec: { clusterIP: address, ports: [{ port: 5432 }], clusterIPs: [address], selector },
}))

test('replication through a DNS name or a Service leads to the member', async () => {
  const { target, on } = fakeKubectl(pods)
  on('get services', { json: { items } })
  const metadata = { labels: { 'kubernetes.io/service-name': 'leader' } }
  on('get endpointslices', { json: { items: [{ metadata, endpoints: [{ addresses: ['127.0.0.10'] }] }] } })
  const named = await withMemberNames(target, { say: () => undefined, signal: untilEnd() })
  expect(named.nodes.map(({ pod }) => pod)).toMatchObject([
    { aliases: ['db-0.peers', 'first', '10.96.0.10'], sharedAddresses: ['10.96.0.20', '10.96.0.21'] },
    { aliases: ['db-1.peers', 'second', '10.96.0.11'], sharedAddresses: ['10.96.0.20', '10.96.0.21'] },
  ])
  const access = { target: { ...named, doors: {} } } as never
  for (const stdout of ['db-0.peers.db.svc.cluster.local:5432', 'first.db', '10.96.0.10'])
    expect(await upstreamFrom({ code: 0, stdout, stderr: '' }, access, 'db-1', untilEnd())).toEqual({
      kind: 'node',
      name: 'db-0',
    })
})

test.for(['db-0.peers.other.svc', 'db-0.db.other.svc.cluster.local'])('%s is in another namespace', host => {
  expect(withoutNamespace(host, { kubernetes: { context: 'lab', namespace: 'db', selector: 'a=b' } })).toBe(host)
})
