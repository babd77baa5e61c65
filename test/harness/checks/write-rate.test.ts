// Seven faults leave 3 s between them, and the minimum is one write a second.
import { expect, test } from 'vitest'
import { verdictOn } from './served.ts'

const faults = Array.from({ length: 7 }, (_, round) => 2.5 + 12 * round).map(from => ({
  effect: 'off' as const,
  node: 'n2',
  from,
  to: from + 8.9,
}))

test.for([
  [200, 'pass'],
  [1500, 'unknown'],
] as const)('a write every %i ms in many short periods: %s', ([writeEveryMs, verdict]) => {
  expect(verdictOn('load-high-enough', { faults, until: 85, writeEveryMs }).verdict).toBe(verdict)
})
