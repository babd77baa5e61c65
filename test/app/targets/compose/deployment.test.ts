// With a preset, every service of a compose file is a node, a witness or an endpoint, or is named as not checked.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeEach, expect, test, vi } from 'vitest'
import { printPlan } from '../../catalogue/print-plan.ts'
import { readTargetText } from '../../../../app/targets/target-file.ts'
import { isolateKind } from '../../../../harness/faults/network/isolate.ts'
import { variablesFor } from '../../../../harness/systems/generic/client-command.ts'
import { probedEndpointsOf } from '../../../../harness/systems/generic/probed-endpoints.ts'
import { partitionFromPeers } from '../../../../harness/systems/generic/quorum/partition-from-peers.ts'
import type { GenericTarget } from '../../../../harness/systems/generic/target.ts'
import { untestedIn, untestedLines } from '../../../../harness/target/untested.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
afterAll(() => rmSync(folder, { recursive: true }))
writeFileSync(join(folder, 'docker'), '#!/bin/sh\n[ "$2" = version ] || exec /bin/cat c.yml', { mode: 0o755 })
beforeEach(() => {
  vi.stubEnv('PATH', folder)
  return () => void vi.unstubAllEnvs()
})

function read(preset: string, services: object, keys = ''): GenericTarget {
  writeFileSync(join(folder, 'c.yml'), JSON.stringify({ services }))
  const text = `name: lab\nextends: ${preset}\ncompose: c.yml\nworkload: { prefix: hw }\n${keys}`
  return readTargetText(Buffer.from(text), join(folder, 'target.yaml')) as GenericTarget
}

const redis = (command?: string) => ({ image: 'redis', command })
const replica = redis('redis-server --replicaof redis-master 6379')
const servers = { 'redis-master': redis(), 'redis-replica1': replica, 'redis-replica2': replica }
const three = Object.keys(servers).join(' ')
const joiner = { image: 'rabbitmq:4', entrypoint: '/join.sh' }
const member = { image: 'patroni', environment: { PATRONI_ETCD3_HOSTS: 'dcs:2379' } }
const pair = { db1: member, db2: member }
const dcs = { image: 'quay.io/coreos/etcd:v3.5' }
const haproxy = (...ports: unknown[]) => ({ haproxy: { image: 'haproxy', ports } })

/** Witnesses are in parentheses. */
test.for<[string, string, object, string, string?]>([
  [
    'a founder',
    'rabbitmq',
    { broker1: { image: 'rabbitmq:4' }, broker2: joiner, broker3: joiner },
    'broker1 broker2 broker3',
  ],
  [
    'a plain master',
    'redis',
    { ...servers, sentinel: { ...redis('redis-sentinel /etc/sentinel.conf'), scale: 3 } },
    `${three} (sentinel-1) (sentinel-2) (sentinel-3)`,
  ],
  [
    'a witness by its option',
    'redis',
    { ...servers, redis4: redis('redis-server s.conf --sentinel') },
    `${three} (redis4)`,
  ],
  [
    'a client of the witnesses',
    'redis',
    { ...servers, app: { image: 'shop', environment: { MODE: 'sentinel' } } },
    three,
  ],
  ['a single lock service', 'patroni', { ...pair, dcs, 'etcd-exporter': { image: 'exporter' } }, 'db1 db2 (dcs)'],
  ["other software's lock service", 'patroni', { ...pair, dcs, zk: { image: 'zookeeper' } }, 'db1 db2 (dcs)'],
  ['listed nodes', 'patroni', { ...pair, dcs }, 'db1 db2', 'nodes: [{ service: db1 }, { service: db2 }]'],
  ['a witness that is ruled out', 'patroni', { ...pair, dcs }, 'db1 db2', 'notApplicable: { service/dcs: shared }'],
  ["a witness on the host's network", 'patroni', { ...pair, dcs: { ...dcs, network_mode: 'host' } }, 'db1 db2'],
])('nodes: %s', ([, preset, services, expected, keys]) => {
  const { nodes, voters } = read(preset, services, keys)
  expect(nodes.map(({ name, role }) => (role ? `(${name})` : name)).join(' ')).toBe(expected)
  expect(voters).toBe(expected.includes('(') ? 'witnesses' : undefined)
})

test.for([
  ['dcs', 'witnesses'],
  ['haproxy', undefined],
])('with the listed witness %s, the voters are %s', ([name, voters]) => {
  const nodes = `nodes: [{ service: db1 }, { service: db2 }, { service: ${name}, role: witness }]`
  expect(read('patroni', { ...pair, dcs, ...haproxy() }, nodes).voters).toBe(voters)
})

test('a witness that the listed nodes omit is named, and cut off by rules on the partitioned node', () => {
  const target = read('patroni', { ...pair, dcs }, 'nodes: [{ service: db1 }, { service: db2 }]')
  expect(untestedLines(untestedIn(target))).toEqual([expect.stringMatching(/service\/dcs .*`role: witness`/)])
  const faults = partitionFromPeers('db1', ['db2'], target)
  expect(faults.map(({ node, title }) => `${node}: ${title}`)).toEqual([
    'db1: drop packets from db2, service/dcs, TCP 2181/2379/8500 to db1',
    'db2: drop packets from db1 to db2',
  ])
  expect(String(isolateKind.plan(faults[0]?.parameters as never, 'db1', target).do as string[])).toContain('WITNESS }')
})

test("a target's own `isPrimary` replaces the preset's search for the leader", () => {
  const endpointsWith = (keys: string) => Object.keys(read('rabbitmq', { a1: joiner, a2: joiner }, keys).doors)
  expect(['', 'onNodes: { isPrimary: ./leads }'].map(endpointsWith)).toEqual([['amqp', 'leader'], ['amqp']])
})

test('each node is probed at the port in its command', () => {
  const { doors } = read('redis', {
    'redis-1': redis('redis-server --port 6380 --requirepass example'),
    'redis-2': redis('redis-server --port 6381 --requirepass example --replicaof redis-1 6380'),
  })
  expect(doors.redis).toMatchObject({ ports: { 'redis-1': 6380, 'redis-2': 6381 } })
})

const advice = (port: string, more = '') =>
  `not checked: service/haproxy (if clients connect through it, add \`endpoints: { proxy: 'tcp://haproxy:${port}' }\`${more})`
const needing = (...names: string[]) => ({
  haproxy: { ...haproxy(3000).haproxy, depends_on: Object.fromEntries(names.map(name => [name, {}])) },
})
const web = { image: 'web' }
const ofWeb = 'not checked: service/web (neither a node nor an endpoint)'

test.for<[string, object, string[], string?]>([
  ['one port', haproxy('127.0.0.1:5000:5000'), ['tcp://haproxy:5000']],
  ["the nodes' port", { ...haproxy({ target: 5432, published: '15432' }, 5433), web }, ['tcp://haproxy:5432', ofWeb]],
  ['the usual ports', haproxy('5000:5000', '5001:5001', 7000), ['tcp://haproxy:5000']],
  ['two ports', haproxy('6000-6001:6000-6001'), [advice('6000', ', or port 6001')]],
  ['only statistics', haproxy('8404:8404', '53:53/udp'), [advice('PORT')]],
  ['another server', { ...haproxy(3000), web }, [advice('3000'), ofWeb]],
  ['it needs only nodes', { ...needing('db1', 'db2'), web }, ['tcp://haproxy:3000', ofWeb]],
  ['it needs the other server too', { ...needing('db1', 'web'), web }, [advice('3000'), ofWeb]],
  ["the user's endpoint", haproxy(5000), [], "endpoints: { sql: 'tcp://haproxy:5002' }"],
  ['its published port', haproxy('6000:5000'), [], "endpoints: { sql: 'tcp://localhost:6000' }"],
  ['ruled out', haproxy(5000), ['not checked: service/haproxy (unused)'], 'notApplicable: { service/haproxy: unused }'],
])('a proxy: %s', ([, services, expected, keys]) => {
  const target = read('patroni', { ...pair, ...services }, keys)
  const { main = {} } = target.doors
  expect([...('url' in main ? [main.url] : []), ...untestedLines(untestedIn(target))]).toEqual(expected)
})

test('a server of any name that needs the nodes gets the line that makes it an endpoint', () => {
  const front = { image: 'front', ports: ['6446:6446'], depends_on: { db1: {} } }
  expect(
    untestedLines(
      untestedIn(read('patroni', { ...pair, haproxy: front, front }, "endpoints: { a: 'tcp://haproxy:1' }")),
    ),
  ).toEqual([advice('6446').replaceAll('haproxy', 'front')])
})

test('a sharded MongoDB is refused', () => {
  const shard = set => ({ image: 'mongo', command: `mongod --shardsvr --replSet ${set}` })
  expect(() => read('mongodb', { a1: shard('one'), a2: shard('two') })).toThrow(
    'c.yml has the service a1: sharded clusters are not supported',
  )
})

test.for(['', "endpoints: { main: 'tcp://haproxy:3306' }"])("Galera's proxy gets only logins (%j)", keys => {
  const target = read('galera', { db1: { image: 'galera' }, db2: { image: 'galera' }, ...haproxy(3306) }, keys)
  expect(probedEndpointsOf(target)).toEqual([])
  expect(target.doors.main).toMatchObject({
    command: 'set -- $HAYWIRE_ENDPOINTS; eval "$SQL_FUNCTIONS"; at "${1}" begin',
  })
  expect([variablesFor(target).HAYWIRE_ENDPOINTS, untestedIn(target)]).toEqual(['haproxy:3306', []])
})

test("a proxy that no command logs in to is left alone after MySQL's greeting", () => {
  const keys = `endpoints: { proxy: 'tcp://haproxy:3306', query: { command: mysql -h $HAYWIRE_ADDRESS } }`
  const target = read('galera', { db1: { image: 'galera' }, db2: { image: 'galera' }, ...haproxy(3306) }, keys)
  expect(probedEndpointsOf(target).map(({ name, hasLogins }) => [name, hasLogins])).toEqual([['proxy', undefined]])
})

test('an arbitrator votes beside the members', () => {
  const galera = { image: 'galera' }
  const { nodes, voters } = read('galera', { db1: galera, db2: galera, db3: { ...galera, command: 'garbd -g lab' } })
  expect([nodes.map(({ role }) => role), voters]).toEqual([[undefined, undefined, 'witness'], undefined])
})

test('the plan names what is left out', async () => {
  const lines: string[] = []
  await printPlan(read('patroni', { ...pair, web, migrate: web }), [], line => lines.push(line))
  expect(lines.filter(line => line.startsWith('not checked'))).toEqual([
    'not checked: service/migrate (a setup job or an idle tool)',
    ofWeb,
  ])
})

test('a witness needs no volume for the nodes to get data disks', () => {
  const stored = { ...member, volumes: ['/home/postgres/data'] }
  expect(read('patroni', { db1: stored, db2: stored, dcs }).dataDirectories).toEqual(['/home/postgres/data'])
})
