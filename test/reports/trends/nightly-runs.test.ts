// A scenario over many nights: runs of one night are one mark, and how a night ended is told without colour.
import { expect, test } from 'vitest'
import { nightsPart } from '../../../reports/html/nights.ts'
import { nightsOf } from '../../../reports/trends/nightly-runs.ts'
import type { RunFile } from '../../../reports/run-file.ts'
import { run } from '../literal.ts'

const id = 'ssm/power-loss'
let seed = 0
const at = (startedAt: string, ms: number, verdict: RunFile['verdict'] = 'pass', build = '1'): RunFile =>
  run(verdict, {
    startedAt,
    seed: (seed += 1),
    versions: { build },
    outages: [{ scenario: id, fault: 'power-off', node: 'a', ms, errorMs: 14, boundMs: 30_000 }],
    convergences: [{ scenario: id, fault: 'power-off', node: 'a', ms: null, boundMs: 60_000 }],
  })

test('runs around midnight are one night, another build is another one, and a run that is there twice counts once', () => {
  const last = at('2026-11-22T01:00:00.000Z', 9000, 'pass', '2')
  const runs = [
    last,
    at('2026-11-21T01:00:00.000Z', 5000, 'fail'),
    at('2026-11-20T23:00:00.000Z', 4000),
    at('2026-11-21T02:00:00.000Z', 4200),
    at('2026-11-21T03:00:00.000Z', 4100, 'inconclusive', '2'),
    last,
  ]
  expect(nightsOf(id, runs)).toEqual({
    nights: [
      { startedAt: '2026-11-20T23:00:00.000Z', build: 'build 1', ending: 'fail', runs: 3, ended: 1 },
      { startedAt: '2026-11-21T03:00:00.000Z', build: 'build 2', ending: 'inconclusive', runs: 1, ended: 1 },
      { startedAt: '2026-11-22T01:00:00.000Z', build: 'build 2', ending: 'pass', runs: 1, ended: 1 },
    ],
    measured: [
      {
        title: 'outage after power-off',
        limitMs: 30_000,
        spreads: [
          { leastMs: 4000, medianMs: 4200, mostMs: 5000 },
          { leastMs: 4086, medianMs: 4100, mostMs: 4114 },
          { leastMs: 8986, medianMs: 9000, mostMs: 9014 },
        ],
      },
    ],
  })
  expect(nightsOf('ssm/cut', runs)).toEqual({ nights: [], measured: [] })
})

test('the chart shows results as shapes, and describes itself in words', () => {
  const nights = nightsOf(id, [
    at('2026-11-20T01:00:00.000Z', 4000),
    at('2026-11-21T01:00:00.000Z', 4500, 'fail'),
    at('2026-11-22T01:00:00.000Z', 5000, 'inconclusive', '<b>"2"'),
  ])
  const picture = String(nightsPart(nights))
  const shapes = [...picture.matchAll(/<use class="(\w+)" href="#i-(\w+)"/g)].map(([, ending, shape]) => [
    ending,
    shape,
  ])
  expect(shapes).toEqual([
    ['pass', 'pass'],
    ['fail', 'fail'],
    ['inconclusive', 'unknown'],
  ])
  expect(/aria-label="([^"]*)"/.exec(picture)?.[1]).toBe(
    '3 nights: 1 passed, 1 failed, 1 inconclusive. Outage after power-off: 5.00 s in the last night, at most 5.01 s, limit 30 s. The table below has each night.',
  )
  expect(picture).toContain('limit 30 s (off the scale)')
  expect(picture).not.toContain('<b>"')
  expect(picture.match(/<tr class/g)).toHaveLength(3)
})

test('a single night has no trend', () => {
  expect(nightsPart(nightsOf(id, [at('2026-11-20T01:00:00.000Z', 4000)]))).toBe(false)
})
