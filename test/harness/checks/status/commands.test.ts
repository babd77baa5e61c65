// A console command that returns before it has done what it says is seen by the server's own record.
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { checks, sample, sampleSeries, viewOf } from '../literal.ts'
import { primary } from '../story.ts'

const entered = (from: number, to: number, phase: 'ok' | 'info' = 'ok'): HistoryEvent[] => {
  const op = { type: 'op' as const, id: 1, client: 'console', f: 'command', node: primary, value: 'ha_cluster_stop' }
  return [
    { ...op, t: from * 1000, phase: 'invoke' },
    { ...op, t: to * 1000, phase },
  ]
}
/** The server's record, ten times a second: it is active until then, and has stopped from then on. */
const record = (stops: number, until = 6): HistoryEvent[] =>
  sampleSeries(0, until, 100, seconds =>
    sample(
      seconds,
      'flight',
      seconds < stops ? { vip: true, role: 'primary', writable: true } : { vip: false, role: 'down', writable: false },
      { node: primary, tookMs: 10 },
    ),
  )
const judge = (...events: HistoryEvent[][]) => checks['commands-return-when-done']!.judge(viewOf({}, ...events))

test('one that returns when it is done', () => {
  expect(judge(record(3), entered(2, 3.5))).toMatchInlineSnapshot(`
    {
      "at": [
        3500,
      ],
      "verdict": "pass",
      "why": "each command had finished its work when it returned: ha_cluster_stop on primary-node",
    }
  `)
})

test('one that returns at once', () => {
  expect(judge(record(3), entered(2, 2.05))).toMatchInlineSnapshot(`
    {
      "at": [
        2050,
        2100,
      ],
      "verdict": "fail",
      "why": "expected ha_cluster_stop to return only once HA has stopped; on primary-node it returned at 2.05 s, 950 ms too early",
    }
  `)
  expect(judge(record(9), entered(2, 2.05))).toMatchInlineSnapshot(`
    {
      "at": [
        2050,
        2100,
      ],
      "verdict": "fail",
      "why": "expected ha_cluster_stop to return only once HA has stopped; on primary-node it returned at 2.05 s, but that never happened",
    }
  `)
})

test('a command without evidence is unknown', () => {
  expect(judge(record(1, 2), entered(2, 3.5))).toMatchInlineSnapshot(`
    {
      "at": [
        3500,
      ],
      "verdict": "unknown",
      "why": "primary-node was not sampled within 1 s after ha_cluster_stop returned at 3.5 s",
    }
  `)
  expect(judge(record(3), entered(2, 2.05, 'info'))).toMatchInlineSnapshot(`
    {
      "at": [],
      "verdict": "unknown",
      "why": "none of these commands was run",
    }
  `)
})
