// What several runs of the same scenarios say together.
import { expect, test } from 'vitest'
import { spreadsOf } from '../../../reports/trends/spread.ts'
import { repeatSummary } from '../../../reports/trends/summary.ts'
import { run } from '../literal.ts'

test('repeats: outages as each place saw them, how long until the cluster was whole, and what became of the accounts', () => {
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

      without service, by place              runs     min  median     p95     max
      ha-stop on a, by vip-tcp from harness     3  1.00 s  2.00 s  3.00 s  3.00 s

      whole again after     runs     min  median     p95     max
      ha-stop on a             3  100 ms  100 ms  100 ms  100 ms
      ha-stop on a, time 2     2  200 ms  200 ms  200 ms  200 ms
      ha-stop on a, time 3     3  300 ms  300 ms  300 ms  300 ms

      accounts, in each run  min  median  max                 in all
      acknowledged            10      20   30                     60
      refused                  0       1    2                      3
      unknown                  1       1    1                      3
      lost                                     0, not read back in 1"
  `)
})

test('a run that somebody broke off makes no scenario unstable', () => {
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
      ssm/power-loss  4 of 5 passed  unstable: 1 failed

      without service       runs     min  median     p95     max
      ha-stop on a             5  3.90 s  4.20 s  5.00 s  5.00 s
      ha-stop on b             5  1.95 s  2.10 s  2.50 s  2.50 s
      ha-stop on a, time 2     5  1.00 s  1.00 s  1.00 s  1.00 s"
  `)
})
