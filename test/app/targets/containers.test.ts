// What Haywire decides about a user's containers before it touches one.
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { release, tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test, vi } from 'vitest'
import { listenersIn, portsIn } from '../../../app/cli/target/what-runs.ts'
import { attach } from '../../../app/targets/containers/attach.ts'
import { withProvenDisks } from '../../../app/targets/data-disks.ts'
import { requireNoVolumeInside } from '../../../harness/engine/attached/disks.ts'
import { isMadeFrom, removeProject } from '../../../harness/engine/attached/compose.ts'
import { addressesOf, whyNoNode } from '../../../harness/engine/attached/inspect-container.ts'
import { readTargetText } from '../../../app/targets/target-file.ts'
import { freeUpTo } from '../../../harness/engine/attached/addresses.ts'
import { numberOf } from '../../../harness/engine/subnets.ts'
import { withOutput } from '../../../harness/probes/container-output.ts'
import { untilEnd } from '../../until-end.ts'

const folder = mkdtempSync(join(tmpdir(), 'haywire-test-'))
afterAll(() => rmSync(folder, { recursive: true }))
const compose = join(folder, 'compose.yml')
writeFileSync(compose, '')

function read(keys: string): ReturnType<typeof readTargetText> {
  const text = `name: lab\nsystem: described\nendpoints: { web: 'tcp://NODE:80' }\n${keys}`
  return readTargetText(Buffer.from(text), join(folder, 'target.yaml'))
}

test('a node needs only its service, and the compose file is found beside the target file', () => {
  expect(read('compose: compose.yml\nnodes: [{ service: db }, { name: two, service: db-2 }]')).toMatchObject({
    compose,
    nodes: [
      { name: 'db', container: { service: 'db' } },
      { name: 'two', container: { service: 'db-2' } },
    ],
    capabilities: { nft: true, recorder: true },
    power: { driver: 'engine' },
  })
})

test.each([
  ['nodes: [{ service: db }]', 'names a `service`, so the file needs `compose`'],
  ['compose: compose.yml\nnodes: [{ container: db }]', 'needs a `service`, because the file has `compose`'],
  ['nodes: [{ container: db }, { name: other }]', 'needs either a `service` or a `container`'],
  ['nodes: [{ container: db, replica: 1 }]', '`replica` needs a `service`'],
  ['compose: other.yml', 'other.yml, which is not a file'],
  ['nodes: [{ container: my db }]', 'must be a name'],
  ['nodes: [{ container: db }, { container: db }]', 'two nodes have the same name'],
  ['nodes: [{ container: db, addresses: { public: 192.0.2.1 } }]', 'must be left out'],
  ['nodes: [{ container: db }]\npower: { driver: engine }', 'must be left out'],
  ['compose: other.yml\nnodes: [{ service: db }]', 'other.yml, which is not a file'],
  ['nodes: [{ container: db }]\ndataDirectories: [/]', 'must be a directory below /'],
  ['nodes: [{ container: db }]\ndataDirectories: [/data/..]', 'must be a directory below /'],
  ['nodes: [{ container: db }]\ndataDirectories: ["/a; reboot"]', 'must be an absolute path'],
  ['nodes: [{ container: db }]\ndataDirectories: [/data, /data/log]', 'one directory is inside another'],
])('%j is refused', (keys, why) => {
  expect(() => read(keys)).toThrow(why)
})

test('a project that Haywire has not started runs without its disks, and the console says why', async () => {
  const said: string[] = []
  const target = read('compose: compose.yml\nnodes: [{ service: db }]\ndataDirectories: [/data]')
  const container = { socket: '', id: 'db', networks: [], image: '', attachment: '' }
  const attached = { ...target, nodes: target.nodes.map(node => ({ ...node, container })) }
  expect(await withProvenDisks(attached, line => said.push(line))).not.toHaveProperty('dataDirectories')
  expect(said).toEqual([
    '`dataDirectories` cannot be used: ' +
      'Haywire adds disks only to a cluster folder, and to a compose project that it starts itself',
  ])
})

test('a volume inside a data directory is refused, because its writes would never be lost', () => {
  const inspected = { Mounts: [{ Destination: '/var/lib/db/data', RW: true }] } as never
  expect(() => requireNoVolumeInside([{ directory: '/var/lib/db', volume: 'disk' }], inspected)).toThrow(
    '/var/lib/db/data is a volume of its own inside /var/lib/db; name it in `dataDirectories` instead',
  )
})

test.each([
  [{}, undefined],
  [{ NetworkMode: 'host' }, 'shares its network (host), so a partition would hit more than this node'],
  [{ NetworkMode: 'container:1' }, 'shares its network (container:1), so a partition would hit more than this node'],
  [{ PidMode: 'host' }, 'shares its processes (pid: host), so a kill could hit more than this node'],
  [{ AutoRemove: true }, 'was started with --rm, so a fault that stops it would delete it. Start it without --rm'],
])('a container with %j: %s', (HostConfig, why) => {
  expect(whyNoNode(running('db', HostConfig), [])).toBe(why)
})

const withGuest = 'shares its network or processes with exporter, which a restart would leave broken'

test.each([
  [{ NetworkMode: 'container:id-of-db' }, withGuest],
  [{ PidMode: 'container:db' }, withGuest],
  [{ NetworkMode: 'container:id-of-web' }, undefined],
])('a container beside one with %j: %s', (HostConfig, why) => {
  const node = running('db', {})
  expect(whyNoNode(node, [node, running('exporter', HostConfig)])).toBe(why)
})

function running(name: string, HostConfig: object): Parameters<typeof whyNoNode>[0] {
  const State = { Status: 'running', Pid: process.pid }
  const NetworkSettings = { Networks: { default: { IPAddress: '172.18.0.2' } } }
  return { Id: `id-of-${name}`, Name: `/${name}`, State, HostConfig, NetworkSettings } as never
}

test.each([
  ['by its whole path', `/other.yml,${compose}`, '/', true],
  ['as Compose 1 records it', 'sub/compose.yml', folder, true],
  ['not by a file of the same name elsewhere', 'compose.yml', join(folder, 'other'), false],
  ['not by an override of the same name in another folder', 'a.yml,sub/compose.yml', folder, false],
])('a project is recognized %s', (_, files, workingDirectory, isOurs) => {
  const labels = {
    'com.docker.compose.project.config_files': files,
    'com.docker.compose.project.working_dir': workingDirectory,
  }
  expect(isMadeFrom(compose, labels)).toBe(isOurs)
})

test("a user's project is never removed, whatever its name", async () => {
  await expect(removeProject({} as never, 'haywire-demo')).rejects.toThrow('did not start')
})

test('a rootless engine is refused with what it cannot do, before anything is created', async () => {
  const asked: string[] = []
  const socket = join(folder, 'engine.sock')
  await using engine = createServer((request, response) => {
    asked.push(`${request.method} ${request.url}`)
    response.setHeader('connection', 'close')
    response.end(JSON.stringify({ OSType: 'linux', KernelVersion: release(), SecurityOptions: ['name=rootless'] }))
  })
  await once(engine.listen(socket), 'listening')
  vi.stubEnv('DOCKER_HOST', `unix://${socket}`)
  onTestFinished(() => void vi.unstubAllEnvs())
  const attaching = attach(read('nodes: [{ container: db }]'), { say: () => undefined, signal: untilEnd() })
  await expect(attaching).rejects.toThrow('cannot be tested: it is rootless')
  expect(asked).toEqual(['GET /info'])
})

test('networks have their names from the compose file', () => {
  const networks = ['shop_front', 'shop_Back', 'shop_public'].map((name, at) => ({ name, address: `10.0.${at}.2` }))
  expect(addressesOf(networks as never, { 'com.docker.compose.project': 'shop' })).toEqual({
    public: '10.0.0.2',
    back: '10.0.1.2',
    'public-2': '10.0.2.2',
  })
})

test.each([
  [{}, ['10.0.0.2', '10.0.0.3'], '10.0.0.3', 0],
  [{}, ['10.0.0.3', '10.0.0.9'], '10.0.0.4', 2],
  [{}, [], '10.0.0.1', 0],
  [{ IPRange: '10.0.0.128/25' }, ['10.0.0.2'], '10.0.0.129', 2],
])('a pool with %j, of which %j are used, has up to %s %i free addresses', (pool, used, last, free) => {
  const Containers = Object.fromEntries(used.map(address => [address, { IPv4Address: `${address}/24` }]))
  const IPAM = { Config: [{ Subnet: 'fd00::/64' }, { Subnet: '10.0.0.0/24', ...pool }] }
  expect(freeUpTo(numberOf(last), { IPAM, Containers } as never, '10.0.0.1')).toBe(free)
})

test("a proxy's ports are those on which it listens to the network", () => {
  expect(
    portsIn(`  sl  local_address rem_address   st tx_queue
   0: 0B00007F:9C40 00000000:0000 0A 00000000:00000000
   1: 00000000:1B58 00000000:0000 0A 00000000:00000000
   2: 020012AC:D431 030012AC:1538 01 00000000:00000000
   0: 00000000000000000000000001000000:0063 00000000000000000000000000000000:0000 0A 00000000:00000000
   1: 00000000000000000000000000000000:1388 00000000000000000000000000000000:0000 0A 00000000:00000000`),
  ).toEqual([5000, 7000])
})

test('ports on loopback addresses are no endpoints', () => {
  expect(
    listenersIn(`LISTEN 0 4096 127.0.0.11:40000 0.0.0.0:*
LISTEN 0 4096 *:2380 *:* users:(("etcd",pid=1,fd=3))
LISTEN 0 4096 [::1]:99 [::]:* users:(("etcd",pid=1,fd=4))
LISTEN 0 4096 0.0.0.0:2379 0.0.0.0:* users:(("etcd",pid=1,fd=5))`),
  ).toEqual([2379, 2380].map(port => ({ port, program: 'etcd' })))
})

test('output that the engine cannot give is an unreadable log, not an empty one', async () => {
  const container = { output: () => Promise.reject(new Error('the logging driver does not support reading')) }
  expect(JSON.parse(await withOutput('{"logs":[]}\n', container, { wallNs: '1' }))).toEqual({
    logs: [{ log: 'container output', dropped: 0, error: 'the logging driver does not support reading' }],
  })
})

test("the lines around a fault in the middle of a container's flood are kept", async () => {
  const start = Date.now() - 20_000_000
  const lines = Array.from({ length: 20_000 }, (_, index) => ({ wallMs: start + index * 1000, text: `${index}` }))
  const printed = await withOutput('{"logs":[]}\n', { output: async () => lines }, { wallNs: '1' }, [10_000_000])
  const kept = [0, 5000, 9000, 11_000, 15_000, 19_999].filter(index => printed.includes(`"text":"${index}"`))
  expect(kept).toEqual([0, 9000, 11_000, 19_999])
})

test('a log file has the name that it has in the container, and its lines are unchanged', async () => {
  const [container, log] = [{ output: async () => [] }, '"log": "/run/image/root/db.log"']
  const printed = await withOutput(`{"logs": [{${log}}]}\n{${log}, "text": ${JSON.stringify(log)}}`, container, {
    wallNs: '1',
  })
  expect(printed.split('\n').map(line => JSON.parse(line) as unknown)).toMatchObject([
    { logs: [{ log: '/db.log' }, {}] },
    { log: '/db.log', text: log },
  ])
  const mark = await withOutput('{"usualPerSecond": {"/run/image/root/db.log": 3}}', container, undefined)
  expect(JSON.parse(mark)).toMatchObject({ usualPerSecond: { '/db.log': 3 } })
})
