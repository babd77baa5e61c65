// A verdict names the throttling that happened during its scenario.
import { expect, test } from 'vitest'
import { throttledPods } from '../../../app/run/throttled-pods.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { throttledMsIn } from '../../../harness/kubernetes/throttling.ts'

function sample(container: string, counters: string): HistoryEvent {
  const value = { container, throttledMs: throttledMsIn(counters) }
  return { t: 0, type: 'sample', probe: 'throttling', node: 'db-0', value }
}

test.for<[string, HistoryEvent, string[]]>([
  ['only earlier', sample('first', 'throttled_usec 5000000'), []],
  ["by the pod's limit", sample('first', 'throttled_usec 7000000\nnr_throttled 0\nthrottled_usec 0'), ['2 s']],
  ['in a new container, on cgroup v1', sample('second', 'nr_throttled 9\nthrottled_time 3000000000'), ['3 s']],
])('throttled %s', ([, last, times]) => {
  expect(throttledPods({ events: [sample('first', 'throttled_usec 5000000'), last] })).toEqual(
    times.map(
      time => `CPU limits throttled db-0 for ${time}; Haywire shares those limits, and may have slowed the cluster`,
    ),
  )
})

test('a missing counter is not zero', () => {
  expect(() => throttledMsIn('usage_usec 1')).toThrow('its cgroup does not count throttling')
})
