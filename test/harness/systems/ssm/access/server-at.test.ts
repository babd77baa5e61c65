// Detects whether the VIP is served and by which server, with any API prefix and with or without MAC addresses.
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { endpointsOf } from '../../../../../harness/systems/ssm/endpoints.ts'
import { http } from '../../../../../harness/probes/http.ts'
import type { Sample } from '../../../../../harness/probes/samples.ts'
import { SsmCluster } from '../../../../../harness/systems/ssm/cluster.ts'
import type { SsmTarget } from '../../../../../harness/systems/ssm/target.ts'
import { whoServes } from '../../../../../harness/systems/ssm/access/who-serves.ts'
import { serverAt } from '../../../../../harness/systems/ssm/access/server-at.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { memoryTarget } from '../../../../memory-cluster.ts'
import { python } from '../../../../python.ts'
import { certificate, nobody, serve, servePlain, type Behaviour } from '../../../probes/misbehaving-server.ts'
import { untilEnd } from '../../../../until-end.ts'

process.env.HAYWIRE_TEST_CA = certificate

const targetAt = (port: number): SsmTarget => ({
  ...(memoryTarget as SsmTarget),
  vip: '127.0.0.1',
  gui: { url: `https://127.0.0.1:${port}`, username: 'admin', password: 'env:PASSWORD', ca: 'env:HAYWIRE_TEST_CA' },
})

/** A release that answers this way under its prefix, and with its application page elsewhere, as nginx does. */
const release =
  (prefix: string, status: number): Behaviour =>
  ({ url = '' }, response) =>
    void (url.startsWith(prefix)
      ? response.writeHead(status).end()
      : response.writeHead(200, { 'content-type': 'text/html' }).end('<!doctype html>'))

const releases: [string, number, boolean][] = [
  ['/api/v1/', 403, true],
  ['/api/v1/', 401, true],
  ['/api/v1/', 502, false],
  ['/backend/api/v1/', 403, true],
  ['/backend/api/v1/', 502, false],
]

describe.each(releases)('%s answers %i', (prefix, status, serves) => {
  const masterAt = (name: string, role = 'master') => ({
    haStatus: async (node: unknown) =>
      ({ status: { replication: { role: String(node) === name ? role : 'slave' } } }) as never,
  })

  test(`a scenario ${serves ? 'identifies the server from the consoles' : 'sees no server'}`, async () => {
    await using server = await serve(release(prefix, status))
    const cluster = new SsmCluster(targetAt(server.port), undefined as never, undefined as never)
    const gui = { haPage: () => Promise.reject(new Error('no page')) }
    const seen = await whoServes({ cluster, console: masterAt('secondary-node'), gui }, untilEnd())
    expect([seen.serves, seen.server]).toEqual([serves, serves ? 'secondary-node' : null])
  })

  test('the endpoint probe agrees from its first or second sample on', async () => {
    await using server = await serve(release(prefix, status))
    const [endpoint] = endpointsOf(targetAt(server.port))
    if (!endpoint?.http) throw new Error('no door')
    const samples: Sample[] = []
    const sampler = http(endpoint, endpoint.http, { clock: startClock(), emit: sample => samples.push(sample) })
    for (let t = 0; t < 3; t += 1) await new Promise<void>(settled => sampler({ t, slipMs: 0 }, settled))
    expect(samples.length).toBe(prefix.startsWith('/backend') ? 2 : 3)
    expect(samples.map(({ value }) => value)).toEqual(
      samples.map(() => ({ status, server: null, ...(serves ? { serves: true } : {}) })),
    )
  })
})

test('an address that accepts but never answers times out', async () => {
  await using silent = await servePlain(() => undefined)
  const seen = await serverAt('127.0.0.1', targetAt(silent.port), untilEnd())
  expect(seen).toMatchObject({ serves: false, silent: false, observed: expect.stringContaining('no answer within') })
})

test('the page identifies the server; with no page and disagreeing consoles it is unknown', async () => {
  await using server = await serve(release('/api/v1/', 403))
  const cluster = new SsmCluster(targetAt(server.port), undefined as never, undefined as never)
  const console = { haStatus: async () => ({ status: { replication: { role: 'master' } } }) as never }
  const page = { haPage: async () => ({ active: { node: 'primary-node' } }) as never }
  const none = { haPage: () => Promise.reject(new Error('no page')) }
  expect((await whoServes({ cluster, console, gui: page }, untilEnd())).server).toBe('primary-node')
  expect((await whoServes({ cluster, console, gui: none }, untilEnd())).server).toBeNull()
})

test('the client machine finds the other path as this host does', async () => {
  const [endpoint] = endpointsOf(targetAt(8443))
  const program = `
import importlib.util, json, sys
spec = importlib.util.spec_from_file_location('watch', sys.argv[1])
watch = importlib.util.module_from_spec(spec)
spec.loader.exec_module(watch)
door = json.load(sys.stdin)
door['http']['secure'] = False
look = watch.Look(door, door['http'])
first, other = look.paths
there = watch.Look(door, door['http'])
print(json.dumps([look.elsewhere(status, first) for status in (502, 200, 404)] + [look.paths == [other], look.elsewhere(404, other)]
                 + [there.elsewhere(status, first) for status in (403, 404)]))`
  const script = join(import.meta.dirname, '../../../../../harness/probes/on-node/door-watch.py')
  expect(await python(program, [script], endpoint)).toEqual([false, true, false, true, false, false, false])
})

test('a closed port is silent, but one that breaks off the handshake is not', async () => {
  await using breaking = await servePlain(socket => socket.once('data', () => socket.destroy()))
  const at = (port: number) => serverAt('127.0.0.1', targetAt(port), untilEnd())
  expect(await at(await nobody())).toMatchObject({ silent: true, observed: 'https://127.0.0.1: ECONNREFUSED' })
  expect(await at(breaking.port)).toMatchObject({ silent: false, observed: 'https://127.0.0.1: ECONNRESET' })
})
