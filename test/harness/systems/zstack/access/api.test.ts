// The API client, tested against the twin's platform, which follows zstackio/zstack 3.0.0 (RestServer.java,
// AccountManagerImpl.java).
import { once } from 'node:events'
import { createServer } from 'node:http'
import { expect, onTestFinished, test } from 'vitest'
import { longTimeouts } from '../../../../../harness/access/http/exchange.ts'
import { ApiError, ZstackApi } from '../../../../../harness/systems/zstack/access/api.ts'
import { platformOf } from '../../../../../harness/systems/zstack/access/platform.ts'
import { ZstackZones } from '../../../../../harness/systems/zstack/workload/zones.ts'
import { maintenance, maintenanceKind } from '../../../../../harness/systems/zstack/faults/maintenance.ts'
import { Leases } from '../../../../../harness/leases/lease.ts'
import { MemoryCluster, memoryTarget } from '../../../../memory-cluster.ts'
import { runFiles } from '../../../../run-files.ts'
import { startPlatform } from '../../../../containers/zstack/twin-platform.ts'
import { readLists } from '../../../../../harness/systems/zstack/readings/api.ts'

const managementVm = await startPlatform()
const { signal } = new AbortController()

test('deleting zones accepts an empty response, and keeps zones with a similar name', async () => {
  const zones = new ZstackZones({ managementVm } as never)
  const names = ['hw_1-a', 'hw_1-b', 'hwx1-c', 'HW_1-d']
  for (const name of names) expect(await zones.create(name)).toEqual({ phase: 'ok' })
  expect(await zones.remove('hw_1-', signal)).toEqual({ removed: 2, left: 0 })
  const [reader] = zones.readers()
  expect(await reader?.read('', signal)).toEqual(['hwx1-c', 'HW_1-d'])
  await zones.close()
})

test('sessions are released, and maintenance mode does not open one for each poll', async () => {
  const api = new ZstackApi({ managementVm } as never)
  const allow = (value: number) =>
    api.change(
      'PUT',
      '/global-configurations/identity/session.maxConcurrent/actions',
      { updateGlobalConfig: { value: String(value) } },
      longTimeouts,
    )
  await allow(2)
  const access = new MemoryCluster({ target: { ...memoryTarget, managementVm } as never })
  const leases = new Leases({ access, ...runFiles(), kinds: { [maintenanceKind.name]: maintenanceKind } })
  const lease = await leases.inject(maintenance('primary-node'))
  await lease.heal()

  await allow(1)
  const other = new ZstackApi({ managementVm } as never)
  await expect(other.logIn(longTimeouts)).rejects.toThrow('max allowed concurrent login sessions')
  await api.close()
  await other.logIn(longTimeouts)
  await other.close()
})

/** A platform with scripted responses, and the requests that it received. */
async function answering(answer: (asked: string) => [status: number, body?: unknown]) {
  const asked: string[] = []
  const server = createServer((request, response) => {
    const what = `${request.method} ${request.url?.replace('/zstack/v1', '')}`
    asked.push(what)
    const [status, body] = answer(what)
    response.writeHead(status).end(body === undefined ? '' : typeof body === 'string' ? body : JSON.stringify(body))
  }).listen(0, '127.0.0.1')
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as { port: number }
  return { asked, vm: { ...managementVm, api: `http://127.0.0.1:${port}` } }
}
const logIn = 'PUT /accounts/login'
const ended = { error: { code: 'ID.1001', description: 'session is invalid', details: 'invalid session' } }

test('a request is retried with a new session if the old one has expired', async () => {
  let sessions = 0
  const { asked, vm } = await answering(what => {
    if (what === logIn) return [200, { inventory: { uuid: String((sessions += 1)) } }]
    if (what === 'POST /zones') return [202, { location: `http://10.0.0.1:8080/zstack/v1/api-jobs/${sessions}` }]
    return what.endsWith('/1') ? [503, ended] : [200, { inventory: {} }]
  })
  const api = new ZstackApi({ managementVm: vm } as never)
  expect(await api.change('POST', '/zones', { params: { name: 'a' } }, longTimeouts)).toMatchObject({ state: 'done' })
  expect(asked).toEqual([logIn, 'POST /zones', 'GET /api-jobs/1', logIn, 'POST /zones', 'GET /api-jobs/2'])
})

test('a wrong password is tried only once in the whole process', async () => {
  const { asked, vm } = await answering(() => [
    503,
    { error: { code: 'ID.1000', details: 'wrong account name or password' } },
  ])
  for (const api of [new ZstackApi({ managementVm: vm } as never), new ZstackApi({ managementVm: vm } as never)])
    await expect(api.logIn(longTimeouts)).rejects.toThrow('wrong account name or password')
  expect(asked).toEqual([logIn])
})

test('a list that is longer than one page is read completely', async () => {
  const hosts = Array.from({ length: 450 }, (_, index) => ({ uuid: String(index) }))
  const { vm } = await answering(what => {
    if (what === logIn) return [200, { inventory: { uuid: 's' } }]
    const asked = new URL(what.split(' ')[1] ?? '', 'http://a').searchParams
    const start = Number(asked.get('start'))
    return [200, { inventories: hosts.slice(start, start + Number(asked.get('limit'))), schema: {} }]
  })
  const api = new ZstackApi({ managementVm: vm } as never)
  expect(await api.readAll('/hosts', { patience: longTimeouts })).toEqual(hosts)
})

test('a virtual router is not a business VM, and an ambiguous name selects no VM', async () => {
  const all = [
    { uuid: 'a'.repeat(32), name: 'web', type: 'UserVm', state: 'Running' },
    { uuid: 'b'.repeat(32), name: 'web', type: 'UserVm', state: 'Stopped' },
    { uuid: 'c'.repeat(32), name: 'db', type: 'UserVm', state: 'Running' },
    { uuid: 'd'.repeat(32), name: 'vrouter.l3', type: 'ApplianceVm', state: 'Running' },
  ]
  const { vm } = await answering(what => {
    if (what === logIn) return [200, { inventory: { uuid: 's' } }]
    const { pathname, searchParams } = new URL(what.split(' ')[1] ?? '', 'http://a')
    const wanted = searchParams.getAll('q').find(each => each.startsWith('type='))
    if (pathname === '/vm-instances')
      return [200, { inventories: all.filter(({ type }) => !wanted || wanted === `type=${type}`) }]
    if (pathname.endsWith('/ha-levels')) return [200, { level: 'NeverStop' }]
    return [200, { inventories: pathname === '/hosts' ? [] : [{ name: 'enable', value: 'true' }] }]
  })
  const called = async (businessVms: 'all' | string[]) => {
    const api = new ZstackApi({ managementVm: vm } as never)
    return (await platformOf({ nodes: [], businessVms }, api)(signal)).vms.map(({ name }) => name)
  }
  expect(await called('all')).toEqual(['web (aaaaaaaa)', 'web (bbbbbbbb)', 'db'])
  expect(await called(['web', 'db', 'vrouter.l3'])).toEqual(['db'])
  expect(await called(['a'.repeat(32)])).toEqual(['web (aaaaaaaa)'])
})

test('healing maintenance mode restarts the VMs that it stopped', async () => {
  const vms = new Map([
    ['router', 'Running'],
    ['other', 'Stopped'],
  ])
  let host = 'Enabled'
  const { asked, vm } = await answering(what => {
    if (what === logIn) return [200, { inventory: { uuid: 's' } }]
    if (what.startsWith('GET /api-jobs')) return [200]
    if (what.startsWith('GET /hosts'))
      return [200, { inventories: [{ uuid: 'h', managementIp: '10.10.10.5', state: host, status: 'Connected' }] }]
    if (what.startsWith('GET /vm-instances'))
      return [
        200,
        {
          inventories: [...vms].map(([uuid, state]) => ({
            uuid,
            state,
            ...(state === 'Running' && { hostUuid: 'h' }),
          })),
        },
      ]
    if (what === 'PUT /hosts/h/actions') {
      host = host === 'Enabled' ? 'Maintenance' : 'Enabled'
      if (host === 'Maintenance') vms.set('router', 'Stopped')
    }
    if (what.startsWith('PUT /vm-instances/')) vms.set(what.split('/')[2] ?? '', 'Running')
    return [202, { location: 'http://10.0.0.1:8080/zstack/v1/api-jobs/1' }]
  })
  const access = new MemoryCluster({ target: { ...memoryTarget, managementVm: vm } as never })
  const leases = new Leases({ access, ...runFiles(), kinds: { [maintenanceKind.name]: maintenanceKind } })
  const lease = await leases.inject(maintenance('primary-node'))
  expect(vms.get('router')).toBe('Stopped')
  await lease.heal()
  expect(Object.fromEntries(vms)).toEqual({ router: 'Running', other: 'Stopped' })
  expect(asked.filter(what => what === logIn).length).toBe(
    asked.filter(what => what.startsWith('DELETE /accounts/sessions/')).length,
  )
})

test.for([
  [200, ''],
  [200, '{}'],
  [200, '<html>Log in</html>'],
  [200, '{"error":{"code":"SYS.1000"}}'],
  [503, 'System is busy'],
] as const)('http %s with %j is a response, but no empty or missing list', async ([status, body]) => {
  const { vm } = await answering(asked =>
    asked.includes('/zones') ? [status, body] : [200, { inventory: { uuid: 'session' }, inventories: [] }],
  )
  await using api = new ZstackApi({ managementVm: vm } as never)
  await expect(readLists(api, { target: memoryTarget, signal } as never)).rejects.toThrow(ApiError)
})
