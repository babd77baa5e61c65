// Writes that fail in Haywire's own relay leave a gap in the evidence, and may still have been stored.
import { expect, test } from 'vitest'
import { ledgerOf } from '../../../../harness/checks/analysis/ledger.ts'
import { writeStallWithinLimit } from '../../../../harness/checks/availability/write-stall-within-limit.ts'
import type { OpEvent } from '../../../../harness/history/history.ts'
import { records } from '../../../../harness/systems/generic/writes.ts'
import { fault, heal, viewOf } from '../literal.ts'
import { noWriteFails } from '../../../../harness/checks/availability/no-write-fails.ts'

test.for([
  { verdict: 'fail', mark: {} },
  { verdict: 'unknown', mark: { relayFailed: true } },
] as const)('ten seconds of failed writes with $mark: $verdict', ({ verdict, mark }) => {
  const writes = Array.from({ length: 60 }, (_, id): OpEvent[] => {
    const op = { type: 'op', id, client: 'a', f: records.create, value: `r${id}` } as const
    const result =
      id >= 20 && id < 40 ? ({ phase: 'info', error: 'broke', ...mark } as const) : ({ phase: 'ok' } as const)
    return [
      { ...op, t: id * 500, phase: 'invoke' },
      { ...op, t: id * 500 + 10, ...result },
    ]
  })
  const view = viewOf({ writeStallMs: 3000 }, ...writes, fault(5, 'power-off'), heal(25, 'power-off'))
  expect(writeStallWithinLimit({ statement: '', writes: records }).judge(view).verdict).toBe(verdict)
  expect(noWriteFails(records).judge(view).verdict).toBe(verdict)
  expect(ledgerOf(view, records).made.get('r30')).toMatchObject({ refused: false })
})
