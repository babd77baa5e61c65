// The journal shows what is still open, wherever a run was interrupted.
import { spawn } from 'node:child_process'
import { appendFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test, vi } from 'vitest'
import type { Fault } from '../../../harness/fault.ts'
import { healRun, removeMade } from '../../../harness/leases/heal.ts'
import { openLeases, type Journal, type LeasePhase } from '../../../harness/leases/journal.ts'
import { identityOf } from '../../../harness/host/process-identity.ts'
import type { Writer } from '../../../harness/workload/workload.ts'
import { localShell } from '../../local-shell.ts'
import { MemoryCluster } from '../../memory-cluster.ts'
import { runFiles } from '../../run-files.ts'
import { limitThatPasses, until } from '../../until-end.ts'

const owner = { pid: 1, startTime: '1' }
const fault = (node: string): Fault => ({ kind: 'cut', node, parameters: {}, title: `cut ${node}` })

function request(journal: Journal, id: string, ...phases: Exclude<LeasePhase, 'requested' | 'injecting'>[]): void {
  journal.append(
    {
      type: 'lease',
      id,
      phase: 'requested',
      by: 'harness',
      owner,
      fault: fault(id),
      deadlineNs: '5000',
      deadlineUtc: '2026-11-20T14:25:08.000Z',
    },
    { durable: true },
  )
  if (phases[0] !== 'cancelled')
    journal.append({ type: 'lease', id, phase: 'injecting', by: 'harness', parameters: { found: id } })
  for (const phase of phases) journal.append({ type: 'lease', id, phase, by: 'harness' })
}

test('a lease is open until it is proven healed, and the newest comes first', () => {
  const { journal } = runFiles()
  request(journal, 'refused', 'cancelled')
  request(journal, 'half')
  request(journal, 'over', 'injected', 'proven', 'healing', 'healed', 'proven-healed')
  request(journal, 'undone', 'injected', 'proven', 'healing', 'healed')
  request(journal, 'lasting', 'armed', 'injected', 'proven')
  expect(openLeases(journal.read()).map(({ id, phase }) => `${id}: ${phase}`)).toEqual([
    'lasting: proven',
    'undone: healed',
    'half: injecting',
  ])
})

test('a lease that was only requested is not open, and prepared parameters become part of the fault', () => {
  const { journal } = runFiles()
  journal.append({
    type: 'lease',
    id: 'asked',
    phase: 'requested',
    by: 'harness',
    owner,
    fault: fault('asked'),
    deadlineNs: '5000',
    deadlineUtc: '',
  })
  request(journal, 'begun')
  expect(openLeases(journal.read())).toEqual([
    {
      id: 'begun',
      fault: { ...fault('begun'), parameters: { found: 'begun' } },
      phase: 'injecting',
      owner,
      deadlineNs: 5000n,
    },
  ])
})

test('a line that was cut off is reported, and the next writer begins a new one', async () => {
  const files = runFiles()
  request(files.journal, 'a', 'injected', 'proven')
  appendFileSync(files.journal.path, '{"utc":"2026-11-20T14:25:08.000Z","type":"lease","id":"b","pha')
  files.journal.append({ type: 'lease', id: 'a', phase: 'healing', by: 'guardian' })
  const state = files.journal.read()
  expect(state.leases.map(({ id, phase, healer }) => ({ id, phase, healer }))).toEqual([
    { id: 'a', phase: 'healing', healer: 'guardian' },
  ])
  expect(state.unreadable).toEqual(['{"utc":"2026-11-20T14:25:08.000Z","type":"lease","id":"b","pha'])
  const { left } = await healRun({ access: new MemoryCluster(), ...files, kinds: {}, by: 'heal' })
  expect(left).toEqual([
    'cut a is not healed: this version of Haywire does not know the fault cut\n  by hand: use the version of Haywire that injected it',
    `the journal ${files.journal.path} has an unreadable line, which may describe an active fault: {"utc":"2026-11-20T14:25:08.000Z","type":"lease","id":"b","pha`,
  ])
})

test('a journal that was never written is empty', () => {
  expect(runFiles().journal.read()).toEqual({
    leases: [],
    processes: [],
    made: [],
    fenced: [],
    powered: [],
    unreadable: [],
  })
})

test('a process that has exited, or whose PID was reused, is not killed', async () => {
  const files = runFiles()
  const ended = files.journal.startedProcess({
    id: 'probes',
    pid: process.pid,
    startTime: 'of another',
    what: 'probe process',
  })
  files.journal.startedProcess({ id: 'more', pid: process.pid, startTime: 'of another', what: 'another probe process' })
  ended()
  expect(await healRun({ access: new MemoryCluster(), ...files, kinds: {}, by: 'heal' })).toEqual({
    healed: ['another probe process: had already exited'],
    left: [],
  })
  expect(files.journal.read().processes.map(({ id, ended }) => ({ id, ended }))).toEqual([
    { id: 'probes', ended: true },
    { id: 'more', ended: true },
  ])
  expect(readFileSync(files.journal.path, 'utf8').split('\n')).toHaveLength(5)
})

test('a process on a node is ended, and its files go with it, whether it was still there or had lost its power', async () => {
  const files = runFiles()
  const access = new MemoryCluster({ root: localShell })
  const sleeper = spawn('sleep', ['60'])
  onTestFinished(() => {
    sleeper.kill('SIGKILL')
  })
  const { pid = 0 } = sleeper
  const startTime = identityOf(pid)?.startTime ?? ''
  const left = (name: string): string => {
    const folder = join(files.folder, name)
    mkdirSync(folder)
    writeFileSync(join(folder, 'flight.jsonl'), '{}')
    return folder
  }
  const folders = [left("it's running"), left('gone')]
  files.journal.startedProcess({
    id: 'here',
    node: 'primary-node',
    pid,
    startTime,
    what: 'the recorder',
    files: folders[0] ?? '',
  })
  files.journal.startedProcess({
    id: 'gone',
    node: 'primary-node',
    pid: 999_999_999,
    startTime: '1',
    what: 'the recorder before',
    files: folders[1] ?? '',
  })
  expect(await healRun({ access, ...files, kinds: {}, by: 'heal' })).toEqual({
    healed: ['the recorder before: had already exited', 'the recorder: was killed'],
    left: [],
  })
  expect(folders.map(folder => existsSync(folder))).toEqual([false, false])
})

test('test data is deleted once, and data that cannot be deleted is reported with its prefix', async () => {
  const files = runFiles()
  for (const prefix of ['hw-1-', 'hw-2-', 'hw-3-'])
    files.journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix })
  files.journal.append({ type: 'accounts', phase: 'removed', by: 'harness', prefix: 'hw-1-' })
  let away = true
  let refused = 0
  const writer = async (): Promise<Pick<Writer, 'remove'>> => ({
    remove: async prefix => {
      if (prefix === 'hw-3-') {
        refused += 1
        throw new Error('the password was changed')
      }
      // The VIP is still on its way back.
      if (away) {
        away = false
        throw new Error('/login: refused')
      }
      return { removed: 41, left: 0 }
    },
  })
  const limit = limitThatPasses(77_000)
  const removing = removeMade({ ...files, writer, by: 'heal' }, { within: '77s', every: '10ms' })
  await until(() => refused > 1)
  limit.now()
  const report = await removing
  expect(report.healed).toEqual(['removed 41 test records of the workload: hw-2-…'])
  expect(report.left).toHaveLength(1)
  expect(report.left[0]).toMatch(
    /^the workload's test data is left: not within 77s: all records named hw-3-… are deleted\n.*the password was changed\n {2}by hand: delete all records whose names begin with hw-3-$/s,
  )
  expect(files.journal.read().made).toEqual(['hw-3-'])
})

const pods = { kubernetes: { context: 'test', namespace: 'db', selector: 'app=db' } }

test.for([
  ['waits for pods that were just healed', pods, 60, 9, []],
  ['gives up on pods that had their time', pods, 100, 9, ['hw-6-']],
  ['still outlasts a few errors then', pods, 100, 4, []],
  ['waits for a machine that may be booting', {}, 800, 9, []],
  ["does not repeat the run's wait for a machine", {}, 910, 9, ['hw-6-']],
] as const)('deletion that fails %s', async ([, keys, secondsSinceHeal, failures, left]) => {
  const { journal } = runFiles()
  const access = new MemoryCluster()
  Object.assign(access, { target: { ...access.target, power: undefined, ...keys } })
  journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: 'hw-6-' })
  request(journal, 'over', 'proven-healed')
  vi.setSystemTime(Date.now() + secondsSinceHeal * 1000)
  onTestFinished(() => void vi.useRealTimers())
  let passes = 0
  const remove: Writer['remove'] = async () => {
    passes += 1
    if (passes <= failures) throw new Error('read-only')
    return { removed: 1, left: 0 }
  }
  const writer = async (): Promise<Pick<Writer, 'remove'>> => ({ remove })
  const report = await removeMade({ journal, access, writer, by: 'guardian' }, { every: '1ms' })
  expect(report.left).toEqual(left.map(() => expect.stringContaining('is left: read-only')))
  expect(journal.read().made).toEqual(left)
})

test('deleting thousands of records continues while there is progress', async () => {
  const files = { ...runFiles(), access: new MemoryCluster() }
  files.journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: 'hw-5-' })
  let left = 12
  const limit = limitThatPasses(77_000)
  const writer = async (): Promise<Pick<Writer, 'remove'>> => ({
    async remove(_prefix, signal, gone) {
      let removed = 0
      while (left > 0) {
        left -= 1
        removed += 1
        gone?.()
        // Its time is up after each fourth.
        if (left % 4 === 0 && left > 0) limit.now()
        signal.throwIfAborted()
      }
      return { removed, left }
    },
  })
  expect(await removeMade({ ...files, writer, by: 'heal' }, { within: '77s', every: '1ms' })).toEqual({
    healed: ['removed 12 test records of the workload: hw-5-…'],
    left: [],
  })
})

test('deletion gives up early if the product answers but deletes nothing', async () => {
  const files = { ...runFiles(), access: new MemoryCluster() }
  files.journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: 'hw-4-' })
  let left = 5
  const writer = async (): Promise<Pick<Writer, 'remove'>> => ({
    remove: async () => {
      const removed = left > 3 ? 1 : 0
      left -= removed
      return { removed, left, why: 'it is in use' }
    },
  })
  const report = await removeMade({ ...files, writer, by: 'heal' }, { within: '15min', every: '1ms' })
  expect(report).toEqual({
    healed: [],
    left: [
      "the workload's test data is left: the product does not delete the remaining 3 records: it is in use\n  by hand: delete all records whose names begin with hw-4-",
    ],
  })
})
