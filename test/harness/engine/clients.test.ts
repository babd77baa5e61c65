// What the clients of a user's containers get: names, variables, and a container that cannot harm a node.
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type Docker from 'dockerode'
import { expect, onTestFinished, test, vi } from 'vitest'
import { clientOptions } from '../../../harness/engine/attached/client-container.ts'
import { namesAround } from '../../../harness/engine/attached/names.ts'
import { knownAddressOf, resolveNames } from '../../../harness/host/host-names.ts'
import { runAsClient } from '../../../harness/systems/generic/client-command.ts'

const project = 'com.docker.compose.project'
const networks = [{ name: 'net', address: '192.0.2.1', gateway: '', fixed: false }]
const node = { socket: '', id: 'db1', image: 'sidecar', attachment: 'a1', networks }

function container(name: string, service: string, IPAddress: string, of = 'lab'): Docker.ContainerInspectInfo {
  return {
    Id: name,
    Name: `/${name}`,
    Image: 'sha256:1',
    Config: { Hostname: 'localhost', Labels: { [project]: of } },
    HostConfig: {},
    NetworkSettings: { Networks: { net: { IPAddress, Aliases: [service] } } },
  } as never
}

test('replicas share the name of their service, which another project does not', () => {
  const running = [
    container('x', 'db', '192.0.2.9', 'other'),
    container('db1', 'db', '192.0.2.1'),
    container('DB2', 'db', '192.0.2.2'),
  ]
  expect(namesAround([node], running)).toEqual({
    db: ['192.0.2.1', '192.0.2.2'],
    'db.net': ['192.0.2.1', '192.0.2.2'],
    db1: ['192.0.2.1'],
    'db1.net': ['192.0.2.1'],
    db2: ['192.0.2.2'],
    'db2.net': ['192.0.2.2'],
  })
})

test('a URL reaches a known name and keeps it as its host', async () => {
  await using server = createServer((request, response) => response.end(request.headers.host)).listen(0, '127.0.0.1')
  await once(server, 'listening')
  const host = `proxy:${(server.address() as AddressInfo).port}`
  resolveNames({ proxy: ['127.0.0.1'] })
  onTestFinished(() => resolveNames({}))
  expect(await (await fetch(`http://${host}`)).text()).toBe(host)
  for (const name of ['Proxy.', 'localhost']) expect(await lookup(name, 4)).toEqual({ address: '127.0.0.1', family: 4 })
  expect(['proxy', 'constructor'].map(knownAddressOf)).toEqual(['127.0.0.1', 'constructor'])
})

test('the client container only idles, belongs to no project, and can write to no mount', () => {
  const Mounts = [
    { Type: 'bind', Source: '/lab/tls', Destination: '/tls' },
    { Type: 'bind', Source: '/run/docker.sock', Destination: '/run/docker.sock' },
    { Type: 'volume', Name: 'settings', Destination: '/settings' },
    { Type: 'volume', Name: 'disk', Destination: '/data' },
    { Type: 'volume', Name: 'a'.repeat(64), Destination: '/anonymous' },
  ] as never
  const disks = [{ directory: '/data', volume: 'disk' }]
  expect(
    clientOptions({ ...node, disks }, { ...container('db1', 'db', ''), Mounts }, { db: ['192.0.2.1'] }),
  ).toMatchObject({
    Image: 'sha256:1',
    Entrypoint: ['/busybox', 'sleep', 'inf'],
    Healthcheck: { Test: ['NONE'] },
    Labels: { [project]: '', 'io.haywire.attachment': 'a1' },
    HostConfig: { Binds: ['/lab/tls:/tls:ro', 'settings:/settings:ro,nocopy'], ExtraHosts: ['db:192.0.2.1'] },
  })
})

test('a client command gets `env` and the addresses of the data nodes and shared endpoints', async () => {
  vi.stubEnv('LAB_LOGIN', "it's $secret")
  onTestFinished(() => void vi.unstubAllEnvs())
  const at = (address: string) => ({ name: address, addresses: { public: address }, console: { prompt: '$' } })
  const { stdout } = await runAsClient(
    {
      nodes: [at('a'), at('b'), { ...at('c'), role: 'witness' }],
      untested: [{ id: 'service/d', why: '', voterAddresses: ['d'] }],
      doors: {
        sql: { url: 'tcp://vip:5000' },
        each: { url: 'tcp://NODE:1', ports: { b: 2 } },
        web: { url: 'http://vip/' },
      } as never,
      onThisHost: { folder: '/', inImage: true, env: { LOGIN: { secret: 'env:LAB_LOGIN' } } },
    },
    'echo "$LOGIN, $HAYWIRE_ADDRESSES, $HAYWIRE_ENDPOINTS, $HAYWIRE_SERVERS, $HAYWIRE_WITNESSES"',
    { limitMs: 60_000 },
  )
  expect(stdout).toBe("it's $secret, a b, vip:5000, a:1 b:2, c d\n")
})
