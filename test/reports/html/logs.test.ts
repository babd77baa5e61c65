// The logs in report.html: merged on the run's clock, never cut around a fault, and compared with a passing run.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { baselinesFor } from '../../../reports/html/baseline.ts'
import { levelOf, patternMaker } from '../../../reports/html/logs/meaning.ts'
import { passagesAround } from '../../../reports/html/logs/passages.ts'
import { datedByStamps, withoutStamp } from '../../../reports/html/logs/stamps.ts'
import { entriesOf, generic, literalRun, logLine, packed } from './runs.ts'

const startMs = Date.parse('2026-11-20T14:25:08.000Z')

test("the nodes' lines are merged by time, and a traceback stays one entry", () => {
  const logs = {
    a: [logLine(1000, 'one \u001B[31mred'), logLine(3000, 'Traceback (most recent call last):\n  File x\nOops: no')],
    b: [logLine(2000, '2026-11-20 14:25:10,001 two', { priority: 'warning' })],
  }
  expect(entriesOf(packed(literalRun({ logs })))).toEqual([
    { t: 1000, node: 'a', level: 'info', program: 'ha[7]', text: 'one red' },
    { t: 2000, node: 'b', level: 'warning', program: 'ha[7]', text: 'two' },
    { t: 3000, node: 'a', level: 'error', program: 'ha[7]', text: expect.stringMatching(/^Trace.*\nOops: no$/s) },
  ])
})

test('the lines of a file are placed by their own timestamps, and the report says what it lacks', () => {
  const inFile = (name: string, text: string): string => logLine(1, text, { program: `/var/log/${name}` })
  const logs = {
    a: [inFile('db.log', '2026-11-20 14:25:20.500 UTC redo'), inFile('db.log', 'more'), inFile('bare.log', 'bare')],
  }
  const value = { since: 1, startedAt: 40_500, logs: [{ log: 'journal', dropped: 1200 }] }
  const scenario = packed(
    literalRun({
      logs,
      more: [
        { t: 199_000, type: 'sample', probe: 'logs', node: 'a', value },
        { t: 199_000, type: 'sample', probe: 'logs', node: 'b', error: 'no route' },
      ],
    }),
  )
  expect(entriesOf(scenario)).toMatchObject([
    { t: 1, program: 'bare.log', text: 'bare' },
    { t: 12_500, program: 'db.log', text: 'redo' },
    { t: 12_500, program: 'db.log', text: 'more' },
  ])
  expect(scenario.logs.notes).toEqual([
    'a: 1,200 lines of journal were too many to collect.',
    'a booted at 40.5 s. Its last lines before that may not have reached the disk.',
    'The logs of b could not be read: no route',
    "The times of db.log come from its own timestamps, so they depend on the node's clock.",
    'bare.log has no timestamps that fit this run, so its lines are shown together.',
  ])
})

test.each([
  ['2026-11-20T14:25:20.250Z x', 12_250],
  ['2026/11/20 14:25:20 [error] x', 12_000],
  ['54:M 20 Nov 2026 14:25:20.250 * x', 12_250],
  ['10.0.0.1 - - [20/Nov/2026:14:25:20 +0000] x', 12_000],
  ['Nov 20 14:25:20 a x', 12_000],
  ['2026-11-20 19:55:20.250 IST x', 12_250],
  ['2026-11-20  6:25:20 x', 12_000],
  ['2026-11-20 14:32:20 a clock that is seven minutes ahead', undefined],
  ['2025-11-20 14:25:20 a year ago', undefined],
])('%s is at %s', (text, t) => {
  expect(datedByStamps([{ t: 0, text }], { from: 0, to: 60_000 }, startMs)?.[0]?.t).toBe(t)
})

test('a timestamp that disagrees with the time of its line stays, because it shows a wrong clock', () => {
  expect(withoutStamp('2026-11-20 14:25:08 up', startMs)).toBe('up')
  expect(withoutStamp('2026-11-20 14:35:08 up', startMs)).toBe('2026-11-20 14:35:08 up')
})

test.each([
  ['info', '[12] FATAL:  the database system is starting up', 'error'],
  ['info', '2026/11/20 14:25:20 [error] 5#5: connect() failed', 'error'],
  ['info', '{"level":"warn","msg":"slow"}', 'warning'],
  ['info', '54:S 20 Nov 2026 14:25:20.250 # Connection with master lost.', 'warning'],
  ['critical', 'anything', 'error'],
  ['notice', 'finished without error or warning', 'info'],
])('a line with the priority %s that reads %s is %s', (priority, text, level) => {
  expect(levelOf(priority, text)).toBe(level)
})

test('lines are similar if only numbers, ids and node names differ', () => {
  const patternOf = patternMaker(['left', 'right'])
  const first = patternOf('ha[1]', 'left follows 10.0.0.1:5432 as 7fe3a, term 3')
  expect(patternOf('ha[22]', 'right follows 10.0.7.12:5432 as 00c1b, term 14')).toBe(first)
  expect(patternOf('ha[1]', 'left leaves 10.0.0.1:5432 as 7fe3a, term 3')).not.toBe(first)
})

test('only a series of similar lines can be folded, and each node keeps its first', () => {
  const series = (from: number): string[] => [0, 1, 2, 3, 4].map(n => logLine(from + n * 100, `retry ${n}`))
  const entries = entriesOf(
    packed(literalRun({ logs: { a: [...series(0), logLine(9000, 'retry 9')], b: series(50) } })),
  )
  expect(entries.filter(entry => !('repeated' in entry))).toMatchObject([
    { node: 'a', text: 'retry 0', repeats: 4 },
    { node: 'b', text: 'retry 0', repeats: 4 },
    { node: 'a', text: 'retry 9' },
  ])
})

test('a flood keeps every line around the fault, the heal and the failure, and counts the others', () => {
  const flood = Array.from({ length: 2000 }, (_, n) => logLine(n * 100, 'x'.repeat(1900)))
  const entries = entriesOf(packed(literalRun({ logs: { a: flood }, failsAt: [150_000] })))
  expect(entries.filter(entry => 'omitted' in entry)).toEqual([
    { t: 0, omitted: 50 },
    { t: 70_100, omitted: 639 },
    { t: 191_100, omitted: 89 },
  ])
  expect(entries).toHaveLength(2000 - 50 - 639 - 89 + 3)
})

test('what is left of the budget goes to the nearest lines', () => {
  const lines = [1, 2, 3, 4, 5].map(t => ({ t, text: 'x' }))
  expect(passagesAround(lines, [{ from: 3, to: 3 }], 3)).toEqual([
    { t: 1, omitted: 1 },
    ...lines.slice(1, 4),
    { t: 5, omitted: 1 },
  ])
})

test('lines are compared with the last earlier run that passed and can be read', () => {
  const night = (day: number, text: string, failsAt?: number[]) =>
    literalRun({ logs: { b: [logLine(1000, 'b is up'), logLine(41_000, text)] }, failsAt, startedAt: `2026-11-${day}` })
  const [old, good, red, damaged, later] = [
    night(15, 'old'),
    night(16, 'restarting'),
    night(17, 'red', [50_000]),
    night(18, 'damaged'),
    night(21, 'later'),
  ]
  writeFileSync(join(damaged.folder, 'history.jsonl'), 'not a history\n{}\n')
  const own = literalRun({ logs: { a: [logLine(1500, 'a is up'), logLine(42_000, 'gave up')] }, failsAt: [50_000] })
  const others = [later, old, damaged, own, good, red].map(({ folder, file }) => ({ folder, run: file }))
  const { baselines, unreadable } = baselinesFor(own.file, others, generic)
  expect(unreadable).toEqual([expect.stringContaining(damaged.folder)])
  expect(entriesOf(packed(own, baselines.get('ssm/power-loss')))).toEqual([
    { t: 1500, node: 'a', level: 'info', program: 'ha[7]', text: 'a is up' },
    { t: 41_000, node: 'b', level: 'info', program: 'ha[7]', text: 'restarting', differs: 'missing' },
    { t: 42_000, node: 'a', level: 'info', program: 'ha[7]', text: 'gave up', differs: 'new' },
  ])
})

test('nothing is marked as new if the passing run has no logs', () => {
  const good = literalRun({ startedAt: '2026-11-16' })
  const own = literalRun({ logs: { a: [logLine(1500, 'up')] } })
  const { baselines } = baselinesFor(own.file, [{ folder: good.folder, run: good.file }], generic)
  expect(baselines.size).toBe(1)
  expect(entriesOf(packed(own, baselines.get('ssm/power-loss')))[0]).not.toHaveProperty('differs')
})
