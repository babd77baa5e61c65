// The tolerances of the products' own checks: a run just inside one passes and says so, and one just outside it fails.
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { plannedHandover, primary, secondary, tell, withChanges } from '../story.ts'

const verdictOn = (check: string, history: HistoryEvent[]) => judgeScenario(scenariosOf(history)[0]!, [check])[0]!

const servesUntil = (t: number) =>
  tell(
    withChanges(
      plannedHandover,
      { t: 10_000, node: primary, set: { alsoServes: true } },
      { t, node: primary, set: { alsoServes: false } },
    ),
  )

/** The log grows by a byte each millisecond, and the standby has replayed what was there `lagMs` earlier. */
const lagging = (lagMs: number): HistoryEvent[] =>
  tell(plannedHandover).map(event => {
    if (event.type !== 'sample' || event.probe !== 'sql' || !event.value || event.t < 30_000) return event
    const position = Math.round(event.t - (event.node === secondary ? 0 : lagMs))
    return { ...event, value: { ...(event.value as object), lsn: `1/${position.toString(16).toUpperCase()}` } }
  })

/** The takeover is at 10.4 s, and so later than this limit. */
const announcedAt = (t: number) =>
  tell({ ...plannedHandover, bounds: { ...plannedHandover.bounds, outageMs: 200 } })
    .map(event =>
      event.type === 'sample' && (event.value as { kind?: string } | undefined)?.kind === 'gratuitous'
        ? { ...event, t }
        : event,
    )
    .sort((a, b) => a.t - b.t)

test.each<[tolerance: string, check: string, inside: () => HistoryEvent[], outside: () => HistoryEvent[]]>([
  ['web-outlasts-vip', 'standby-serves-no-gui', () => servesUntil(13_000), () => servesUntil(15_000)],
  ['replay-lag', 'replication-runs-from-active-to-standby', () => lagging(4000), () => lagging(7000)],
  ['announced-with-the-takeover', 'vip-announced-after-takeover', () => announcedAt(11_200), () => announcedAt(11_800)],
])('%s, in %s', (tolerance, check, inside, outside) => {
  expect(verdictOn(check, inside())).toMatchObject({ verdict: 'pass', tolerances: expect.arrayContaining([tolerance]) })
  expect(verdictOn(check, outside()).verdict).toBe('fail')
})

test('pings may be blocked from the start, but may not stop later', () => {
  const blockedFrom = (t: number) =>
    verdictOn(
      'outage-shorter-than-bound',
      tell(plannedHandover).map(event => {
        if (event.type === 'run' && event.target) return { ...event, target: { ...event.target, twin: false } }
        if (event.type !== 'sample' || !event.probe.startsWith('vip-ping') || event.t < t) return event
        const { value: _, ...sample } = event
        return { ...sample, error: 'unanswered' }
      }),
    )
  expect(blockedFrom(0)).toMatchObject({ verdict: 'pass', tolerances: ['blocked-pings'] })
  expect(blockedFrom(2000).verdict).toBe('fail')
})
