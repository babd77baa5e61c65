// Which Service becomes the endpoint of a target that names none.
import { expect, test } from 'vitest'
import { endpointsWithServices } from '../../../../app/targets/kubernetes/service-endpoints.ts'
import { portsOf, type ServicePort } from '../../../../harness/kubernetes/clients/services.ts'
import type { Service } from '../../../../harness/kubernetes/objects.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { fakePod } from '../../../harness/kubernetes/fake-kubectl.ts'

const members = ['db-0', 'db-1', 'db-2'].map(name => fakePod(name))

function service(name: string, pods: number[], spec: Service['spec'] = {}, targetPort = 5432): ServicePort[] {
  const slice = {
    metadata: { labels: { 'kubernetes.io/service-name': name } },
    ports: [{ port: targetPort }],
    endpoints: pods.map(index => ({ addresses: [`127.0.0.${10 + index}`] })),
  }
  const ports = [{ port: 5000, targetPort: 'sql' }]
  return portsOf({ metadata: { name, uid: name }, spec: { clusterIP: '192.0.2.1', ports, ...spec } }, [slice], members)
}

const perPod = members.flatMap(({ metadata: { name } }, index) =>
  service(name, [index], { selector: { 'statefulset.kubernetes.io/pod-name': name } }),
)
const unfit = [
  service('headless', [0, 1, 2], { clusterIP: 'None' }),
  service('others', [1, 2]),
  service('other', [1], { selector: { role: 'replica' } }),
  service('db-repl', [1]),
  service('exporter', [0, 1, 2], {}, 9187),
  service('stranger', [7]),
].flat()
const [primary, all] = [service('db', [0]), service('all', [0, 1, 2])]
const replicated = { replicatesFrom: 'ask' }

function endpoints(services: ServicePort[], onNodes = {}, url = 'tcp://NODE:5432', more = {}): GenericTarget['doors'] {
  const doors = { sql: { url }, ...more }
  const target = { kubernetes: { namespace: 'ns' }, nodes: members, onNodes, doors } as unknown as GenericTarget
  return endpointsWithServices(target, [...unfit, ...services], () => undefined)
}

test('standbys take no writes, so only a Service to the primary fits, even without a selector', () => {
  expect(endpoints([...all, ...primary], replicated)['sql-service']).toMatchObject({
    url: 'tcp://db:5000',
    service: { name: 'db', backends: 1 },
  })
  expect(Object.keys(endpoints(all, replicated))).toEqual(['sql'])
})

test('otherwise the Service to all members is the endpoint', () => {
  expect(endpoints([...all, ...primary])['sql-service']).toMatchObject({ service: { name: 'all', backends: 3 } })
})

test('a Service that is pinned to one pod is bypassed only if the user says so, or another fits', () => {
  const pinned = perPod.slice(0, 1)
  const url = 'tcp://NODE:5432'
  expect(() => endpoints(pinned, replicated)).toThrow(
    `the Service db-0 selects one fixed pod, so it cannot follow a failover. If your application uses it, add:
  endpoints: { sql-service: 'tcp://db-0:5000' }
If it connects to the pods, add:
  endpoints: { sql-service: '${url}' }`,
  )
  expect(endpoints(pinned, replicated, url, { 'sql-service': { url } })['sql-service']).toEqual({ url })
  expect(endpoints([...pinned, ...primary], replicated)['sql-service']).toMatchObject({ url: 'tcp://db:5000' })
})

test('with a Service for each member, clients connect to the pods', () => {
  expect(Object.keys(endpoints(perPod, replicated))).toEqual(['sql'])
})

test('the user chooses between equal Services', () => {
  expect(() => endpoints([...all, ...service('public', [0, 1, 2])])).toThrow(
    `several Services lead to port 5432 of the members. Add the one that your application uses:
  endpoints: { sql-service: 'tcp://all:5000' }
  endpoints: { sql-service: 'tcp://public:5000' }`,
  )
})

test.for([
  ['tcp://db:5000', primary[0]],
  ['tcp://db.ns.svc.cluster.local:5000', primary[0]],
  ['tcp://db.elsewhere:5000', undefined],
] as const)('%s gets no counterpart, and is marked if it is a Service here', ([url, marked]) => {
  expect(endpoints(primary, {}, url)).toEqual({ sql: { url, service: marked } })
})

test.for([
  ['the primary', 'mysql -h "$HAYWIRE_ENDPOINTS"', ['sql-service', 'query']],
  ['each pod', 'mysql -h "$HAYWIRE_ADDRESS"', ['sql-service', 'sql', 'query']],
] as const)("MySQL's port finds the Service, and is probed only with logins: those to %s", ([, command, names]) => {
  const doors = { sql: { url: 'tcp://NODE:3306' }, query: { command } }
  const target = { doors, nodes: [], onNodes: {}, kubernetes: { namespace: 'lab' } } as unknown as GenericTarget
  const endpoints = endpointsWithServices(target, service('db', [0, 1, 2], {}, 3306), () => undefined)
  expect(Object.keys(endpoints)).toEqual(names)
})
