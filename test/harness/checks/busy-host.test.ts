// An overloaded test host explains lateness, never a wrong result. A run that only it made inconclusive may be run
// again.
import { expect, test } from 'vitest'
import { scenariosOf, type ScenarioView, type Verdict } from '../../../harness/check.ts'
import { hostTooLate, hostOverloadIn } from '../../../harness/checks/tolerances/overloaded-host.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import type { HistoryEvent, StepEvent } from '../../../harness/history/history.ts'
import { sample, sampleSeries, step, viewOf } from './literal.ts'
import { isolatedActive, plannedHandover, primary, secondary, tell, withChanges } from './story.ts'

const hostLate = (events: HistoryEvent[], from: number, to: number): HistoryEvent[] =>
  events.map(event =>
    event.type === 'sample' && event.probe === 'host' && event.t >= from && event.t <= to
      ? { ...event, value: { lateMs: 900, load: 25 } }
      : event,
  )
const unseen = (events: HistoryEvent[], from: number, to: number): HistoryEvent[] =>
  events.filter(
    event =>
      !(
        event.type === 'sample' &&
        event.probe === 'flight' &&
        event.node === primary &&
        event.t > from &&
        event.t < to
      ),
  )
const judged = (events: HistoryEvent[]): { view: ScenarioView; verdicts: Verdict[]; spoiled: string | undefined } => {
  const view = scenariosOf(events)[0]!
  const verdicts = judgeScenario(view)
  return { view, verdicts, spoiled: hostOverloadIn(view, verdicts) }
}

test('what is late on a host that was too busy to measure shows nothing; what is wrong stays wrong, and is not measured again', () => {
  const { verdicts, spoiled } = judged(
    hostLate(
      tell(
        withChanges(
          { ...plannedHandover, bounds: { ...plannedHandover.bounds, convergenceMs: 2000 } },
          { t: 30_000, set: { alsoClaims: primary } },
        ),
      ),
      0,
      99_000,
    ),
  )
  expect(
    Object.fromEntries((verdicts as ReturnType<typeof judgeScenario>).map(({ check, verdict }) => [check, verdict])),
  ).toMatchObject({
    'one-active-at-a-time': 'fail',
    'cluster-converges': 'unknown',
    'load-high-enough': 'unknown',
    'no-acknowledged-account-lost': 'pass',
  })
  expect(spoiled).toBeUndefined()
})

test('it explains only assertions that timed out or observed nothing', () => {
  const busy = sampleSeries(0, 20, 1000, seconds => sample(seconds, 'host', { lateMs: 900 }, { from: 'harness' }))
  const said = (limit: Partial<StepEvent>): Verdict | undefined => {
    const events = step(5, 'Accounts lists TEST', 'accounts-as-documented', 'fail', 'TEST is Pending').map(
      event => ({ ...event, ...limit }) as HistoryEvent,
    )
    const view = viewOf({ hostLateMs: 500 }, ...busy, ...events)
    return judgeScenario(view, ['accounts-as-documented'])[0]
  }
  expect(said({ within: '5s' })).toMatchObject({
    verdict: 'unknown',
    why: expect.stringContaining('so this is inconclusive: Accounts lists TEST') as string,
    undecided: 'late host',
    told: expect.stringMatching(/^Accounts lists TEST: expected/) as string,
  })
  // What had to stay true was seen to be false: that is a wrong result.
  expect(said({ for: '5s' })).toMatchObject({ verdict: 'fail' })
  expect(said({ unseen: true })).toMatchObject({ verdict: 'unknown' })
  expect(said({})).toMatchObject({ verdict: 'fail' })
  const long = { observed: 'not within 9s: the page\n  0 s – 9 s: TEST is Pending', seenLast: 'TEST is Pending' }
  expect(said({ ...long, within: '10min' })?.short).toMatch(/ within 10min; last observed: TEST is Pending \(at 5 s\)$/)
  // The host stood still for 10 s of those minutes.
  expect(said({ within: '10min' })).toMatchObject({ verdict: 'fail' })
  expect(said({ within: '10min', unseen: true })).toMatchObject({ verdict: 'unknown' })
})

test('an overloaded host explains what was late, and does not affect what was on time', () => {
  // The client says how late it is as well, and nothing about CPUs.
  const crowded = (events: HistoryEvent[]): HistoryEvent[] =>
    events.flatMap(event =>
      event.type === 'sample' && event.probe === 'host'
        ? [
            { ...event, value: { lateMs: 3, waitMs: 700, stalledMs: { [secondary]: 900 }, load: 30 } },
            { ...event, from: 'client' },
          ]
        : event,
    ) as HistoryEvent[]
  const late = judged(crowded(tell({ ...plannedHandover, bounds: { ...plannedHandover.bounds, convergenceMs: 2000 } })))
  expect(
    late.verdicts.filter(({ verdict }) => verdict !== 'pass').map(({ verdict, why }) => [verdict, why.split(':')[0]]),
  ).toEqual([['unknown', 'the test host was overloaded']])
  expect(late.spoiled).toContain('the test host was overloaded')
  expect(judged(crowded(tell(plannedHandover))).verdicts.every(({ verdict }) => verdict === 'pass')).toBe(true)
})

test.for([
  [{ simulator: true }, 'unknown'],
  [{}, 'fail'],
] as const)('without containers, a wait for the CPU delays only a simulator: %j', ([target, verdict]) => {
  const events = tell({ ...plannedHandover, bounds: { ...plannedHandover.bounds, convergenceMs: 2000 } }).map(event => {
    if (event.type === 'run') return { ...event, target: { ...event.target, ...target } }
    return event.type === 'sample' && event.probe === 'host' ? { ...event, value: { lateMs: 3, waitMs: 700 } } : event
  }) as HistoryEvent[]
  expect(judged(events).verdicts.filter(one => one.verdict !== 'pass')).toMatchObject([{ verdict }])
})

test('answers that come late on a busy host are no refusals; a service that hangs is', () => {
  const served = (...late: { t: number; ms: number }[]): string => {
    const events = tell(plannedHandover).map(event => {
      const slow = late.find(({ t, ms }) => event.t >= t && event.t < t + ms)
      return slow && event.type === 'sample' && event.probe === 'vip-https' && event.value
        ? { ...event, tookMs: slow.t + slow.ms - event.t + 1000 }
        : event
    }) as HistoryEvent[]
    return judged(events).verdicts.find(
      verdict => (verdict as { check?: string }).check === 'no-read-refused-in-service',
    )!.verdict
  }
  const now = [15_000, 16_500, 18_000, 19_500, 21_000, 31_000, 32_500].map(t => ({ t, ms: 400 }))
  expect(served(...now)).toBe('pass')
  expect(served({ t: 11_500, ms: 2200 }, { t: 18_200, ms: 1900 })).toBe('fail')
})

test('a network path that loses answers before any fault says nothing about the cluster', () => {
  const served = (twin: boolean, ...interruptions: number[]): string => {
    const events = tell(plannedHandover).map(event => {
      if (event.type === 'run') return { ...event, target: { ...event.target, twin } }
      if (event.type !== 'sample' || event.probe !== 'vip-tcp' || event.from !== 'harness') return event
      const { value: _, ...sample } = event
      return interruptions.some(t => event.t >= t && event.t < t + 1800) ? { ...sample, error: 'timeout' } : event
    }) as HistoryEvent[]
    return judged(events).verdicts.find(
      verdict => (verdict as { check?: string }).check === 'no-read-refused-in-service',
    )!.verdict
  }
  const [early, later] = [5000, 19_000]
  expect(served(false, 12_000, later)).toBe('fail')
  expect(served(false, early, 12_000, later)).toBe('unknown')
  expect(served(true, early, 12_000, later)).toBe('unknown')
})

test('it explains a late announcement of the VIP, not a missing one', () => {
  const announced = (
    busy: (events: HistoryEvent[]) => HistoryEvent[],
    ...changes: Parameters<typeof withChanges>[1][]
  ): string | undefined =>
    judged(
      busy(tell(withChanges(plannedHandover, { t: 10_100, set: { announces: undefined } }, ...changes))),
    ).verdicts.find(verdict => (verdict as { check?: string }).check === 'vip-announced-after-takeover')?.verdict
  const late = [
    { t: 27_900, set: { announces: 'gratuitous' as const } },
    { t: 28_000, node: secondary, set: { vip: true } },
  ]
  expect(announced(events => events, ...late)).toBe('fail')
  expect(announced(events => hostLate(events, 0, 99_000), ...late)).toBe('unknown')
  expect(announced(events => hostLate(events, 0, 99_000))).toBe('fail')
})

test('a host that was overloaded throughout calls for a rerun; a healthy run does not', () => {
  expect(judged(hostLate(tell(plannedHandover), 0, 99_000)).spoiled).toContain(
    'the test host was overloaded: probes ran',
  )
  expect(judged(tell(plannedHandover)).spoiled).toBeUndefined()
})

test('a single stall explains the samples missing at that time, and nothing else', () => {
  const gap = unseen(tell(isolatedActive), 20_000, 22_000)
  expect(judged(gap).verdicts.some(({ verdict }) => verdict === 'unknown')).toBe(true)
  expect(judged(gap).spoiled).toBeUndefined()
  expect(judged(hostLate(gap, 21_500, 22_500)).spoiled).toContain('the test host stalled')
  expect(judged(hostLate(gap, 39_500, 40_500)).spoiled).toBeUndefined()
  expect(judged(hostLate(unseen(gap, 30_000, 32_000), 21_500, 22_500)).spoiled).toBeUndefined()
})

test('a cluster that was not healthy in time is explained by a host that was late in that time', () => {
  const events = [
    ...sampleSeries(0, 30, 1000, seconds => sample(seconds, 'host', { lateMs: 3 }, { from: 'harness' })),
    ...sampleSeries(31, 60, 1000, seconds => sample(seconds, 'host', { lateMs: 800 }, { from: 'harness' })),
  ].flat()
  expect(hostTooLate(events, { from: 31_000, limitMs: 500 })).toContain('800 ms late')
  expect(hostTooLate(events.slice(0, 30), { from: 0, limitMs: 500 })).toBeUndefined()
  expect(hostTooLate(events, { from: 31_000, limitMs: undefined })).toBeUndefined()
})
