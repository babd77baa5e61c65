// The nodes of usual compose files are found, and those of unclear ones are never guessed.
import { expect, test } from 'vitest'
import { askServices } from '../../../../app/cli/target/ask-services.ts'
import { chooseNodes, mayBeCluster, recognized } from '../../../../app/targets/compose/choose-nodes.ts'
import { servicesIn, type Service } from '../../../../app/targets/compose/project.ts'

const project = (services: object) => servicesIn(JSON.stringify({ services }), '/lab')
const names = (services: Service[]) => services.map(({ name }) => name).join(' ')
const series = (stem: string, service: object, count = 3) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${stem}${index + 1}`, service]))

const db = { image: 'db' }
const member = { ...db, command: 'patroni', environment: { PATRONI_NAME: 'pg' } }
const pair = series('pg', member, 2)
const patroni = {
  ...series('etcd', { image: 'patroni', command: 'etcd --initial-cluster-token patroni' }),
  haproxy: { image: 'patroni', command: 'haproxy', environment: { PATRONI_SCOPE: 'lab' } },
  ...series('pg', { image: 'patroni', environment: { PATRONI_SCOPE: 'lab', PATRONI_NAME: 'pg' } }),
}
const cockroach = {
  ...series('roach', {
    image: 'cockroach:v24',
    command: ['start', '--join=roach1'],
    depends_on: { certs: { condition: 'service_completed_successfully' } },
  }),
  certs: { image: 'cockroach:v24', command: 'cert create-ca' },
  'roach-init': { image: 'cockroach:v24', command: 'init --host=roach1' },
  client: { image: 'cockroach:v24', entrypoint: ['/usr/bin/tail', '-f', '/dev/null'] },
  lb: { image: 'haproxy' },
}
const kafka = (roles: string) => ({ image: 'apache/kafka', environment: { KAFKA_PROCESS_ROLES: roles } })
const kafkaUi = { image: 'kafka-ui', environment: { KAFKA_CLUSTERS_0_NAME: 'lab' } }
const withZooKeeper = { ...series('zk', { image: 'zookeeper' }), ...series('kafka', kafka('')), ui: kafkaUi }

/** Text stands for the nodes, and a list for the candidates. */
test.for<[string, object, string | string[], string?]>([
  ['Patroni', patroni, 'pg1 pg2 pg3', 'patroni'],
  ['Patroni, by one variable', patroni, 'pg1 pg2 pg3', '^PATRONI_NAME$'],
  ["Patroni's etcd", patroni, 'etcd1 etcd2 etcd3', 'etcd'],
  ['Patroni, unrecognized', patroni, ['etcd1 etcd2 etcd3', 'pg1 pg2 pg3', 'haproxy']],
  ['CockroachDB', cockroach, 'roach1 roach2 roach3'],
  [
    'Kafka in combined mode',
    { ...series('kafka-', kafka('broker,controller')), ui: kafkaUi },
    'kafka-1 kafka-2 kafka-3',
  ],
  [
    'Kafka with a controller',
    { ...series('k', kafka('broker')), k4: kafka('controller') },
    ['k1 k2 k3 k4', 'k1 k2 k3', 'k4'],
    'kafka',
  ],
  ['Kafka with ZooKeeper', withZooKeeper, 'kafka1 kafka2 kafka3', 'kafka'],
  ['Kafka with ZooKeeper, unrecognized', withZooKeeper, ['kafka1 kafka2 kafka3', 'zk1 zk2 zk3', 'ui']],
  [
    'replicas',
    { primary: db, replica: { ...db, deploy: { replicas: 2 } }, spare: { ...db, scale: 0 } },
    'primary replica',
  ],
  ['an inactive profile', { ...series('db', db, 2), db3: { ...db, profiles: ['more'] } }, 'db1 db2'],
  ['a port for each node', { a: { ...db, command: 'db 7001' }, b: { ...db, command: 'db 7002' } }, 'a b'],
  ['two versions', { db1: { image: 'db:old' }, db2: { image: 'db:new' } }, 'db1 db2'],
  [
    'a script',
    { db1: { ...db, command: 'db' }, db2: { ...db, command: `sh -ec 'sleep 5 && exec db -j db1'` } },
    'db1 db2',
  ],
  ['one service', { db }, 'db'],
  ['two single services', { db, web: { image: 'web' } }, ['db', 'web']],
  ['a larger group of something else', { ...series('db', db, 2), web: { image: 'web', scale: 5 } }, ['web', 'db1 db2']],
  ['two clusters', { ...series('east', db, 2), ...series('west', db, 2) }, ['east1 east2', 'west1 west2'], 'db'],
  [
    'a primary with its own image',
    { primary: { build: { context: '/lab/a' } }, ...series('replica', db, 2) },
    ['primary replica1 replica2', 'replica1 replica2', 'primary'],
  ],
  [
    "an unknown role of the nodes' image",
    { ...series('db', db, 2), web: { ...db, command: 'new' } },
    ['db1 db2 web', 'db1 db2', 'web'],
  ],
  ['an unmarked member', { ...series('db', { ...db, command: 'serve' }, 2), db3: db }, 'db1 db2 db3', 'serve'],
  ['a seed', { ...series('db-node', db, 2), 'db-seed': { ...db, command: 'new' } }, 'db-node1 db-node2 db-seed'],
  [
    'two tiers with one kind of name',
    { ...series('n1', db, 2), ...series('n2', { ...db, command: 'lock' }, 2) },
    ['n11 n12', 'n21 n22'],
  ],
  ['a founder named like a job', { ...pair, 'pg-init': member }, ['pg-init pg1 pg2', 'pg1 pg2', 'pg-init'], 'patroni'],
  [
    "a member with its image's command",
    { ...pair, dr: { ...member, command: null } },
    ['dr pg1 pg2', 'pg1 pg2', 'dr'],
    'patroni',
  ],
  ['a member with its own image', { ...pair, dr: { ...member, image: 'new' } }, ['pg1 pg2', 'dr'], 'patroni'],
  ["another program with the nodes' variables", { ...pair, dcs: { ...member, command: 'etcd' } }, 'pg1 pg2', 'patroni'],
  ['nothing marked, two kinds', { db, ...series('dcs', { image: 'etcd' }, 2) }, ['dcs1 dcs2', 'db'], 'patroni'],
  ['nothing marked, one kind', { ...series('db', db, 2), lb: { image: 'haproxy' } }, 'db1 db2', 'patroni'],
  ['a weakly marked group', { member, ...series('e', { image: 'patroni-etcd' }, 2) }, ['e1 e2', 'member'], 'patroni'],
])('%s', ([, services, expected, recognize]) => {
  const choice = chooseNodes(project(services), recognize)
  expect('nodes' in choice ? names(choice.nodes) : choice.candidates.map(names)).toEqual(expected)
})

test('other software is not recognized', () => {
  expect(recognized(project(cockroach), 'patroni')).toEqual([])
})

test('`target new` asks until it gets services that exist', async () => {
  const [typed, said] = [['pg9', 'pg1, pg2'], [] as string[]]
  const asker = { ask: async () => typed.shift()! }
  expect(names(await askServices(project(patroni), { named: [], asker, say: line => said.push(line) }))).toBe('pg1 pg2')
  expect(said.at(-1)).toContain('starts no service pg9')
})

test('without prompts, `target new` names the flags', async () => {
  await expect(askServices(project(patroni), { named: [], say: () => undefined })).rejects.toThrow(
    '\n  --node pg1 --node pg2 --node pg3\n',
  )
})

test.for<[string, boolean]>([
  ['db: { image: sql }', true],
  ['db: { image: sql, scale: 2 }, web: { image: shop }', true],
  ['db: { image: sql }, web: { image: shop, scale: 2 }', false],
])('in %s, the database may be the cluster: %s', ([services, expected]) => {
  expect(mayBeCluster(servicesIn(`services: { ${services} }`, '/'), 'sql')).toBe(expected)
})
