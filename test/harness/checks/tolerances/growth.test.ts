// The edges of what may grow over ten failovers.
import { expect, test } from 'vitest'
import { judge, type Turn } from '../turns.ts'
import { outcome } from './outcome.ts'

const level = { outageS: 2, processes: 40, memoryMb: 500, diskMb: 900, temporaryFiles: 4 }

test.each<[Partial<Turn>, string[]]>([
  [{}, ['pass']],
  [{ outageS: 3.9 }, ['pass', 'failover-time-variation']],
  [{ outageS: 4.2 }, ['fail']],
  [{ processes: 45, memoryMb: 650, diskMb: 964, temporaryFiles: 8 }, ['pass', 'resource-variation']],
  [{ processes: 46 }, ['fail']],
  [{ memoryMb: 651 }, ['fail']],
  [{ diskMb: 965 }, ['fail']],
  // Five failovers lie between the third turn and the eighth.
  [{ temporaryFiles: 9 }, ['fail']],
])('after the last three: %j', (last, expected) => {
  expect(outcome(judge(10, index => ({ ...level, ...(index >= 7 && last) })))).toEqual(expected)
})
