// The simulation itself: it repeats exactly, keeps to the process, and notices what a run leaves behind.
import { execFile, spawn, spawnSync } from 'node:child_process'
import { createServer, Socket } from 'node:net'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { Leases } from '../../harness/leases/lease.ts'
import { plainCase } from './case.ts'
import { ModelCluster } from './cluster/cluster.ts'
import { replace } from './rig/replace.ts'
import { VirtualClock } from './rig/virtual-clock.ts'
import { simulate } from './simulate.ts'

test('the same case gives the same history', async () => {
  const given = plainCase('plans/partition')
  Object.assign(given.noise, { jitterMs: 50, reconnects: true })
  const [first, second] = [await simulate(given), await simulate(given)]
  expect(first).toMatchObject({ verdict: 'pass', exitCode: 0 })
  expect(second.events).toEqual(first.events)
})

test('a run that leaves nothing out passes with --strict', async () => {
  expect((await simulate(plainCase('any/primary-power-loss', { strict: true }))).exitCode).toBe(0)
})

test.for([
  ['this script:\ntrue', () => spawn('true')],
  ['spawn()', () => execFile('true')],
  ['spawnSync()', () => spawnSync('true')],
  ['connect()', () => new Socket().connect(`${import.meta.dirname}/no-such-socket`)],
  ['listen()', () => createServer().listen(0, '127.0.0.1')],
])('a run rejects at %j, even if the error is caught', async ([what, attempt]) => {
  const { setTimeout } = globalThis
  using _ = replace(ModelCluster.prototype, { beginScenario: () => expect(attempt).toThrow() })
  await expect(simulate(plainCase('any/switchover'))).rejects.toThrow(`the model does not know ${what}`)
  expect(globalThis.setTimeout).toBe(setTimeout)
})

test('faults that an interrupted runner leaves are listed, and then healed by the guardian', async () => {
  const given = plainCase('any/cluster-power-loss', { interruptAtMs: 15_000 })
  expect(await simulate(given)).toMatchObject({ exitCode: 130, leftByRunner: [] })
  using _ = replace(Leases.prototype, { healAll: async () => ({ left: [], lapsed: [] }) })
  const { leftByRunner, cluster } = await simulate(given)
  expect(leftByRunner).toEqual(expect.arrayContaining(['power off n1', 'n1 off']))
  expect(cluster.harms()).toEqual([])
})

test('timers fire in order, each after the promises of the one before, up to a limit', async () => {
  const clock = new VirtualClock()
  using _ = clock.install()
  const fired = []
  const wait = (name, ms) => pause(ms).then(() => fired.push(`${name} ${Math.floor(clock.now())}`))
  const waits = Promise.all([wait('a', 30), wait('b', 10).then(() => wait('c', 10)), wait('d', 10), wait('e', 200)])
  await expect(clock.run(waits, 100)).rejects.toThrow('the run does not end within 100 virtual ms')
  expect(fired).toEqual(['b 10', 'd 10', 'c 20', 'a 30'])
})
