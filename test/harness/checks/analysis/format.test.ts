// How checks print a limit.
import { viewOf } from '../literal.ts'
import { expect, test } from 'vitest'
import { limitOf } from '../../../../harness/checks/analysis/format.ts'

test.each([
  [2 / 3, '0.667'],
  [0.002, '0.002'],
  [1234, '1234'],
  [1234.4, '1234'],
])('a rate of %d is printed as %s, and is applied in full', (limit, printed) => {
  const view = viewOf({ loadPerSecond: limit })
  expect(limitOf(view, 'loadPerSecond')).toEqual({ limit, said: `${printed} (minWriteRate)` })
})
