// A command that is too costly for its rate runs less often, and the result says so.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import { expect, onTestFinished, test } from 'vitest'
import { HistoryWriter, readHistory } from '../../../../../harness/history/history.ts'
import type { Calibration } from '../../../../../harness/history/schema/machine-samples.ts'
import { Journal } from '../../../../../harness/leases/journal.ts'
import { EndpointIntervals } from '../../../../../harness/systems/generic/endpoint-intervals.ts'
import { CommandWriter } from '../../../../../harness/systems/generic/records.ts'
import { costCaveats } from '../../../../../harness/systems/generic/sampler/caveats.ts'
import { endpointIntervalFor } from '../../../../../harness/systems/generic/sampler/slowing.ts'
import { records } from '../../../../../harness/systems/generic/writes.ts'
import type { Target } from '../../../../../harness/target/target.ts'
import { startClock } from '../../../../../harness/time/clock.ts'
import { Workload } from '../../../../../harness/workload/workload.ts'
import { simulateTime, untilEnd } from '../../../../until-end.ts'

function newHistory(): { history: HistoryWriter; folder: string } {
  const folder = mkdtempSync(join(tmpdir(), 'haywire-slowing-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  return { history: new HistoryWriter(join(folder, 'history.jsonl'), startClock()), folder }
}

test.for([
  [0, 1000],
  [500, 1000],
  [510, 2000],
  [5000, 3000],
] as const)('an endpoint that takes %i ms of CPU on a node runs every %i ms', ([cpuMs, everyMs]) => {
  expect(endpointIntervalFor(cpuMs, 'node')).toBe(everyMs)
})

test.for([
  [3000, [1, 5, 8]],
  [2900, [1, 4, 6, 8]],
] as const)('only the costly endpoint is slowed down, as far as a limit of %i ms allows', ([outageMs, costly]) => {
  const { history } = newHistory()
  history.append({ type: 'scenario', scenario: 'any', phase: 'begin' })
  const intervals = new EndpointIntervals(history.path, { clock: history.clock, signal: untilEnd() })
  const ran = { costly: [] as number[], light: [] as number[] }
  const samplers = Object.entries(ran).map(([name, times]) =>
    intervals.slowing(
      name,
      ({ t }) => void times.push(t),
      () => ({ outageMs }),
    ),
  )
  const value = { key: 'costly', runs: 3, cpuMs: 900, tookMs: 950, slowed: { everyMs: 3000, usualMs: 1000 } }
  // No attempt ever ends, so there is only one before the calibration.
  for (const t of [1, 2, 3, 4, 5, 6, 7, 8]) {
    if (t === 3) history.append({ type: 'sample', probe: 'calibration', value })
    for (const sampler of samplers) sampler({ t, slipMs: 0 })
  }
  expect(ran).toEqual({ costly, light: [1, 3, 4, 5, 6, 7, 8] })
})

test("a write's CPU time is measured without its waits, and its output stays as it is", async () => {
  const writerOf = (write: string): CommandWriter => new CommandWriter({ onThisHost: { folder: tmpdir(), write } })
  const busy = writerOf('sleep 1; (ulimit -t 1; while :; do :; done) 2>/dev/null; :')
  await busy.create('hw-1')
  expect(Math.round((busy.cost?.cpuMs ?? 0) / 1000)).toBe(1)
  const failing = writerOf('printf busy >&2; exit 3')
  expect([await failing.create('hw-1'), failing.cost]).toEqual([
    { phase: 'info', error: 'exit code 3: busy' },
    undefined,
  ])
})

test.for([
  { shortestEveryMs: 100, writes: 100, said: [] },
  {
    shortestEveryMs: 500,
    writes: 20,
    said: [
      '`clientCommands.write` takes 250 ms of CPU, so it runs every 500 ms instead of every 100 ms, and a shorter ' +
        'failure can be missed',
    ],
  },
])('ten writes a second, if one may come every $shortestEveryMs ms', async ({ shortestEveryMs, writes, said }) => {
  simulateTime()
  const { history, folder } = newHistory()
  let sent = 0
  const workload = new Workload({
    target: { workload: { prefix: 'hw', perSecond: 10, cleanUp: 'keep' } } as Target,
    run: 'run',
    history,
    journal: new Journal(join(folder, 'journal')),
    writer: {
      writes: records,
      cost: { key: 'clientCommands.write', cpuMs: 250, tookMs: 300, shortestEveryMs },
      logIn: async () => undefined,
      create: async () => ((sent += 1), { phase: 'ok' }),
      readers: () => [],
      remove: async () => ({ removed: 0, left: 0 }),
    },
  })
  await workload.start(untilEnd())
  await pause(9950)
  await workload.stop(untilEnd())
  const noted = readHistory(history.path).flatMap(event =>
    event.type === 'sample' ? (event.value as Calibration) : [],
  )
  expect([sent, costCaveats([noted])]).toEqual([writes, said])
})
