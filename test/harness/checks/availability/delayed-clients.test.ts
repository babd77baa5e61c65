import { expect, test } from 'vitest'
import { judgeScenario, scenarioOutages } from '../../../../harness/systems/checks.ts'
import { acks, fault, heal, refuse, viewOf } from '../literal.ts'

/** Writes are refused from 2 s to 12 s, and the clients send none in the pause. */
function outageWith([from, to]: number[], writeStallMs: number) {
  const refused = Array.from({ length: 99 }, (_, index) => 2.1 + index / 10)
    .filter(seconds => seconds < Number(from) || seconds > Number(to))
    .flatMap(seconds => refuse(seconds, `refused at ${seconds}`))
  return viewOf({ writeStallMs }, acks(0, 2), fault(2, 'cut'), refused, acks(12, 30), heal(25, 'cut'))
}

const pauses = [
  { place: 'start', pause: [2, 4] },
  { place: 'middle', pause: [6, 8] },
  { place: 'end', pause: [10, 12] },
]
const verdictOf = (pause: number[], limitMs: number) =>
  judgeScenario(outageWith(pause, limitMs), ['writes-stall-shorter-than-bound'])[0]?.verdict

test.for(pauses)('a pause at the $place of a stall decides neither a pass nor a failure', ({ pause }) => {
  expect([10_500, 9500, 8500, 7000].map(limitMs => verdictOf(pause, limitMs))).toEqual([
    'pass',
    'unknown',
    'unknown',
    'fail',
  ])
})

test.for(pauses)("a pause at the $place of a stall widens the outage's margin of error", ({ pause }) => {
  const { ms, errorMs } = scenarioOutages(outageWith(pause, 45_000))[0]
  expect(ms + errorMs).toBeCloseTo(10_000, -1)
  expect(ms - errorMs).toBeLessThan(8000)
})

test('a long pause is missing evidence', () => {
  expect(verdictOf([5, 9], 45_000)).toBe('unknown')
})
