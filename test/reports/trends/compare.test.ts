// Two builds side by side.
import { expect, test } from 'vitest'
import { compare, type Side } from '../../../reports/trends/compare.ts'
import { compareText, buildVerdictOf } from '../../../reports/trends/worse.ts'
import { run } from '../literal.ts'

const textOf = (before: Side, after: Side) => compareText(before, after, compare(before, after))
const judge = (before: Side, after: Side) => buildVerdictOf(compare(before, after))

const scenario = 'ssm/power-loss'
const outage = (ms: number, node = 'a') => ({ scenario, fault: 'power-off', node, ms, errorMs: 14 })
const before: Side = { name: 'r1', runs: [run('pass', { outages: [outage(4300), outage(2000)] })] }

test('one run each: what differs, and by how much', () => {
  const after: Side = {
    name: 'r2',
    runs: [run('fail', { versions: { haywire: '0.2.0' }, outages: [outage(5100, 'b'), outage(2020)] })],
  }
  expect(textOf(before, after)).toMatchInlineSnapshot(`
    "WORSE  r2 is worse than r1
      failed: ssm/power-loss: a check, in 1 run (before: none)

      before  r1  1 run on lab, haywire 0.1.0
      after   r2  1 run on lab, haywire 0.2.0

      scenario        before  after
      ssm/power-loss  passed  failed  differs

      runs in which a check failed  before  after
      ssm/power-loss: a check            0      1  worse

      outage                                before           after  difference
      ssm/power-loss: power-off     4.30 s ± 14 ms  5.10 s ± 14 ms     +800 ms  too few runs
      ssm/power-loss: power-off #2  2.00 s ± 14 ms  2.02 s ± 14 ms      +20 ms  too few runs"
  `)
  expect(compare(before, after).outages[0]).toMatchObject({
    title: 'ssm/power-loss: power-off',
    differenceMs: 800,
    clear: null,
  })
})

test('several runs: medians, and no difference where the ranges overlap', () => {
  const runs = (...times: number[]): Side['runs'] => times.map(ms => run('pass', { outages: [outage(ms)] }))
  const [quick, slow] = [
    { name: 'old', runs: runs(4000, 4200, 4400) },
    { name: 'new', runs: [...runs(4410, 5000), run('inconclusive', { outages: [outage(5200)] })] },
  ]
  expect(textOf(quick, slow)).toMatchInlineSnapshot(`
    "INCONCLUSIVE  new: no new failures and no new data loss, but
      too few runs to compare the times of ssm/power-loss: that needs 4 runs of each build, or 2 of one and 9 of the other

      before  old  3 runs on lab, haywire 0.1.0
      after   new  3 runs on lab, haywire 0.1.0

      scenario        before         after
      ssm/power-loss  3 of 3 passed  2 of 3 passed, flaky: 1 inconclusive  differs

      outage                                        before                      after  difference
      ssm/power-loss: power-off  4.20 s (4.00 s to 4.40 s)  5.00 s (4.41 s to 5.20 s)     +800 ms  too few runs"
  `)
})

test('all of one side above all of the other, error bars included', () => {
  const side = (name: string, ...times: number[]): Side => ({
    name,
    runs: times.map(ms => run('pass', { outages: [outage(ms)] })),
  })
  expect(compare(side('old', 4000, 4200, 4400), side('new', 4429, 5000, 5200)).outages[0]).toMatchObject({
    clear: true,
    differenceMs: 800,
  })
  expect(compare(side('old', 4000, 4200, 4400), side('new', 4427, 5000, 5200)).outages[0]).toMatchObject({
    clear: false,
  })
})

test('what only one build has is listed', () => {
  const other: Side = {
    name: 'r3',
    runs: [run('pass', { outages: [], scenarios: [{ id: 'ssm/cut', verdict: 'pass', covers: [] }] })],
  }
  expect(compare(before, other)).toMatchObject({
    scenarios: [
      { id: scenario, before: 'passed', after: 'not run', same: false },
      { id: 'ssm/cut', before: 'not run', after: 'passed', same: false },
    ],
    outages: [
      { title: 'ssm/power-loss: power-off', after: null, differenceMs: null, clear: null },
      { title: 'ssm/power-loss: power-off #2', after: null },
    ],
  })
})

const repeated = (name: string, ms: number[], more = {}): Side => ({
  name,
  runs: ms.map(one => run('pass', { outages: [outage(one)], ...more })),
})

test('a build that is slower by more than chance is worse; one that is as it was is not', () => {
  const old = repeated('old', [4000, 4300, 4100, 4200, 4050])
  expect(judge(old, repeated('new', [5000, 5300, 4900, 5200, 5100]))).toEqual({
    verdict: 'worse',
    why: ['longer: ssm/power-loss: power-off: outage 5.10 s (before: 4.10 s)'],
  })
  expect(judge(old, repeated('new', [4250, 4010, 4100, 4320, 4150]))).toEqual({ verdict: 'not worse', why: [] })
  // Each is longer, but by so little that nobody minds.
  expect(judge(old, repeated('new', [4310, 4320, 4330, 4340, 4350])).verdict).toBe('not worse')
  expect(judge(old, repeated('new', [3000, 3300, 3100, 3200, 3050])).verdict).toBe('not worse')
})

test('times from an overloaded host do not make a build slower', () => {
  const spoiled = {
    scenarios: [{ id: scenario, verdict: 'inconclusive' as const, covers: [], spoiled: 'this host was 2 s late' }],
  }
  const old = repeated('old', [4000, 4300, 4100, 4200, 4050])
  const slow = repeated('new', [9000, 9300, 9100, 9200, 9050], spoiled)
  expect(judge(old, slow)).toEqual({
    verdict: 'unknown',
    why: [
      'no scenario passed or failed on both builds',
      'ssm/power-loss: 0 of 5 passed, 5 inconclusive (before: 5 of 5 passed)',
    ],
  })
})

test('a loss, or a check that never failed before, is worse at once', () => {
  const tally = { thing: 'account', acknowledged: 100, refused: 0, unknown: 0 }
  const failed = (...checks: string[]) => ({
    scenarios: [
      {
        id: scenario,
        verdict: 'fail' as const,
        covers: [],
        failures: checks.map(check => ({ check, verdict: 'fail' as const, why: '' })),
      },
    ],
  })
  const good = { made: [{ ...tally, lost: [] }] }
  const old = repeated('old', [4000], { ...good, ...failed('views-agree') })
  expect(
    judge(old, repeated('new', [4000], { made: [{ ...tally, lost: ['hw-1'] }], ...failed('views-agree') })),
  ).toEqual({
    verdict: 'worse',
    why: ['lost: 1 acknowledged account (before: none)'],
  })
  expect(judge(old, repeated('new', [4000], { ...good, ...failed('views-agree', 'no-vip-lost') })).why).toEqual([
    'failed: ssm/power-loss: no-vip-lost, in 1 run (before: none)',
  ])
  expect(
    judge(old, repeated('new', [4000], { made: [{ ...tally, lost: null }], ...failed('views-agree') })).why,
  ).toEqual([
    'the accounts were not read back, so data loss was not checked',
    'too few runs to compare the times of ssm/power-loss: that needs 4 runs of each build, or 2 of one and 9 of the other',
  ])
})

test('a scenario that never ran on the former build is inconclusive', () => {
  const after: Side = { name: 'r2', runs: [run('fail')] }
  const untried: Side = { name: 'r1', runs: [run('pass', { scenarios: [] })] }
  expect(judge(untried, after)).toMatchObject({
    verdict: 'unknown',
    why: expect.arrayContaining([expect.stringContaining('ssm/power-loss: failed (before')]),
  })
})

test('a flaky failure that becomes constant is worse, too', () => {
  const six = (name: string, reds: number): Side => ({
    name,
    runs: Array.from({ length: 6 }, (_, index) => run(index < reds ? 'fail' : 'pass', { outages: [] })),
  })
  expect(judge(six('old', 1), six('new', 2)).verdict).toBe('not worse')
  expect(judge(six('old', 1), six('new', 6)).verdict).toBe('worse')
})
