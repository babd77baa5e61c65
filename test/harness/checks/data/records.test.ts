// What became of records: their content, their number, their order, and writes that were repeated.
import { describe, expect, test } from 'vitest'
import { judgeBy } from '../../../../harness/checks/judge.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { genericChecks } from '../../../../harness/systems/generic/checks/index.ts'
import { ssmChecks } from '../../../../harness/systems/ssm/checks/index.ts'
import { viewOf } from '../literal.ts'
import { checkOf, create, judge, operation, readBack, readRepeated, repeat, said, write } from '../operations.ts'

type Row = [what: string, events: HistoryEvent[][], verdict: string]

function table(name: string, before: HistoryEvent[][], rows: Row[]): void {
  test.each(rows)('%s', (_, events, verdict) => {
    expect(said(judge(checkOf(genericChecks, name), ...before, ...events))).toBe(verdict)
  })
}

describe('no-acknowledged-record-lost', () => {
  const [invoke, ok] = write(1, 'a') as [HistoryEvent, HistoryEvent]
  table(
    'no-acknowledged-record-lost',
    [[invoke, ok], readBack(9, 'clients', 'a', 'b')],
    [
      [
        'a line that is in the history twice is one acknowledgement',
        [[invoke, ok]],
        'pass: every acknowledged record is stored, and no refused one is: 1 acknowledged, 0 refused, 0 without a clear answer; read back through clients',
      ],
      [
        'a second acknowledgement at another time is still a loss',
        [write(2, 'a')],
        'fail: expected each record to be acknowledged once; acknowledged twice, so the first write was lost: a',
      ],
      [
        'replicas that disagree on a write without an answer',
        [write(2, 'b', 'info'), readBack(10, 'n2', 'a')],
        'fail: expected the same records everywhere; stored elsewhere and missing here: b; read back through n2 at 10.1 s',
      ],
      [
        'a write without an answer that may have been stored between two read-backs',
        [write(2, 'b', 'info'), readBack(8, 'n2', 'a')],
        'unknown: the record b got no clear answer and may have been stored after the read-back through n2 at 8.1 s, so the copies cannot be compared',
      ],
      [
        'the same, and a second read-back has it',
        [write(2, 'b', 'info'), readBack(8, 'n2', 'a'), readBack(10, 'n2', 'a', 'b')],
        'pass: every acknowledged record is stored, and no refused one is: 1 acknowledged, 0 refused, 1 without a clear answer; read back through clients, n2',
      ],
    ],
  )
})

describe('content-is-intact', () => {
  const text = 'it’s 管理 "x"'
  table(
    'content-is-intact',
    [write(1, 'a', 'ok', text), readBack(9, 'clients', ['a', text])],
    [
      [
        'the same text everywhere',
        [readBack(9, 'n2', ['a', text])],
        'pass: the records contain exactly what was written: 1 through clients and 1 through n2',
      ],
      [
        'recoded on one replica',
        [readBack(9, 'n2', ['a', 'it’s ?? "x"'])],
        String.raw`fail: expected every record as written; 1 of 1 differ through n2 at 9.1 s: from character 6, a has "?? \"x\"" instead of "管理 \"x\""`,
      ],
      [
        'truncated',
        [readBack(9, 'n2', ['a', text.slice(0, -1)])],
        String.raw`fail: expected every record as written; 1 of 1 differ through n2 at 9.1 s: from character 11, a has nothing more instead of "\""`,
      ],
      [
        'a write without an answer that left half a record',
        [write(2, 'b', 'info', 'bb'), readBack(10, 'clients', ['a', text], ['b', ''])],
        'fail: expected every record as written; 1 of 2 differ through clients at 10.1 s: from character 1, b has nothing more instead of "bb"',
      ],
      [
        'a replica that gave only names',
        [readBack(9, 'n2', 'a')],
        'unknown: no record content was read through n2 at 9.1 s',
      ],
      [
        'a replica that could not be read',
        [operation(9, { f: 'read', node: 'n2' }, { phase: 'info', error: 'timeout' })],
        'unknown: the records could not be read back through n2 at 9 s: timeout',
      ],
    ],
  )

  test('an old history, whose records are only names, is not judged by it', () => {
    const view = viewOf({}, create(1, 'a'), readBack(9, 'vip', 'a'))
    expect(checkOf(ssmChecks, 'content-is-intact').applies(view)).toBe(false)
  })
})

describe('no-record-stored-twice', () => {
  table(
    'no-record-stored-twice',
    [write(1, 'a')],
    [
      ['once', [readBack(9, 'clients', 'a')], 'pass: found each record once through clients'],
      [
        'twice',
        [readBack(9, 'clients', 'a', 'a')],
        'fail: expected each record once; through clients at 9.1 s, 1 are listed more than once, such as a (2 times)',
      ],
      ['never read', [], 'unknown: the records were never read back through clients'],
    ],
  )

  test('a queue that delivers twice loses nothing', () => {
    const lost = checkOf(genericChecks, 'no-acknowledged-record-lost')
    expect(judge(lost, write(1, 'a'), readBack(9, 'clients', 'a', 'a')).verdict).toBe('pass')
  })
})

describe('records-keep-their-order', () => {
  const listed = (...names: string[]) => readBack(9, 'clients', ...names.map((name): [string, string] => [name, '']))
  table(
    'records-keep-their-order',
    [write(1, 'a'), write(1.05, 'b'), write(2, 'c'), write(0.5, 'late', 'info')],
    [
      [
        'writes that overlapped, or had no answer, in any order',
        [listed('b', 'a', 'c', 'late')],
        'pass: found the records in the order of their writes through clients',
      ],
      [
        'a later write before an earlier one',
        [listed('a', 'c', 'b')],
        'fail: expected the records in the order of their writes; through clients at 9.1 s, c (sent at 2 s) comes before b (acknowledged at 1.15 s)',
      ],
      ['only names', [readBack(9, 'clients', 'a', 'b')], 'unknown: too few records were read through clients at 9.1 s'],
    ],
  )
})

describe('failed-writes-work-when-repeated', () => {
  const expected =
    'fail: expected every retried record to be stored; b failed at 2 s (before any fault), and its retry at 10.1 s'
  table(
    'failed-writes-work-when-repeated',
    [write(1, 'a'), write(2, 'b', 'fail'), readBack(9, 'clients', 'a')],
    [
      [
        'acknowledged and stored',
        [repeat(10, 'b', 'ok'), readRepeated(11, 'b')],
        'pass: 1 of the 1 failed writes were retried, and each retry succeeded',
      ],
      ['refused again', [repeat(10, 'b', 'fail'), readRepeated(11)], `${expected} was refused: no`],
      ['no answer again', [repeat(10, 'b', 'info'), readRepeated(11)], `${expected} failed again: no`],
      [
        'acknowledged in vain',
        [repeat(10, 'b', 'ok'), readRepeated(11)],
        `${expected} was acknowledged, but is not stored`,
      ],
      [
        'not read back',
        [repeat(10, 'b', 'ok')],
        'unknown: the retried writes were not read back: no read was attempted',
      ],
      ['not repeated', [], 'unknown: 1 writes failed, and none was retried'],
    ],
  )

  table(
    'failed-writes-work-when-repeated',
    [write(1, 'a'), write(2, 'b', 'info'), readBack(9, 'clients', 'a', 'b')],
    [['nothing to repeat', [], 'pass: none of 2 writes failed without storing its record, so none was retried']],
  )

  test.each([
    ['timeout', 2000, 'unknown'],
    ['timeout', 0, 'fail'],
    ['http 500', 2000, 'fail'],
  ])('a retry that ends with %s while the test host stalls for %i ms: %s', (error, lateMs, verdict) => {
    const retry = repeat(10, 'b', 'fail').map(event => ('error' in event ? { ...event, error } : event))
    const host: HistoryEvent = { t: 10_100, type: 'sample', probe: 'host', value: { lateMs } }
    const events = [write(2, 'b', 'fail'), readBack(9, 'clients'), retry, [host], readRepeated(11)].flat()
    expect(judgeBy(genericChecks, viewOf({}, events), ['failed-writes-work-when-repeated'])).toMatchObject([
      { verdict },
    ])
  })
})
