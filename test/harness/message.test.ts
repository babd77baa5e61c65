// A message is a plain English string to its callers, and an id with values in the history.
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { HistoryWriter, readHistory } from '../../harness/history/history.ts'
import { message, nested } from '../../harness/message.ts'
import { startClock } from '../../harness/time/clock.ts'
import { notDescribed } from '../../scripts/validate-history.ts'
import { temporaryFolder } from '../reports/literal.ts'

test('values are data, never ICU', () => {
  expect(message('test.stop', 'stop <b>{node}</b> after {ms} ms', { node: "{a, plural}'", ms: 12_000 })).toBe(
    "stop <b>{a, plural}'</b> after 12000 ms",
  )
  expect(message('test.nodes', '{count, plural, one {# node} other {# nodes}}', { count: 1 })).toBe('1 node')
})

test('the history keeps the English, and adds the ids and values of the sentences that have them', () => {
  const path = join(temporaryFolder(), 'history.jsonl')
  const when = message('test.again', 'again')
  const title = message('test.write', 'write to {node} {when}', { node: 'again', when: nested(when) })
  const step = { t: 1, type: 'step', step: 'a#1', phase: 'begin' } as const
  new HistoryWriter(path, startClock()).append({ ...step, title, expected: 'plain' }, { ...step, title: 'plain' })

  const values = { node: 'again', when: { id: 'test.again', text: 'again' } }
  expect(readHistory(path)).toEqual([
    {
      ...step,
      title: 'write to again again',
      expected: 'plain',
      messages: [{ id: 'test.write', text: 'write to again again', values }],
    },
    { ...step, title: 'plain' },
  ])
  expect(notDescribed(readHistory(path))).toEqual([])
})
