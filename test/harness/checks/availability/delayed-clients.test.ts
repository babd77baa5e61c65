import { expect, test } from 'vitest'
import { judgeScenario, scenarioOutages } from '../../../../harness/systems/checks.ts'
import { ack, acks, answers, checks, fault, heal, refuse, viewOf } from '../literal.ts'

const refusals = (from: number, to: number) =>
  Array.from({ length: Math.round((to - from) * 10) - 1 }, (_, index) => from + (index + 1) / 10).flatMap(seconds =>
    refuse(seconds, `refused at ${seconds}`),
  )

/** Writes are refused from 2 s to 12 s, and the clients send none in the pause. */
function outageWith([from, to]: number[], writeStallMs: number) {
  const refused = [...refusals(2, from), ...refusals(to, 12)]
  return viewOf({ writeStallMs }, acks(0, 2), fault(2, 'cut'), refused, acks(12, 30), heal(25, 'cut'))
}

const pauses = [
  { place: 'start', pause: [2, 4] },
  { place: 'middle', pause: [6, 8] },
  { place: 'end', pause: [10, 12] },
]
const judge = view => judgeScenario(view, ['writes-stall-shorter-than-bound'])[0]
const verdictOf = (pause: number[], limitMs: number) => judge(outageWith(pause, limitMs)).verdict

test.for(pauses)(
  'a pause at the $place of a stall leaves only the limits within that margin undecided',
  ({ pause }) => {
    expect([10_500, 9500, 8500, 7000].map(limitMs => verdictOf(pause, limitMs))).toEqual([
      'pass',
      'unknown',
      'unknown',
      'fail',
    ])
  },
)

test.for(pauses)("a pause at the $place of a stall widens the outage's margin of error", ({ pause }) => {
  const { ms, errorMs } = scenarioOutages(outageWith(pause, 45_000))[0]
  expect(ms + errorMs).toBeCloseTo(10_000, -1)
  expect(ms - errorMs).toBeLessThan(8000)
})

test.for([
  [2, 2.8],
  [11.2, 12],
])('a write that is due at %d s and sent at %d s fails no cluster', pause => {
  expect([9700, 9000].map(limitMs => verdictOf(pause, limitMs))).toEqual(['unknown', 'fail'])
})

test('rare writes still show a stall that only the heal ended', () => {
  const rare = Array.from({ length: 18 }, (_, index) => refuse(4 + 2 * index, index)).flat()
  const view = viewOf({ writeStallMs: 45_000 }, acks(0, 2), fault(2, 'cut'), rare, heal(39, 'cut'), acks(40, 50))
  expect(judge(view)).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('recovers by itself') })
})

test('a long pause after the heal hides no stall', () => {
  const stall = [...refusals(10, 14), ...refusals(18, 22)]
  const view = viewOf({ writeStallMs: 8000 }, acks(0, 10), fault(2, 'cut'), heal(5, 'cut'), stall, acks(22, 30))
  expect(judge(view)).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('clients paused') })
})

test('a long pause is missing evidence', () => {
  expect(verdictOf([5, 9], 45_000)).toBe('unknown')
})

test('a stall with a long pause in it is reported whole', () => {
  const stall = [...refusals(2, 2.6), ...refusals(6.5, 7.1)]
  const view = viewOf({ writeStallMs: 45_000 }, acks(0, 2), fault(2, 'cut'), stall, acks(7.1, 30), heal(25, 'cut'))
  const { ms, errorMs } = scenarioOutages(view)[0]
  expect(ms + errorMs).toBeCloseTo(5100, -2)
  expect(ms - errorMs).toBeLessThan(1200)
})

test("a slow client's own pace is not part of an outage during recovery", () => {
  const verdictAfter = (stallSeconds: number) => {
    const every2Seconds = (from: number) => Array.from({ length: 10 }, (_, index) => from + 2 * index)
    const resumed = 38 + stallSeconds
    const writes = [...every2Seconds(20), ...every2Seconds(resumed)].flatMap(seconds => {
      const [invoked, completed] = ack(seconds, seconds)
      return [{ ...invoked, t: (seconds === resumed ? 38 : seconds - 2) * 1000 }, completed]
    })
    const view = viewOf({ recoveryGapMs: 20_000 }, fault(2, 'cut'), heal(5, 'cut'), answers(0, 80), writes)
    return checks['recovery-interrupts-nobody'].judge(view).verdict
  }
  expect([21.5, 22.5].map(verdictAfter)).toEqual(['pass', 'fail'])
})

test('writes on kept connections do not end a stall, but its failure counts those that succeeded within it', () => {
  const kept = [ack(2.005, 'sent before'), ack(5, 'one'), refuse(6, 'no'), ack(9, 'two'), ack(12.005, 'answered after')]
    .flat()
    .map(event => ({ ...event, kept: true as const }))
  const stall = [acks(0, 2), fault(2, 'cut'), refusals(2, 12), acks(12, 30), heal(25, 'cut')]
  expect(judge(viewOf({ writeStallMs: 7000 }, ...stall, kept))).toMatchObject({
    verdict: 'fail',
    why:
      'expected an acknowledged account at least every 7 s (writeStall); no account was acknowledged for 10 s, ' +
      'from 2 s to 12 s (except for 2 writes on connections that stay open), after cut on primary-node',
  })
})
