// The edges of the tolerances for SIP endpoints and calls. expc02 is without power from 20 to 40 s.
import { expect, test } from 'vitest'
import { scenariosOf, type Check, type Verdict } from '../../../../harness/check.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { endpointsStayRegistered } from '../../../../harness/systems/expressway/checks/endpoints-are-served.ts'
import { noDroppedCalls } from '../../../../harness/systems/expressway/checks/no-dropped-calls.ts'
import { sample, sampleSeries } from '../literal.ts'
import { applied } from '../operations.ts'
import { frame, inOrder, type Fault } from '../small-clusters.ts'

const nodes = ['expc01', 'expc02']
const until = 120

/** `ofSecond`: what the probe of expc02 sees by the time in seconds, if not the `usual`. */
function judge(
  check: Check,
  probe: string,
  usual: object,
  ofSecond: (seconds: number) => object | false,
  more: Partial<Fault> = {},
): Verdict {
  const faults = [{ fault: 'power-off', effect: 'off' as const, node: 'expc02', from: 20, to: 40, ...more }]
  const samples = nodes.flatMap((node): HistoryEvent[] =>
    sampleSeries(1, until, 500, seconds =>
      sample(seconds, probe, (node === 'expc02' && ofSecond(seconds)) || usual, { node }),
    ),
  )
  const limits = { endpointsMs: 15_000 }
  const [view] = scenariosOf(inOrder([...frame({ nodes, faults, until, promises: [], bounds: limits }), ...samples]))
  if (!view) throw new Error('a history without a scenario')
  return check.judge(view)
}

const unregistered = (from: number, to: number): Verdict =>
  judge(endpointsStayRegistered, 'registration', { at: 'expc01' }, seconds => seconds >= from && seconds < to && {})

test('an endpoint may lose one attempt without a fault', () => {
  expect(applied(unregistered(80, 87.5))).toEqual(['pass', 'one-failed-sip-attempt'])
  expect(unregistered(80, 88)).toMatchObject({
    verdict: 'fail',
    missedLimits: [{ byMs: 500, from: 80_000, to: 88_000 }],
  })
})

test('an endpoint that is served late or never again fails, unless the test host stood still for as long', () => {
  expect(applied(unregistered(21, 36))).toEqual(['pass'])
  expect(unregistered(21, 37).missedLimits).toEqual([{ byMs: 1000, from: 21_000, to: 37_000 }])
  expect(unregistered(100, until)).toMatchObject({ verdict: 'fail', missedLimits: [{ byMs: 12_000, from: 100_000 }] })
})

test.each([
  [noDroppedCalls, 'long-call', { state: 'goes on' }, { state: 'over', by: '481' }],
  [endpointsStayRegistered, 'registration', { at: 'expc02' }, { at: 'expc02', forgottenBy: 'expc02' }],
])('a peer may drop what it held only until it has recovered: %#', (check, probe, usual, dropped) => {
  const at = (then: number) => applied(judge(check, probe, usual, seconds => seconds === then && dropped))
  expect(at(30)).toEqual(['pass'])
  expect(at(40.5)).toEqual(['pass'])
  expect(at(50)).toEqual(['fail'])
})

test('after the recovery, an endpoint may not lose an attempt three times in a minute', () => {
  const failsAt = (...times: number[]): string[] =>
    applied(judge(endpointsStayRegistered, 'registration', { at: 'expc01' }, seconds => times.includes(seconds) && {}))
  expect(failsAt(57, 90, 117.5)).toEqual(['pass', 'one-failed-sip-attempt'])
  expect(failsAt(36, 37, 38)).toEqual(['pass', 'one-failed-sip-attempt'])
  expect(failsAt(57, 90, 116)[0]).toBe('fail')
})

test('in a planned outage calls may drop, and the time to register counts from the heal', () => {
  const planned = { node: 'switch', plannedOutage: true } as const
  const backAt = (to: number) =>
    applied(judge(endpointsStayRegistered, 'registration', { at: 'expc01' }, t => t >= 21 && t < to && {}, planned))
  const dropAt = (then: number) =>
    applied(judge(noDroppedCalls, 'long-call', { state: 'goes on' }, t => t === then && { state: 'over' }, planned))
  for (const inside of [backAt(55), dropAt(30)]) expect(inside).toEqual(['pass', 'planned-outage'])
  for (const [outside] of [backAt(56), dropAt(50)]) expect(outside).toBe('fail')
})

test.each([
  ['timeout', 1],
  ['481', 0],
])('a call that ended by %s has %i missed limits that an overloaded host may explain', (by, missed) => {
  const verdict = judge(noDroppedCalls, 'long-call', { state: 'goes on' }, t => t === 50 && { state: 'over', by })
  expect([verdict.verdict, verdict.missedLimits?.length ?? 0]).toEqual(['fail', missed])
})
