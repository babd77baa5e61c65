// The last lines of a run give the data loss in seconds and records, and a pass does not hide it.
import { expect, test } from 'vitest'
import type { Tally } from '../../../harness/presentation.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { begin, ended, glossary, judged, run, verdict } from '../literal.ts'

function printed(tally: Pick<Tally, 'lost' | 'dataLoss' | 'staleCopies'>, tolerances: string[] = []): string {
  const made = [{ thing: 'record', acknowledged: 9, refused: 0, unknown: 0, ...tally }]
  const events = [...begin, verdict('no-acknowledged-record-lost', 'pass', 'kept', { tolerances }), ended]
  return endText('RUN', judged(events, run('pass'), { ...glossary, measure: () => ({ made }) }))
}

test('an accepted loss is in the headline and in the figures', () => {
  const dataLoss = { ms: 1920, limitMs: 8000, accepted: true }
  const text = printed({ lost: ['a', 'b'], dataLoss }, ['accepted-data-loss'])
  expect(text).toContain('1 check passed; data was lost within the limit\n')
  expect(text).toContain('2 lost within the limit (a, b); 0 refused, 0 unknown; data loss: 1.92 s (limit 8 s)')
})

test('without a loss, the line appears only if the target sets the limit', () => {
  expect(printed({ lost: [], dataLoss: { ms: 0, limitMs: 8000, accepted: true } })).toContain(
    'data loss: none (limit 8 s)',
  )
  expect(printed({ lost: [] })).not.toContain('data loss:')
})

test('a stale replica is named', () => {
  expect(printed({ lost: [], staleCopies: ['pg-3'] })).toContain('none lost, but some are MISSING on pg-3;')
})
