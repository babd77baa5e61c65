// People who talk while a fault keeps the service away make no outage longer, and hide none.
import { expect, test } from 'vitest'
import { ack, answers, checks, fault, heal, interruption, viewOf } from './literal.ts'

const pause = (from, to, about) => [
  { t: from * 1000, type: 'pause', pause: '1', phase: 'begin', ...about },
  { t: to * 1000, type: 'pause', pause: '1', phase: 'end', by: 'board' },
]
/** Nobody serves from 2 s to 14 s, while the run waits from 4 s to 12 s. */
const talked = (about, limits) =>
  viewOf(
    limits,
    answers(0, 2),
    fault(2, 'all-off'),
    interruption(2, 14),
    pause(4, 12, about),
    heal(13, 'all-off'),
    answers(14, 16),
    ack(1, 'before'),
    // Clients go on trying.
    Array.from({ length: 24 }, (_, n) => ({
      t: 2000 + n * 500,
      type: 'op',
      id: 9000 + n,
      client: 'c',
      f: 'create',
      phase: 'invoke',
      value: `n${n}`,
    })),
    Array.from({ length: 24 }, (_, n) => ({
      t: 2100 + n * 500,
      type: 'op',
      id: 9000 + n,
      client: 'c',
      f: 'create',
      phase: 'fail',
      error: 'refused',
    })),
    ack(14.5, 'after'),
  )

test.each([
  ['outage-shorter-than-bound', 'outageMs'],
  ['writes-stall-shorter-than-bound', 'writeStallMs'],
])('%s: a pause right before the heal is not counted', (check, limit) => {
  const { judge } = checks[check]
  expect(judge(talked({ at: 'proof', undoes: 'all-off' }, { [limit]: 7000 })).verdict).toBe('pass')
  expect(judge(talked({ at: 'proof', undoes: 'all-off' }, { [limit]: 3000 })).verdict).toBe('fail')
  expect(judge(talked({ at: 'fault' }, { [limit]: 7000 })).verdict).toBe('fail')
})
