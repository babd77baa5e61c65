// A node that the cluster fences is noticed, its fault heals cleanly, and only a node that is owed power gets it.
import { expect, test } from 'vitest'
import type { FaultKind } from '../../../harness/fault.ts'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { awaitBoot } from '../../../harness/leases/fenced-nodes.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { leftOpen } from '../../../harness/leases/journal.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import type { Ownership } from '../../../harness/leases/ownership.ts'
import { PowerWatch } from '../../../harness/leases/power-watch.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { until } from '../../until-end.ts'
import { cut, Machines, watched } from './watched-machines.ts'

const [a, b] = ['primary-node', 'secondary-node']

test('every node that was powered off during a fault is powered on at its heal, and the fault has not lapsed', async () => {
  const { access, leases, power, told, journal } = await watched()
  const lease = await leases.inject(cut(a))
  await access.lookedAt()
  Object.assign(access.power_, { [a]: 'off', [b]: 'off' })
  await lease.heal()
  await power.stop()
  expect(access.done).toEqual([`${a}: power on`, `${b}: power on`])
  expect(told().filter(text => text.includes(a))).toEqual([
    `the container of ${a} exited`,
    `Haywire powered ${a} on again`,
    `${a} has booted`,
  ])
  expect(leftOpen(journal.read())).toEqual([])
})

test('a reboot is noticed without a power driver, and ends the fault on that node', async () => {
  const { access, leases, told } = await watched({ ...memoryTarget, power: undefined })
  await leases.inject(cut(a))
  access.boot(a)
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  expect(told()).toEqual([`${a} rebooted, not by Haywire`, `${a} has booted, which has ended the fault on it`])
})

test('a fault that ends without a reboot has still lapsed', async () => {
  const { access, leases } = await watched()
  await leases.inject(cut(a))
  access.rules.clear()
  access.boot(b)
  expect((await leases.healAll()).lapsed).toHaveLength(1)
})

test('Haywire’s own power-off is no fencing, but a node that is powered on before the heal is recorded', async () => {
  const { access, leases, power, told } = await watched()
  await (await leases.inject(powerOff(a))).heal()
  await leases.inject(powerOff(b))
  access.boot(b)
  await until(() => power.returnedEarly.includes(b))
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  expect(power.returnedEarly).toEqual([])
  await power.stop()
  expect(told()).toEqual([`${b} was powered on, not by Haywire, which has ended the fault`, `${b} has booted`])
})

test('a node that went off outside a fault stays off, whoever heals', async () => {
  const { access, leases, told, parts } = await watched()
  access.power_[b] = 'off'
  await until(() => told().length > 0)
  await leases.inject(cut(a))
  await healRun({ ...parts, by: 'guardian' })
  await leases.healAll()
  expect(told()).toEqual([`the container of ${b} exited outside a fault, so Haywire does not start it`])
  expect(access.done).toEqual([])
})

test.each([
  [a, 25, [`${a}: power on`]],
  [a, 35, []],
  [b, 25, []],
])('%s is switched off %i s after the heal of a fault on the primary', async (node, seconds, done) => {
  const { access, leases, told, history } = await watched()
  await (await leases.inject(cut(a))).heal()
  history.clock.startNs -= BigInt(seconds * 1e9)
  await access.lookedAt()
  await access.lookedAt()
  access.power_[node] = 'off'
  await until(() => told().length > done.length)
  await leases.healAll()
  expect(access.done).toEqual(done)
})

test.each([
  ['guardian', true, 'on'],
  ['heal', true, 'on'],
  ['guardian', false, 'on'],
  ['heal', false, 'off'],
] as const)('after the run has died, by %s, if the run saw the fencing: %s', async (by, wasSeen, expected) => {
  const { access, leases, power, told, parts } = await watched()
  await leases.inject(cut(a))
  if (wasSeen) await access.lookedAt()
  else power[Symbol.dispose]()
  access.power_[b] = 'off'
  if (wasSeen) await until(() => told().length > 0)
  power[Symbol.dispose]()
  expect((await healRun({ ...parts, by })).left).toEqual([])
  expect(access.power_[b]).toBe(expected)
})

test('the power driver is not asked about a node that answers', async () => {
  const { parts, access } = await watched({ ...memoryTarget, power: undefined })
  const machines = new Machines()
  using power = new PowerWatch({ ...parts, access: machines })
  await power.start()
  await power.stop()
  expect(machines.statusCalls + access.statusCalls).toBe(0)
})

test('a fenced peer is powered on before a heal that must reach it', async () => {
  const { access, parts, power, kinds } = await watched()
  const rule: FaultKind = { ...kinds.rule, alsoHealsOn: () => [b], heal: async () => access.rules.clear() }
  rule.proveHealed = (parameters, _node, context) => kinds.rule.proveHealed(parameters, b, context)
  const lease = await new Leases({ ...parts, kinds: { rule }, power }).inject(cut(a))
  await access.lookedAt()
  access.power_[b] = 'off'
  await lease.heal()
  expect(access.done).toEqual([`${b}: power on`])
})

test('a node that is switched off again and again is left off, at once after a takeover', async () => {
  const { access, parts, power } = await watched()
  power[Symbol.dispose]()
  access.power_[b] = 'off'
  access.boot = node => void (access.power_[node] = 'off')
  const ownership = { successor: async () => 'another host' } as Ownership
  expect(await awaitBoot(b, { ...parts, by: 'heal', ownership })).toBe(false)
  expect(access.done).toEqual([])
  await expect(awaitBoot(b, { ...parts, by: 'heal' })).rejects.toThrow('keeps switching it off')
  expect(access.done).toEqual([`${b}: power on`, `${b}: power on`])
})

test('a requested reboot that is over before its proof ends the fault, and is no fencing', async () => {
  const { access, parts, power, told } = await watched()
  const reboot: FaultKind = {
    ...parts.kinds.rule,
    effect: () => 'off',
    keepsPower: true,
    inject: async (_, node) => access.boot(node),
    async prove() {
      await power.explainsEndOf({ id: '', node: a, effect: 'off', requestedAt: 0 })
      return { proven: true, evidence: 'its peer lists it as offline' }
    },
  }
  const leases = new Leases({ ...parts, power, kinds: { rule: reboot } })
  await leases.inject({ ...cut(a), custom: { name: 'fence', description: '' } })
  expect(await leases.healAll()).toEqual({ left: [], lapsed: [] })
  await power.stop()
  expect(told()).toEqual([`${a} was powered on, not by Haywire, which has ended the fault`, `${a} has booted`])
})
