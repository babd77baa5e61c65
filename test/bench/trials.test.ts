// The crash test tries every trouble while a fault is in force, however slow the host is.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { scratchFolder } from '../../bench/command.ts'
import { strikeAt, trialAt } from '../../bench/trials.ts'
import { troubles } from '../../bench/troubles.ts'
import { Journal } from '../../harness/leases/journal.ts'
import { simulateTime } from '../until-end.ts'

test('every trouble strikes during a fault, and then while the run starts', () => {
  const planned = ['the first fault', 'the start'].flatMap(since =>
    Object.keys(troubles).map(trouble => ({ trouble, since, afterMs: 0 })),
  )
  expect(planned.map((_, index) => trialAt(index, () => 0))).toEqual(planned)
})

test.for([
  { since: 'the first fault', victimAtMs: 0, hit: 'killed, with power-off in force' },
  { since: 'the start', victimAtMs: 5000, hit: 'killed, with no fault in force' },
  { since: 'the start', victimAtMs: Infinity, hit: undefined },
] as const)('after $since, with a victim from $victimAtMs ms on: $hit', async ({ since, victimAtMs, hit }) => {
  simulateTime()
  using scratch = scratchFolder()
  const journal = new Journal(join(scratch.path, 'journal.jsonl'))
  const fault = { kind: 'power-off', node: 'a', parameters: {}, title: 'power off a' }
  setTimeout(() => {
    for (const phase of ['requested', 'injecting'])
      journal.append({ type: 'lease', id: '1', phase, by: 'harness', fault, deadlineNs: '0' } as never)
  }, 60_000)
  const run = { journal: journal.path, isOver: () => performance.now() > 70_000 }
  const strike = () => (performance.now() < victimAtMs ? undefined : 'killed')
  expect(await strikeAt({ trouble: 'runner', since, afterMs: 1000 }, run, strike)).toBe(hit)
})
