// The presets' clients find their login in pods that are shaped like those of operators and charts.
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { operatorLogin, withClientsDatabase } from '../../../../app/targets/kubernetes/operator-logins.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { secretsOf } from '../../../../harness/access/secrets.ts'
import { podManifest } from '../../../../harness/kubernetes/clients/manifest.ts'
import type { Pod, PodContainer } from '../../../../harness/kubernetes/objects.ts'
import { clientVariables, nodeEnvOf } from '../../../../harness/own-commands.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { fakeKubectl, fakePod } from '../../../harness/kubernetes/fake-kubectl.ts'

const secrets: Record<string, Record<string, string>> = {
  'pg-app': { username: 'app', password: 'of-app', dbname: 'shop' },
  'pg-pguser-pg': { user: 'pg', password: 'of-pg', dbname: 'pg' },
  'postgres.pg.credentials': { password: 'of-admin' },
  chart: {
    password: 'of-app',
    'admin-password': 'of-admin',
    '11-default_user.conf': 'default_user = generated\ndefault_pass = of-conf\n',
  },
}

function podWith(env: PodContainer['env'], labels = {}): Pod {
  const containers = [{ name: 'db', image: 'db', env, volumeMounts: [{ name: 'chart', mountPath: 'secrets' }] }]
  return fakePod('db-0', { metadata: { labels }, spec: { containers, volumes: [{ name: 'chart', secret: {} }] } })
}

const plain = (values: Record<string, string>) => Object.entries(values).map(([name, value]) => ({ name, value }))

// cloudnative-pg/cloudnative-pg: pkg/specs/pods.go and secrets.go
const cloudNativePg = podWith(plain({ PGHOST: '/controller/run', PGPORT: '5432' }), { 'cnpg.io/cluster': 'pg' })
// CrunchyData/postgres-operator: internal/postgres/config.go
const crunchy = podWith(plain({ PGHOST: '/tmp/postgres' }), { 'postgres-operator.crunchydata.com/cluster': 'pg' })
// zalando/postgres-operator: pkg/cluster/k8sres.go
const zalando = podWith([
  { name: 'PGUSER_SUPERUSER', value: 'postgres' },
  { name: 'PGPASSWORD_SUPERUSER', valueFrom: { secretKeyRef: { name: 'postgres.pg.credentials', key: 'password' } } },
])
// rabbitmq/cluster-operator mounts the file in the default folder, which a test cannot write to.
const rabbitMqOperator = podWith(plain({ RABBITMQ_CONFIG_FILES: 'secrets' }))
// bitnami/charts: each chart's StatefulSet, with `usePasswordFiles`
const bitnami = (admin: string, others = {}): Pod => podWith(plain({ [admin]: 'secrets/admin-password', ...others }))
const appUser = { POSTGRES_USER: 'app', POSTGRES_PASSWORD_FILE: 'secrets/password' }

function targetOf(preset: string, keys = ''): GenericTarget {
  const place = 'kubernetes: { context: a, namespace: db, selector: app=db }'
  return readTargetText(
    Buffer.from(`name: a\nextends: ${preset}\n${place}\nworkload: { prefix: hw }\n${keys}`),
    'a.yaml',
  ) as GenericTarget
}

/** Does the kubelet's part: mounts the chart's Secret in the folder, and returns the variables. */
function start({ env = [], volumeMounts = [] }: PodContainer, folder: string): NodeJS.ProcessEnv {
  for (const { mountPath } of volumeMounts.filter(({ name }) => name === 'chart')) {
    mkdirSync(join(folder, mountPath))
    for (const [key, value] of Object.entries(secrets.chart)) writeFileSync(join(folder, mountPath, key), value)
  }
  return Object.fromEntries(
    env.map(({ name, value, valueFrom }) => {
      const reference = valueFrom?.secretKeyRef as { name: string; key: string }
      return [name, value ?? secrets[reference.name][reference.key]]
    }),
  )
}

const ofPostgres = 'eval "$SQL_FUNCTIONS"; echo $PGUSER $PGPASSWORD $PGDATABASE'
const ofRabbitMq = 'eval "$RABBITMQ_LOGIN"; echo $user $password'

test.for<[string, string, Pod, string, string]>([
  ['CloudNativePG', 'postgres', cloudNativePg, ofPostgres, 'app of-app shop'],
  ['Crunchy', 'patroni', crunchy, ofPostgres, 'pg of-pg pg'],
  ['Zalando', 'patroni', zalando, ofPostgres, 'postgres of-admin postgres'],
  [
    'Bitnami',
    'postgres',
    bitnami('POSTGRES_POSTGRES_PASSWORD_FILE', appUser),
    ofPostgres,
    'postgres of-admin postgres',
  ],
  ['Bitnami', 'galera', bitnami('MARIADB_ROOT_PASSWORD_FILE'), 'eval "$SQL_FUNCTIONS"; echo $MYSQL_PWD', 'of-admin'],
  ['Bitnami', 'redis', bitnami('REDIS_PASSWORD_FILE'), 'eval "$REDIS_FUNCTIONS"; echo $password', 'of-admin'],
  ['Bitnami', 'etcd', bitnami('ETCD_ROOT_PASSWORD_FILE'), 'eval "$ETCD_FUNCTIONS"; echo $login', 'root:of-admin'],
  ['Bitnami', 'rabbitmq', bitnami('RABBITMQ_PASSWORD_FILE', { RABBITMQ_USERNAME: 'me' }), ofRabbitMq, 'me of-admin'],
  ["RabbitMQ's operator", 'rabbitmq', rabbitMqOperator, ofRabbitMq, 'generated of-conf'],
])('%s with %s', ([, preset, object, script, expected]) => {
  const { access, folder } = fakeKubectl([object, { ...object, metadata: fakePod('db-1').metadata }])
  const target = targetOf(preset)
  const clients = { runsCommands: true, programs: [], hostAliases: [], login: operatorLogin(target, [object]) }
  const { spec } = podManifest({ ...access, clients }, { member: { object, container: 'db' }, number: 1, avoided: [] })
  const env = { ...start((spec as Pod['spec']).containers[0], folder), ...clientVariables(target) }
  expect(spawnSync('sh', ['-c', script], { cwd: folder, env, encoding: 'utf8' }).stdout.trim()).toBe(expected)
})

test("the nodes get the client's database, and keep their own login", async ({ signal }) => {
  const { access, on } = fakeKubectl()
  on('exec', { stdout: 'app\nshop\n' })
  const kubernetes = { ...access, clients: { login: { secret: 'pg-app' } } }
  const target = { kubernetes, onNodes: {}, onThisHost: {} } as GenericTarget
  const { onNodes } = await withClientsDatabase(target, 'client', { say: () => undefined, signal })
  expect(onNodes.env).toEqual({ PGDATABASE: 'shop' })
})

test('a variable can name a Secret, whose password is redacted and never stored', () => {
  const { on } = fakeKubectl()
  on('/secrets/own$', { json: { data: { username: btoa('me'), password: btoa('of-mine') } } })
  const target = targetOf(
    'postgres',
    'onNodes: { env: { PGUSER: secret:own/username, PGPASSWORD: secret:own/password } }',
  )
  const login = { PGUSER: 'me', PGPASSWORD: 'of-mine' }
  expect([nodeEnvOf(target), clientVariables(target)]).toMatchObject([login, login])
  expect(secretsOf(target)).toEqual(['of-mine'])
  expect(JSON.stringify(target)).not.toContain('of-mine')
  expect(operatorLogin(target, [cloudNativePg])).toBeUndefined()
  expect(() => nodeEnvOf({ ...target, onNodes: { env: { A: 'secret:own/pass' } } })).toThrow(
    'the Secret own has no key pass. It has: username, password',
  )
})

test('only pods have Secrets', () => {
  const file =
    'name: a\nextends: postgres\nnodes: [container: a, container: b]\nonNodes: { env: { PGPASSWORD: secret:a/b } }'
  expect(() => readTargetText(Buffer.from(file), 'a.yaml')).toThrow('but the nodes are no pods')
})
