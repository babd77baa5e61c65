// The guardian: when the harness dies, everything is healed; when the guardian dies too, `haywire heal` does it.
import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { expect, onTestFinished, test, vi } from 'vitest'
import { healRuns } from '../../../app/cli/heal.ts'
import { guardianProgram } from '../../../app/run/healing.ts'
import { labDir } from '../../../app/targets/twins.ts'
import { guard, startGuardian } from '../../../harness/leases/guardian.ts'
import { Leases } from '../../../harness/leases/lease.ts'
import { identityOf, isAlive, type ProcessIdentity } from '../../../harness/host/process-identity.ts'
import { registeredRuns } from '../../../harness/host/run-registry.ts'
import { powerOff, powerOffKind } from '../../../harness/faults/node/power-off.ts'
import { context, doomed, killed, stateHome } from '../../doomed.ts'
import { MemoryCluster, memoryTarget } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { simulateTime, until } from '../../until-end.ts'

const kinds = { 'power-off': powerOffKind }

test('if the harness hangs past a deadline, the guardian heals only that fault and keeps running', async () => {
  const run = await watched()
  await run.leases.inject(powerOff('primary-node'), { for: '0ms' })
  const clock = process.hrtime.bigint
  await run.leases.inject(powerOff('secondary-node'))
  // The grace has passed.
  vi.spyOn(process.hrtime, 'bigint').mockImplementation(() => clock() + 6_000_000_000n)
  onTestFinished(() => {
    vi.restoreAllMocks()
  })
  const { ended } = run.guard()
  await until(() => run.cluster.power_['primary-node'] === 'on')
  expect(run.cluster.power_['secondary-node']).toBe('off')
  run.harness.kill('SIGKILL')
  expect(await ended).toEqual({
    healed: ['power off secondary-node: power is on, the SSH port accepts connections'],
    left: [],
  })
  expect(run.said).toEqual([
    `past their deadline, and not healed by the harness (process ${run.harness.pid}): power off primary-node`,
    'healed: power off primary-node: power is on, the SSH port accepts connections',
    `the harness (process ${run.harness.pid}) is gone; left open: power off secondary-node`,
    'healed: power off secondary-node: power is on, the SSH port accepts connections',
  ])
})

test('a closed pipe does not count as a crash while the harness is alive', async () => {
  simulateTime()
  const run = await watched()
  await run.leases.inject(powerOff('primary-node'))
  const { ended } = run.guard()
  run.pipe.end()
  // Two polls of the guardian.
  await new Promise(resolve => {
    setTimeout(resolve, 600)
  })
  expect(run.cluster.power_['primary-node']).toBe('off')
  run.harness.kill('SIGKILL')
  await ended
  expect(run.cluster.power_['primary-node']).toBe('on')
})

test('a run that ends well is healed as well, if anything is open', async () => {
  const run = await watched()
  await run.leases.inject(powerOff('primary-node'))
  const { ended } = run.guard()
  run.pipe.end('end\n')
  expect((await ended).left).toEqual([])
  expect(run.cluster.power_['primary-node']).toBe('on')
  expect(isAlive(run.identity)).toBe(true)
})

test('kill -9 of the harness: the guardian heals, says so in the history and its log, and forgets the run', async () => {
  const run = await doomed()
  run.harness.kill('SIGKILL')
  await until(() => !isAlive(run.guardian))
  expect(run.power()).toBe('on')
  expect(run.phases()).toEqual(['healed by guardian', 'proven-healed by guardian'])
  expect(readFileSync(join(run.folder, 'guardian.log'), 'utf8')).toMatch(
    /is gone; left open: power off primary-node\n.*healed: power off primary-node/,
  )
  expect(registeredRuns()).toEqual([])
})

test('the guardian redacts its log as it writes, because `haywire container` shows it at once', async () => {
  vi.stubEnv('DB_PASSWORD', 'SIGTERM ignored')
  const run = await doomed()
  const log = (): string => readFileSync(join(run.folder, 'guardian.log'), 'utf8')
  process.kill(run.guardian.pid, 'SIGTERM')
  await until(() => log().includes('the guardian ends'))
  expect(log()).toContain('[redacted]: the guardian ends')
})

test('signals to the guardian change nothing; the end of the run ends it', async () => {
  const run = await doomed()
  process.kill(run.guardian.pid, 'SIGTERM')
  process.kill(run.guardian.pid, 'SIGINT')
  run.harness.stdin?.write('end\n')
  await until(() => !isAlive(run.guardian))
  expect(run.power()).toBe('on')
  expect(registeredRuns()).toEqual([])
})

test('a dead guardian is reported at the end of the run, which is then unregistered', async () => {
  const files = runFiles()
  stateHome(files.folder)
  const guardian = await startGuardian(context(files.folder, memoryTarget), guardianProgram)
  expect(registeredRuns()).toHaveLength(1)
  const identity = identityOf(guardian.pid)
  if (!identity) throw new Error('no guardian')
  await killed(identity)
  expect((await guardian.end()).lost).toMatch(
    /^the guardian \(process \d+\) exited during the run; its log: .*guardian\.log\. If Haywire had also died/,
  )
  expect(registeredRuns()).toEqual([])
})

test('a guardian that heals for long ends at once when it is told to stop healing', async () => {
  const files = runFiles()
  stateHome(files.folder)
  const guardian = await startGuardian(context(files.folder, memoryTarget), guardianProgram)
  // It has a long clean-up before it.
  process.kill(guardian.pid, 'SIGSTOP')
  const abandoned = new AbortController()
  const ended = guardian.end(abandoned.signal)
  abandoned.abort()
  expect(await ended).toEqual({})
  expect(registeredRuns()).toEqual([])
})

test('kill -9 of both: `haywire heal` heals, once', async () => {
  const run = await doomed()
  await killed(run.guardian)
  expect((await heal()).said).toEqual([
    `doomed is still running (process ${run.harness.pid}), so it was skipped. Stop it with kill -INT ${run.harness.pid}; it heals its faults before it exits.`,
  ])
  expect(run.power()).toBe('off')
  run.harness.kill('SIGKILL')
  await once(run.harness, 'exit')
  expect(await heal('another-target')).toEqual({
    report: { healed: [], left: [] },
    said: ['Nothing to heal: no run on another-target left anything behind.'],
  })
  expect((await heal('memory')).said).toEqual([
    `doomed: healing the active faults in ${join(run.folder, 'journal.jsonl')}`,
    'doomed: healed: power off primary-node: power is on, the SSH port accepts connections',
  ])
  expect(run.power()).toBe('on')
  expect(run.phases()).toEqual(['healed by heal', 'proven-healed by heal'])
  expect((await heal()).said).toEqual(['Nothing to heal: no run left anything behind.'])
})

test('a fault that cannot be healed is reported with manual steps, and retried next time', async () => {
  const run = await doomed({ on: 'echo "the controller is on fire" >&2; exit 1' })
  await killed(run.guardian)
  run.harness.kill('SIGKILL')
  await once(run.harness, 'exit')
  const left = [
    'power off primary-node is not healed: broken: the power command for primary-node exited with 1: echo "the controller is on fire" >&2; exit 1\nthe controller is on fire\n  by hand: switch primary-node on',
  ]
  expect((await heal()).report).toEqual({ healed: [], left })
  expect((await heal()).report).toEqual({ healed: [], left })
  expect(registeredRuns()).toHaveLength(1)
})

test("a twin's faults are gone once the twin is removed", async () => {
  const run = await doomed({ on: 'echo "nothing is there any more" >&2; exit 1' })
  await killed(run.guardian)
  run.harness.kill('SIGKILL')
  await once(run.harness, 'exit')
  rmSync(labDir('memory'), { recursive: true })
  expect(await heal()).toEqual({
    report: { healed: [], left: [] },
    said: ['doomed: its twin memory was removed, so its faults are gone too', 'doomed: nothing left to heal'],
  })
  expect(registeredRuns()).toEqual([])
})

test('a name is not mistaken for the folder of that name', async () => {
  stateHome(runFiles().folder)
  expect((await heal('docs')).said).toEqual(['Nothing to heal: no run on docs left anything behind.'])
  await expect(heal('./docs')).rejects.toThrow('./docs is a folder')
})

async function heal(target?: string): Promise<{ report: Awaited<ReturnType<typeof healRuns>>; said: string[] }> {
  const said: string[] = []
  const report = await healRuns(target, line => said.push(line))
  return { report, said }
}

/** A guardian in this process, and a harness that is only there to be killed. */
async function watched(): Promise<{
  cluster: MemoryCluster
  leases: Leases
  harness: ChildProcess
  identity: ProcessIdentity
  pipe: PassThrough
  said: string[]
  guard(): { ended: ReturnType<typeof guard> }
}> {
  const files = runFiles()
  stateHome(files.folder)
  const cluster = new MemoryCluster()
  const harness = spawn('sleep', ['60'])
  onTestFinished(() => {
    harness.kill('SIGKILL')
  })
  const identity = identityOf(harness.pid ?? 0)
  if (!identity) throw new Error('no child')
  const contextPath = context(files.folder, memoryTarget)
  const pipe = new PassThrough()
  const said: string[] = []
  return {
    cluster,
    harness,
    identity,
    pipe,
    said,
    leases: new Leases({ access: cluster, ...files, kinds }),
    guard: () => ({
      ended: guard({
        contextPath,
        harness: identity,
        pipe,
        healing: { ...files, kinds, access: cluster, by: 'guardian' },
        say: text => said.push(text),
      }),
    }),
  }
}
