// A verdict names the member that ran before Haywire could observe it.
import { expect, test } from 'vitest'
import { unobservedPods } from '../../../app/run/unobserved-pods.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'

function samplesOf(node: string, lastContainer: string, roleTimes: number[]): HistoryEvent[] {
  return [
    { t: 0, probe: 'pod-address', value: {} },
    { t: 0, probe: 'boot', value: { boot: 'first' } },
    ...roleTimes.map(t => ({ t, probe: 'flight', value: { holds: false } })),
    { t: 20_000, probe: 'boot', value: { boot: lastContainer } },
  ].map(sample => ({ type: 'sample', node, ...sample }))
}

test.for<[number[], string]>([
  [[1000, 15_000], '14 s'],
  [[1000], '19 s'],
])('with roles at %j ms, the gap is %s', ([times, gap]) => {
  expect(
    unobservedPods({ events: [...samplesOf('db-0', 'second', times), ...samplesOf('db-1', 'first', times)] }),
  ).toEqual([
    `db-0 was replaced, and its role was not observed for ${gap}, so a split brain at its start can be missed`,
  ])
})
