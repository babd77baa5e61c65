// The exports that exist only for earlier releases keep their signatures and results.
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { scenariosOf } from 'haywire/check'
import { analyzeEndpoints } from 'haywire/checks/analysis/availability'
import { latencyOf } from 'haywire/checks/analysis/latency'
import { checks } from 'haywire/checks/index'
import { oneActiveAtATime } from 'haywire/checks/one-active-at-a-time'
import { activeSpans, flightsOf, vipSpans } from 'haywire/checks/reading/roles'
import { signalEach } from 'haywire/faults/processes'
import { removeAccounts } from 'haywire/heal'
import { inLanes } from 'haywire/lanes'
import { identityOf } from 'haywire/process-identity'
import { readOnThisHost } from 'haywire/systems/described/inspections/read-command'
import { cascades } from 'haywire/systems/described/replication/direction'
import { forAny as ssmForAny } from 'haywire/systems/ssm/for-any'
import { holds, readFlight, surelyHolds } from 'haywire/systems/ssm/checks/readings'
import { telling } from 'haywire/systems/ssm/telling'
import { running } from 'haywire/systems/zstack/checks/readings'
import { expect, test } from 'vitest'

test('a telling has `tell` and `makings`', () => {
  expect(telling.makings).toEqual([
    { make: 'create', read: 'read', thing: 'account' },
    { make: 'register', read: 'read-registrations', thing: 'registration' },
  ])
  const sample = { type: 'sample', t: 0, probe: 'gui', value: { cluster: 'Normal' } }
  expect(telling.tell(sample)).toMatchObject({ about: 'cluster', style: 'good', text: 'Normal' })
})

test("SSM's checks are exported one by one, and by name", () => {
  expect(oneActiveAtATime.name).toBe('one-active-at-a-time')
  expect(checks['one-active-at-a-time']).toBe(oneActiveAtATime)
})

test.each([
  [{ vip: true, writable: false, role: 'down' }, true, true],
  [{ vip: false, writable: true, role: 'primary' }, true, true],
  [{ vip: false, writable: true, role: 'primary', databaseAgeMs: 201 }, true, false],
  [{ vip: false, writable: false, role: 'standby' }, false, false],
])('an SSM flight record %j: active %s, for certain %s', (record, active, certain) => {
  const flight = readFlight(record)
  expect([holds(flight), surelyHolds(flight)]).toEqual([active, certain])
})

test('the flight records of a history give the spans in which a server was active, and had the VIP', () => {
  const samples = [false, true, true].map((vip, index) => ({
    type: 'sample',
    t: index * 100,
    probe: 'flight',
    node: 'a',
    value: { vip, writable: true, role: 'primary' },
  }))
  const { flights } = flightsOf(scenariosOf(samples)[0])
  const spans = [...activeSpans(flights), ...vipSpans(flights)]
  expect(spans.map(({ node, first, last }) => [node, first.t, last.t])).toEqual([
    ['a', 0, 200],
    ['a', 100, 200],
  ])
})

test('a copy of the management VM runs only once it has done some work', () => {
  const samples = [0, 1, 1].map((worked, t) => ({ t, end: t, value: { copies: 1, worked } }))
  expect(running(samples).map(({ value }) => value.copies)).toEqual([0, 1, 1])
})

test('signalEach signals a process only if it is still the same one', async () => {
  const child = spawn('sleep', ['60'])
  const ended = once(child, 'exit')
  const identity = identityOf(child.pid)
  expect(spawnSync('sh', ['-c', signalEach('KILL', [{ ...identity, startTime: '1' }])]).status).toBe(0)
  expect(identityOf(child.pid)).toEqual(identity)
  expect(spawnSync('sh', ['-c', signalEach('KILL', [identity])]).status).toBe(0)
  expect(await ended).toEqual([null, 'SIGKILL'])
})

test('removeAccounts takes `accounts`, and needs no access to the cluster', async () => {
  const removed = []
  const remove = async prefix => ({ removed: removed.push(prefix), left: 0 })
  const journal = { read: () => ({ made: ['haywire-1-'] }), append: () => undefined }
  const { left } = await removeAccounts({ journal, by: 'heal', accounts: async () => ({ remove }) })
  expect({ removed, left }).toEqual({ removed: ['haywire-1-'], left: [] })
})

test('inLanes takes `lanes`', async () => {
  const used = []
  const job = async lane => void used.push(await Promise.resolve(lane))
  await inLanes([job, job], { lanes: 1, others: Promise.resolve(), signal: new AbortController().signal })
  expect(used).toEqual([0, 0])
})

test("a system's `forAny` takes a scenario with `befalls`, and refuses one that the system cannot judge", () => {
  const old = { id: 'any/old', title: 'old', needs: ['power'], body: async () => undefined }
  expect(ssmForAny({ ...old, befalls: 'the holder is lost' })).toMatchObject({
    id: 'any/old',
    system: 'ssm',
    promises: expect.arrayContaining(['vip-announced-after-takeover']),
  })
  expect(ssmForAny({ ...old, befalls: "the holder's services hang" })).toBeUndefined()
})

test('latencyOf takes the analysis of the endpoints, and returns all three lists', () => {
  const [view] = scenariosOf([{ type: 'sample', t: 0, probe: 'gui', value: {} }])
  const endpoints = analyzeEndpoints(() => [])
  expect(latencyOf(view, endpoints)).toEqual({ broken: [], missing: [], tolerated: [] })
})

test('readOnThisHost takes a signal', async () => {
  const target = { onThisHost: { folder: import.meta.dirname } }
  const { text, failure } = await readOnThisHost({ clientCommand: 'echo up' }, {}, target, new AbortController().signal)
  expect([text.trim(), failure]).toEqual(['up', undefined])
})

test('replication cascades if a standby follows another standby', () => {
  const following = name => cascades({ primary: 'a', upstreams: new Map([['c', { kind: 'node', name }]]) })
  expect(['a', 'b'].map(following)).toEqual([false, true])
})
