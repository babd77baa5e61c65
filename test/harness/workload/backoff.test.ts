// Unanswered attempts leave few sessions on a server, and the end of the outage is still measured.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import type { ScenarioView } from '../../../harness/check.ts'
import { heldBackMsOf, stallsOf } from '../../../harness/checks/analysis/write-stalls.ts'
import { writeStallWithinLimit } from '../../../harness/checks/availability/write-stall-within-limit.ts'
import { HistoryWriter, readHistory, type LimitValues } from '../../../harness/history/history.ts'
import { Journal } from '../../../harness/leases/journal.ts'
import { records } from '../../../harness/systems/generic/writes.ts'
import type { Target } from '../../../harness/target/target.ts'
import { now, startClock } from '../../../harness/time/clock.ts'
import { Cues } from '../../../harness/workload/cues.ts'
import { Registers } from '../../../harness/workload/registers.ts'
import { Workload, type CreateAnswer, type Writer } from '../../../harness/workload/workload.ts'
import { simulateTime, untilEnd } from '../../until-end.ts'
import { viewOf } from '../checks/literal.ts'

interface Outage {
  ms: number
  /** `waits` keeps each write and answers it at the end, `lost` never answers, and `refuses` does so at once */
  server: 'waits' | 'lost' | 'refuses'
  /** how long the fault outlasts it */
  healAfterMs?: number
  limits?: LimitValues
  /** a load balancer sends only every so many writes to that server */
  every?: number
  /** the client gives up by itself after this time */
  ownTimeoutMs?: number
  /** the nodes show that sessions pile up */
  isSeen?: boolean
}

const beganMs = 5000

/** `sent` counts the attempts during the outage, by kind of client. */
async function runThrough({
  ms,
  server,
  healAfterMs = 20_000,
  limits = { writeStallMs: 3_600_000 },
  every = 1,
  ownTimeoutMs,
  isSeen = false,
}: Outage): Promise<{
  view: ScenarioView
  sent: Record<'writes' | 'kept' | 'registers', number>
}> {
  simulateTime()
  const folder = mkdtempSync(join(tmpdir(), 'haywire-backoff-'))
  const history = new HistoryWriter(join(folder, 'history.jsonl'), startClock())
  const cues = new Cues(history.path, history.clock, () => isSeen)
  onTestFinished(() => {
    cues.close()
    rmSync(folder, { recursive: true })
  })
  const sent = { writes: 0, kept: 0, registers: 0 }
  const balanced = { ...sent }
  const write = async (client: keyof typeof sent, timeoutMs: number): Promise<CreateAnswer> => {
    const leftMs = beganMs + ms - now(history.clock)
    if (leftMs <= 0 || leftMs > ms) return pause(10, { phase: 'ok' })
    if ((balanced[client] += 1) % every !== 0) return pause(10, { phase: 'ok' })
    sent[client] += 1
    if (ownTimeoutMs) return pause(ownTimeoutMs, { phase: 'info', error: 'exit code 1' })
    if (server === 'refuses') return pause(10, { phase: 'fail', error: 'read-only' })
    if (server === 'waits' && leftMs < timeoutMs) return pause(leftMs, { phase: 'ok' })
    return pause(timeoutMs, { phase: 'info', error: 'timeout' })
  }
  const writer: Writer = {
    writes: records,
    leavesSessions: true,
    logIn: async () => undefined,
    create: () => write('writes', 10_000),
    keptConnections: () => [{ create: () => write('kept', 20_000), close: async () => undefined }],
    readers: () => [],
    remove: async () => ({ removed: 0, left: 0 }),
  }
  const target = { workload: { prefix: 'hw', perSecond: 2, cleanUp: 'keep' } } as Target
  const parts = { target, run: 'run', history, journal: new Journal(join(folder, 'journal')), cues }
  const workload = new Workload({ ...parts, writer })
  const registers = new Registers({
    ...parts,
    store: {
      setAt: [undefined],
      getAt: [undefined],
      set: () => write('registers', 10_000),
      get: async () => ({ phase: 'ok', value: 'v0' }),
    },
  })
  const fault = { type: 'fault', id: 'f1', fault: 'power-off', node: 'a' } as const
  history.append({ type: 'scenario', scenario: 'any', phase: 'begin', bounds: limits })
  await Promise.all([workload.start(untilEnd()), registers.start(untilEnd())])
  await pause(beganMs - now(history.clock))
  history.append({ ...fault, phase: 'requested' }, { ...fault, phase: 'proven' })
  await pause(ms + healAfterMs)
  history.append({ ...fault, phase: 'healed' }, { ...fault, phase: 'proven-healed' })
  await pause(5000)
  await Promise.all([workload.stop(untilEnd()), registers.stop()])
  const events = readHistory(history.path).filter(({ type }) => type !== 'scenario')
  return { view: viewOf(limits, events), sent }
}

/** The earliest and the latest end of the longest stall, as its length. */
function rangeIn(view: ScenarioView): [number, number] {
  const found = stallsOf(view, records, [])
  const [stall] = found.stalls
  return [stall.ms - heldBackMsOf(found, stall), stall.ms]
}

test('ten minutes without an answer leave far fewer than 100 sessions, and the heal is noticed at once', async () => {
  const { view, sent } = await runThrough({ ms: 600_000, server: 'lost', healAfterMs: 0 })
  expect(sent.writes).toBeLessThan(50)
  expect(sent.writes + 3 * sent.kept + sent.registers).toBeLessThan(80)
  expect(rangeIn(view)[1]).toBeLessThan(601_500)
})

test.for([2, 5, 16])('that holds if only one write in %i reaches the blocked server', async every => {
  const { sent } = await runThrough({ ms: 100_000 * Math.sqrt(every), server: 'lost', every, isSeen: true })
  expect(sent.writes).toBeLessThan(45)
})

test('a lost node that gets every third write slows nothing, and so causes no stall', async () => {
  const { view, sent } = await runThrough({ ms: 60_000, server: 'lost', every: 3, limits: { writeStallMs: 5000 } })
  expect(sent.writes).toBe(40)
  expect(writeStallWithinLimit({ statement: '', writes: records }).judge(view)).toMatchObject({ verdict: 'pass' })
})

test("a client's own timeout spaces the writes out only if the nodes keep its sessions", async () => {
  const sentIf = async (isSeen: boolean): Promise<number> =>
    (await runThrough({ ms: 60_000, server: 'lost', ownTimeoutMs: 2000, isSeen })).sent.writes
  expect(await sentIf(true)).toBeLessThan(35)
  expect(await sentIf(false)).toBe(120)
})

test('quick refusals slow nothing', async () => {
  expect((await runThrough({ ms: 60_000, server: 'refuses' })).sent.writes).toBe(120)
})

test('the end of an outage is exact if a blocked write is answered', async () => {
  const [least, most] = rangeIn((await runThrough({ ms: 75_000, server: 'waits' })).view)
  expect([least, most].map(ms => Math.floor(ms / 1000))).toEqual([75, 75])
})

test('otherwise its margin of error contains the end', async () => {
  const [least, most] = rangeIn((await runThrough({ ms: 75_000, server: 'lost' })).view)
  expect([least < 75_500, most > 75_000, most - least < 9000]).toEqual([true, true, true])
})

test.for([
  [147_000, 'pass'],
  [153_000, 'fail'],
] as const)('an outage of %i ms gets the verdict %s against 150 s', async ([ms, verdict]) => {
  const { view } = await runThrough({ ms, server: 'lost', healAfterMs: 90_000, limits: { writeStallMs: 150_000 } })
  expect(writeStallWithinLimit({ statement: '', writes: records }).judge(view)).toMatchObject({ verdict })
})
