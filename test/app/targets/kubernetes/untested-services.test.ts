// Every Service in front of the members is either an endpoint or named as not checked.
import { expect, test } from 'vitest'
import { untestedServices } from '../../../../app/targets/kubernetes/untested-services.ts'
import { portsOf } from '../../../../harness/kubernetes/clients/services.ts'
import type { Service } from '../../../../harness/kubernetes/objects.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { fakePod } from '../../../harness/kubernetes/fake-kubectl.ts'

const labels = { 'app.kubernetes.io/instance': 'shop', 'app.kubernetes.io/name': 'postgresql-ha' }
const members = ['db-0', 'db-1'].map(name => fakePod(name, { metadata: { labels } }))
const backends: Record<string, string[]> = {
  'db-all': ['db-0', 'db-1'],
  'db-rw': ['db-0'],
  'db-ro': ['db-1'],
  'db-broken': [],
}

function untested(names: string[], sql: object = { url: 'tcp://NODE:5432' }): string[] {
  const services = names.map((name): Service => ({
    metadata: { name, uid: name, ...(name.startsWith('db-') && { labels }) },
    spec: { clusterIP: '192.0.2.1', ports: [{ port: 5432 }] },
  }))
  const slices = names.map(name => ({
    metadata: { labels: { 'kubernetes.io/service-name': name } },
    ports: [{ port: 5432 }],
    endpoints: (backends[name] ?? ['other']).map(pod => ({ addresses: [], targetRef: { name: pod } })),
  }))
  const ports = services.flatMap(service => portsOf(service, slices, members))
  const target = { kubernetes: {}, onNodes: { replicatesFrom: 'ask' }, doors: { sql } } as unknown as GenericTarget
  return untestedServices(target, { services, ports }, members).map(({ id }) => id.replace('service/', ''))
}

test.for<[string, string[], string[]]>([
  ['the primary comes first', ['db-rw', 'db-ro', 'db-pooler', 'web'], ['db-ro', 'db-pooler']],
  ["otherwise the cluster's proxy is used", ['db-all', 'db-pgpool'], ['db-all']],
  ['a proxy that may lead elsewhere is not', ['pgbouncer'], ['pgbouncer']],
  ['one without backends is named', ['db-broken'], ['db-broken']],
])('%s', ([, all, named]) => {
  expect(untested(all)).toEqual(named)
})

test("the target's endpoints decide", () => {
  expect(untested(['db-rw', 'db-pooler'], { url: 'tcp://db-pooler:5432' })).toEqual(['db-rw'])
  expect(untested(['db-rw'], { command: 'ask' })).toEqual(['db-rw'])
})
