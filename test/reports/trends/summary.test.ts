// What several runs of the same scenarios say together.
import { expect, test } from 'vitest'
import { spreadsOf } from '../../../reports/trends/spread.ts'
import { repeatSummary } from '../../../reports/trends/summary.ts'
import { run } from '../literal.ts'

test('repeats: outages by observer, recovery times, and client writes', () => {
  const runs = [1000, 3000, 2000].map((ms, index) =>
    run('pass', {
      outages: [],
      sightings: [
        { fault: 'ha-stop', node: 'a', ms, errorMs: 10, seenBy: 'vip-tcp from harness' },
        { fault: 'ha-stop', node: 'a', ms: 0, errorMs: 10, seenBy: 'vip-https from client' },
      ],
      // The second heal of the second run is not known: the third is still the third.
      convergences: [
        { fault: 'ha-stop', node: 'a', ms: 100 },
        { fault: 'ha-stop', node: 'a', ms: index === 1 ? null : 200 },
        { fault: 'ha-stop', node: 'a', ms: 300 },
      ],
      accounts: { acknowledged: 10 * (index + 1), refused: index, unknown: 1, lost: index === 2 ? null : [] },
    }),
  )
  expect(repeatSummary(runs)).toMatchInlineSnapshot(`
    "3 runs
      ssm/power-loss  3 of 3 passed

      outage, by observer                    runs     min  median     p95     max
      ha-stop on a, by the TCP probe of vip     3  1.00 s  2.00 s  3.00 s  3.00 s

      recovery time    runs     min  median     p95     max
      ha-stop on a        3  100 ms  100 ms  100 ms  100 ms
      ha-stop on a #2     2  200 ms  200 ms  200 ms  200 ms
      ha-stop on a #3     3  300 ms  300 ms  300 ms  300 ms

      accounts per run  min  median  max                  total
      acknowledged       10      20   30                     60
      refused             0       1    2                      3
      unknown             1       1    1                      3
      lost                                0, not read back in 1"
  `)
})

test('an interrupted run does not make a scenario flaky', () => {
  expect(repeatSummary([run('pass'), run('pass'), run('interrupted')])).toContain(
    'ssm/power-loss  2 of 3 passed  1 interrupted\n',
  )
})

test('repeats: how often each ended how, and the spread of each outage', () => {
  const times = [4100, 4300, 3900, 5000, 4200]
  const runs = times.map((ms, index) =>
    run(index === 3 ? 'fail' : 'pass', {
      outages: [
        { fault: 'ha-stop', node: 'a', ms, errorMs: 10 },
        { fault: 'ha-stop', node: 'b', ms: ms / 2, errorMs: 10 },
        { fault: 'ha-stop', node: 'a', ms: 1000, errorMs: 10 },
      ],
    }),
  )
  expect(spreadsOf(runs)[0]).toEqual({
    title: 'ha-stop on a',
    runs: 5,
    minMs: 3900,
    medianMs: 4200,
    p95Ms: 5000,
    maxMs: 5000,
    errorMs: 10,
  })
  expect(repeatSummary(runs)).toMatchInlineSnapshot(`
    "5 runs
      ssm/power-loss  4 of 5 passed  flaky: 1 failed

      outage           runs     min  median     p95     max
      ha-stop on a        5  3.90 s  4.20 s  5.00 s  5.00 s
      ha-stop on b        5  1.95 s  2.10 s  2.50 s  2.50 s
      ha-stop on a #2     5  1.00 s  1.00 s  1.00 s  1.00 s"
  `)
})
