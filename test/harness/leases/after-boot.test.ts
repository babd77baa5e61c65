// `afterBoot` runs once in each boot, whatever caused it and whoever heals. A node on which it fails is not healed.
import { expect, onTestFinished, test, vi } from 'vitest'
import { powerOff } from '../../../harness/faults/node/power-off.ts'
import { afterBootOf } from '../../../harness/leases/after-boot.ts'
import { healRun } from '../../../harness/leases/heal.ts'
import { leftOpen } from '../../../harness/leases/journal.ts'
import type { Ownership } from '../../../harness/leases/ownership.ts'
import { memoryTarget } from '../../memory-cluster.ts'
import { until } from '../../until-end.ts'
import { cut, watched } from './watched-machines.ts'

const [a, b] = ['primary-node', 'secondary-node']
const target = { ...memoryTarget, power: { driver: 'engine' }, onNodes: { afterBoot: 'start-cluster' } }

test('it runs once after each power-off, and only on that node', async () => {
  const { access, leases, power, journal, told } = await watched(target)
  for (const fault of [powerOff(a), cut(b), powerOff(a)]) await (await leases.inject(fault)).heal()
  await power.stop()
  expect(access.started).toEqual([a, a])
  expect(told()).toEqual(Array(2).fill(`Haywire ran \`afterBoot\` on ${a}`))
  expect(leftOpen(journal.read())).toEqual([])
})

test('it runs on a fenced node before the heal returns', async () => {
  const { access, leases } = await watched(target)
  const lease = await leases.inject(cut(a))
  access.power_[a] = 'off'
  await lease.heal()
  expect(access.started).toEqual([a])
})

test('it runs during the fault on a peer that reboots by itself', async () => {
  const { access, leases } = await watched(target)
  const lease = await leases.inject(cut(a))
  access.boot(b)
  await until(() => access.started.length > 0)
  await lease.heal()
  expect(access.started).toEqual([b])
})

test('if it fails, the power-off stays open until a later heal succeeds', async () => {
  const { access, leases, power, journal, parts } = await watched(target)
  await leases.inject(powerOff(a))
  access.startCode = 1
  expect((await leases.healAll()).left).toEqual([
    `power off ${a} is not healed: \`afterBoot\` on ${a} exited with 1: its output\n` +
      `  by hand: switch ${a} on; once ${a} has booted, run the \`afterBoot\` of the target file on it`,
  ])
  await power.stop()
  expect(access.started).toEqual([a])
  expect(leftOpen(journal.read())).toEqual([`power off ${a}`, `${a} needs \`afterBoot\``])
  access.startCode = 0
  expect((await healRun({ ...parts, by: 'heal' })).left).toEqual([])
  expect(leftOpen(journal.read())).toEqual([])
})

test('if it fails on a rebooted node, that node is left open', async () => {
  const { access, leases, journal } = await watched(target)
  const lease = await leases.inject(cut(a))
  access.startCode = 1
  access.boot(b)
  await expect(lease.heal()).rejects.toThrow(`${b} is not back: \`afterBoot\` on ${b} exited with 1`)
  expect(leftOpen(journal.read())).toEqual([`${b} needs \`afterBoot\``])
})

/** A run that has died with one node off. The other has rebooted since. */
async function died(): ReturnType<typeof watched> {
  const run = await watched(target)
  await run.leases.inject(powerOff(a))
  run.power[Symbol.dispose]()
  run.access.boot(b)
  return run
}

test.each(['guardian', 'heal'] as const)('%s runs it, also for a reboot that the run never saw', async by => {
  const { access, parts } = await died()
  expect(await healRun({ ...parts, by })).toEqual({
    healed: [
      `power off ${a}: power is on, the SSH port accepts connections; \`afterBoot\` exited 0`,
      `${b} has booted: \`afterBoot\` exited 0`,
    ],
    left: [],
  })
  expect(await healRun({ ...parts, by })).toEqual({ healed: [], left: [] })
  expect(access.started).toEqual([a, b])
})

test('`haywire heal` leaves a node alone that was rebooted a day after the faults', async () => {
  const { access, parts } = await died()
  vi.setSystemTime(Date.now() + 86_400_000)
  onTestFinished(() => void vi.useRealTimers())
  await healRun({ ...parts, by: 'heal' })
  expect(access.started).toEqual([a])
})

test('it does not run if another test host has the cluster', async () => {
  const { access, parts, journal } = await died()
  await healRun({ ...parts, by: 'guardian', ownership: { successor: async () => 'another' } as Ownership })
  expect([access.started, leftOpen(journal.read())]).toEqual([[], []])
})

test('it does not run for a boot after the scenario', async () => {
  const { access, parts, power } = await watched(target)
  await power.stop()
  access.boot(a)
  await healRun({ ...parts, by: 'guardian' })
  expect(access.started).toEqual([])
})

test('a witness has its own', () => {
  const witnesses = { ...target, nodes: target.nodes.map(node => ({ ...node, role: 'witness' as const })) }
  const own = { ...witnesses, onWitnesses: { afterBoot: 'start-voting' } }
  expect([afterBootOf(witnesses, a), afterBootOf(own, a)]).toEqual([undefined, 'start-voting'])
})

test('without a shell, it runs once after each power-off and each fencing', async () => {
  const nodes = target.nodes.map(({ name, addresses, console }) => ({ name, addresses, console }))
  const { access, leases, power, journal } = await watched({ ...target, system: 'described', nodes })
  const readSource = vi.fn(async () => ({ answer: true, shown: '', value: '', output: { text: '' } }))
  Object.assign(access, { readSource })
  for (const fault of [powerOff(a), cut(b), powerOff(a)]) await (await leases.inject(fault)).heal()
  expect(readSource).toHaveBeenCalledTimes(2)
  const lease = await leases.inject(cut(a))
  access.power_[a] = 'off'
  await lease.heal()
  await power.stop()
  expect(readSource).toHaveBeenCalledTimes(3)
  expect(leftOpen(journal.read())).toEqual([])
})
