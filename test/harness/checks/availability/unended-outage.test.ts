// An outage that lasts until the end of the history is one finding, whichever limits it may have missed.
import { expect, test } from 'vitest'
import { answers, checks, fault, interruption, viewOf } from '../literal.ts'

test('it is not also reported as possibly too long', () => {
  const view = viewOf({ outageMs: 5000 }, answers(0, 2), fault(2, 'cut'), interruption(2, 4), interruption(8, 10))
  const { verdict, why } = checks['outage-shorter-than-bound'].judge(view)
  expect(verdict).toBe('unknown')
  expect(why).toContain('the outage had not ended')
  expect(why).not.toContain('may have exceeded')
})
