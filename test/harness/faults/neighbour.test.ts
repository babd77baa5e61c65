// Neighbours that take memory or the disk keep the contract of faults, and take nothing that a node cannot spare.
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import type { Shell } from '../../../harness/access.ts'
import type { FaultContext } from '../../../harness/fault.ts'
import { diskTraffic, diskTrafficKind } from '../../../harness/faults/disk/disk-traffic.ts'
import { limitMemory, limitMemoryKind } from '../../../harness/faults/node/limit-memory.ts'
import { findProcessScript } from '../../../harness/faults/own-program.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { pathWith, pythons } from '../../python.ts'
import { runFiles } from '../../run-files.ts'
import { untilEnd } from '../../until-end.ts'
import { faultContract } from './contract.ts'
import { MemoryOfOurOwn } from './node/memory-of-our-own.ts'

const { databaseDisk: _, ...target } = memoryTarget
const memory = process.getuid?.() === 0 ? MemoryOfOurOwn.make(384) : 'needs root'
const noMemory = typeof memory === 'string' ? memory : undefined
afterAll(() => (typeof memory === 'string' ? undefined : memory.end()))
const inMemory = (): MemoryCluster => {
  if (typeof memory === 'string') throw new Error(memory)
  return new MemoryCluster({ root: memory.shell, target })
}
const context = (access: MemoryCluster): FaultContext => ({
  access,
  lease: 'never',
  deadlineMs: 1000,
  signal: untilEnd(),
  armed: () => undefined,
})

faultContract({
  ...(noMemory === undefined ? {} : { skip: noMemory }),
  title: 'in a control group of this host',
  kind: limitMemoryKind,
  open: async () => ({ access: inMemory(), fault: limitMemory('primary-node', 20) }),
})
faultContract({
  ...(process.getuid?.() === 0 ? {} : { skip: 'needs root' }),
  title: 'on this host',
  kind: diskTrafficKind,
  open: async () => ({
    access: new MemoryCluster({ root: localShell, target }),
    fault: diskTraffic('primary-node'),
  }),
})

test.skipIf(noMemory !== undefined)(
  `what others need of the memory they get, and nobody is ended for it${noMemory === undefined ? '' : ` (skipped: ${noMemory})`}`,
  async () => {
    const access = inMemory()
    const leases = new Leases({ access, ...runFiles(), kinds: { 'less-memory': limitMemoryKind } })
    await using taking = await leases.inject(limitMemory('primary-node', 20))
    // More than was left: 77 MiB.
    const another = `python3 -c "
held = []
for _ in range(50): held.append(bytearray(b'1' * (4 * 2 ** 20)))
print(len(held))"`
    expect((await access.root('primary-node').run(another)).stdout).toBe('50\n')
    expect(
      await limitMemoryKind.inForce?.({ percent: 20 }, 'primary-node', { ...context(access), lease: taking.id }),
    ).toEqual({
      proven: true,
      evidence: 'the load process on primary-node is running',
    })
  },
)

test.skipIf(noMemory !== undefined)('a neighbour that the kernel has ended is followed by another one', async () => {
  const access = inMemory()
  const leases = new Leases({ access, ...runFiles(), kinds: { 'less-memory': limitMemoryKind } })
  await using taking = await leases.inject(limitMemory('primary-node', 20))
  const holder = async () => Number((await access.root('primary-node').run(findProcessScript(taking.id))).stdout)
  const first = await holder()
  expect(first).toBeGreaterThan(1)
  process.kill(first, 'SIGKILL')
  await expect.poll(() => existsSync(`/proc/${first}`), { timeout: 10_000 }).toBe(false)
  expect(
    await limitMemoryKind.prove({ percent: 20, totalMiB: 384 }, 'primary-node', {
      ...context(access),
      lease: taking.id,
    }),
  ).toMatchObject({ proven: true })
  expect(await holder()).not.toBe(first)
})

const [, old] = pythons
test.skipIf(noMemory !== undefined || old?.program === undefined)(
  `nodes with ${old?.called} run them, too`,
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'haywire-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const path = pathWith(folder, old?.program ?? '')
    const { run, stream } = inMemory().root('primary-node')
    const root: Shell = { run: (command, options) => run(`PATH=${path}\n${command}`, options), stream }
    const leases = new Leases({
      access: new MemoryCluster({ root, target }),
      ...runFiles(),
      kinds: { 'less-memory': limitMemoryKind, 'disk-traffic': diskTrafficKind },
    })
    await using _memory = await leases.inject(limitMemory('primary-node', 20))
    await using _disk = await leases.inject(diskTraffic('primary-node'))
    expect(leases.open).toBe(2)
  },
)

const said = (answer: string): MemoryCluster =>
  new MemoryCluster({
    target,
    root: {
      run: async () => ({ code: 0, stdout: answer, stderr: '', tookMs: 1 }),
      stream: () => Promise.reject(new Error('no streams')),
    },
  })

test.each([
  ['1000 24000 shared', 10, 'a is a container without a memory limit, so this fault would take the memory of its host'],
  ['200 1000 own', 4, 'a needs 5 % of its memory, not 4 %'],
  ['40 256 own', 10, 'a has only 40 of 256 MiB free before the fault'],
  ['90 1000 own', 10, 'a has only 90 of 1000 MiB free before the fault'],
])('with %s the memory is not taken', async (answer, percent, why) => {
  await expect(limitMemoryKind.prepare?.({ percent }, 'a', context(said(answer)))).rejects.toThrow(why)
})

test.each([
  [1000, 10],
  [256, 19],
])('of %d MiB, %d percent stay free', async (totalMiB, percent) => {
  const node = context(said(`200 ${totalMiB} own`))
  expect(await limitMemoryKind.prepare?.({ percent: 10 }, 'a', node)).toEqual({ percent, totalMiB })
})

test.each([
  ['tmpfs 100000 4096', '/var/tmp of a is in memory, not on a disk'],
  ['ext2/ext3 10000 4096', '/var/tmp of a has 39 MiB of free space, and 80 are needed'],
])('with %s the disk is left alone', async (answer, why) => {
  await expect(diskTrafficKind.prepare?.({}, 'a', context(said(answer)))).rejects.toThrow(why)
})

test('the file is a tenth of the free room at most', async () => {
  expect(await diskTrafficKind.prepare?.({}, 'a', context(said('ext2/ext3 50000 4096')))).toEqual({
    found: { folder: '/var/tmp', fileMiB: 19 },
  })
})
