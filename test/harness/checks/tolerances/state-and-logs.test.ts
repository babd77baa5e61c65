// The edges of the tolerances for what a cluster shows, logs and keeps on its nodes.
import { describe, expect, test } from 'vitest'
import type { Check } from '../../../../harness/check.ts'
import { judgeBy } from '../../../../harness/checks/judge.ts'
import { noLogErrors } from '../../../../harness/checks/recovery/no-log-errors.ts'
import { noLeakedState } from '../../../../harness/checks/recovery/no-leaked-state.ts'
import { sameOutputAfterRecovery } from '../../../../harness/checks/recovery/same-output-after-recovery.ts'
import { consistentStatus } from '../../../../harness/checks/status/consistent-status.ts'
import type { HistoryEvent, SampleEvent } from '../../../../harness/history/history.ts'
import { nobodyStates } from '../../../../harness/scenario/scenario.ts'
import { acks, fault, heal, sample, viewOf } from '../literal.ts'
import { primary, nodeState, secondary, vip } from '../story.ts'
import { begun, outcome } from './outcome.ts'

const loss = [...fault(10, 'off', 'power-off'), ...heal(20, 'off', 'power-off')]

describe('views-agree', () => {
  const surface = (name: string, firstMs: number, says: (t: number) => string | null) => ({
    surface: name,
    limitMs: 5000,
    looks: Array.from({ length: 401 }, (_, index) => firstMs + index * 1000).map(t => ({
      t,
      end: t + 800,
      says: says(t),
    })),
  })
  const check = (page: (t: number) => string | null): Check =>
    consistentStatus({
      statement: '',
      agreed: '',
      applies: () => true,
      questions: () => [
        { what: 'who is active', views: [surface('the page', 0, page), surface('SQL', 500, () => 'a')] },
      ],
      missing: () => [],
    })
  const unstated = begun(viewOf({ viewsAgreeMs: 600_000 }), { boundSources: { viewsAgreeMs: nobodyStates } })

  test.each<[string, (t: number) => string | null, string[]]>([
    ['wrong for the last 3 s', t => (t >= 396_000 ? 'b' : 'a'), ['pass']],
    ['wrong for the last 7 s', t => (t >= 392_000 ? 'b' : 'a'), ['unknown']],
    ['wrong for the last 100 s', t => (t >= 300_000 ? 'b' : 'a'), ['unknown']],
    ['the same after a longer lag that ended', t => (t < 200_000 || t >= 300_000 ? 'b' : 'a'), ['unknown']],
    ['a lag that ended with no statement', t => (t < 200_000 ? 'b' : null), ['pass']],
  ])('without a limit: %s', (_, page, expected) => expect(outcome(check(page).judge(unstated))).toEqual(expected))

  test('a lag beyond a stated limit is a missed limit', () => {
    const { missedLimits } = check(t => (t >= 100_000 && t <= 120_000 ? 'b' : 'a')).judge(
      viewOf({ viewsAgreeMs: 15_000 }),
    )
    expect(missedLimits).toEqual([{ byMs: 4200, from: 100_800, to: 120_000 }])
  })
})

describe('shows-the-same-as-before', () => {
  const snapshot = (seconds: number, at: string, more: object) =>
    sample(seconds, 'face', { at, reading: 'page', ...more })
  const judged = (time: string) =>
    sameOutputAfterRecovery.judge(
      begun(
        viewOf({}, snapshot(1, 'before', { facts: { time: '14:02 CET' } }), snapshot(30, 'after', { facts: { time } })),
        {
          mayDiffer: [{ fact: 'time$', part: '\\d+:\\d+', why: 'time passes' }],
        },
      ),
    )

  test('the time may change, but not its zone', () => {
    expect(outcome(judged('14:09 CET'))).toEqual(['pass', 'changing-facts'])
    expect(outcome(judged('13:09 UTC'))).toEqual(['fail'])
  })

  test('a twin of which nothing could be read at first is unknown', () => {
    const view = viewOf({}, snapshot(1, 'before', { unread: 'http 500' }))
    expect(judgeBy([sameOutputAfterRecovery], view).map(outcome)).toEqual([['unknown']])
  })
})

describe('nothing-left-behind', () => {
  const check = noLeakedState({ statement: '', sections: {}, moves: { addresses: () => [vip], unsaid: '' } })
  const audit = (at: 'before' | 'after', t: number, fields: object): HistoryEvent[] => {
    const sample = nodeState(primary, at, t) as SampleEvent
    return [{ ...sample, value: { ...(sample.value as object), ...fields } }, nodeState(secondary, at, t)]
  }
  const old = '/var/lib/haywire-flight-old'

  test.each([
    ['a clock that moved by 500 ms', {}, { clockOffsetMs: 500 }, ['pass', 'clock-correction']],
    ['a clock that moved by 501 ms', {}, { clockOffsetMs: 501 }, ['fail']],
    [
      '600 ms, read within 100 ms',
      { clockErrorMs: 40 },
      { clockOffsetMs: 600, clockErrorMs: 60 },
      ['pass', 'clock-correction'],
    ],
    ['1.5 s, read within 7 s', {}, { clockOffsetMs: 1500, clockErrorMs: 7000 }, ['pass', 'clock-correction']],
    ['5 s, read within 7 s', {}, { clockOffsetMs: 5000, clockErrorMs: 7000 }, ['unknown']],
    ['8 s, read within 7 s', {}, { clockOffsetMs: 8000, clockErrorMs: 7000 }, ['fail']],
    ['601 ms, read within 100 ms', { clockErrorMs: 40 }, { clockOffsetMs: 601, clockErrorMs: 60 }, ['fail']],
    ['what an earlier run left', { ours: [old] }, { ours: [old] }, ['pass']],
    ['something new beside that', { ours: [old] }, { ours: [old, '/run/haywire-new'] }, ['fail']],
  ])('%s', (_, before, after, expected) => {
    const view = viewOf({}, loss, audit('before', 500, before), audit('after', 30_000, after))
    expect(outcome(check.judge(view))).toEqual(expected)
  })

  test.each([
    { twin: false, boot: 'new', clockOffsetMs: 1500, expected: ['pass', 'clock-set-at-boot'] },
    { twin: false, boot: 'new', clockOffsetMs: 1501, expected: ['fail'] },
    { twin: false, boot: 'old', clockOffsetMs: 501, expected: ['fail'] },
    { twin: true, boot: 'new', clockOffsetMs: 501, expected: ['fail'] },
  ])('twin $twin, $boot boot, $clockOffsetMs ms', ({ twin, boot, clockOffsetMs, expected }) => {
    const boots = [
      sample(0.5, 'boot', { boot: 'old' }, { node: primary }),
      sample(30, 'boot', { boot }, { node: primary }),
    ]
    const audits = [audit('before', 500, {}), audit('after', 30_000, { clockOffsetMs })]
    const view = viewOf({}, loss, boots, ...audits)
    const run = view.run && { ...view.run, target: { ...view.run.target, twin } }
    expect(outcome(check.judge({ ...view, run }))).toEqual(expected)
  })
})

describe('logs-tell-no-bad-news', () => {
  const lists = {
    badNews: [{ pattern: 'Out of memory', why: 'a process was killed', source: 'oom_kill.c' }],
    expected: [{ program: 'corosync', pattern: 'link down', why: 'the peer is off' }],
  }
  const span = { log: 'journal', from: 1000, to: 31_000, lines: 0, dropped: 0 }
  const logs = (node: string, more: object) =>
    sample(31, 'logs', { since: 1000, startedAt: -5000, logs: [span], told: [], more: 0, ...more }, { node })
  const log = (more: object, others: object = {}) => ({ logs: [{ ...span, ...more }], ...others })
  const error = (program: string, text: string) => ({
    told: [{ t: 12_000, last: 12_000, log: 'journal', program, priority: 3, text, times: 1 }],
  })
  const overload = (seconds: number) => [sample(seconds, 'host', { lateMs: 900 })]
  const booted = { startedAt: 20_000 }

  test.each<[string, object, string[], HistoryEvent[]?]>([
    ['a log that begins 5 s after a boot', log({ from: 25_000 }, booted), ['pass', 'log-starts-late']],
    ['one that begins 5.1 s after it', log({ from: 25_100 }, booted), ['unknown']],
    ['an expected error', error('corosync', 'link down'), ['pass', 'expected-log-lines']],
    ['the same from another program', error('postgres', 'link down'), ['fail']],
    ['an error of the kernel', error('kernel', 'ACPI Error'), ['pass', 'kernel-errors']],
    ['a fatal one', error('kernel', 'Out of memory'), ['fail']],
    ['an error during an overload', error('pcs', 'timeout'), ['unknown', 'overloaded-host'], overload(17)],
    ['an error before an overload', error('pcs', 'timeout'), ['fail'], overload(19)],
    ['a fatal line during an overload', error('pcs', 'Out of memory'), ['fail'], overload(12)],
    ['80 lines a second after 10', log({ lines: 2400, usualPerSecond: 10 }), ['pass', 'log-volume']],
    ['one line more', log({ lines: 2401, usualPerSecond: 10 }), ['fail']],
    ['a line more for clients at work', log({ lines: 2401, usualPerSecond: 10 }), ['pass', 'log-volume'], acks(5, 6)],
    ['a flood that was too large to keep', log({ lines: 5000, dropped: 90_000, usualPerSecond: 0 }), ['fail']],
    ['the same in a history without the usual rate', log({ lines: 5000, dropped: 90_000 }), ['unknown']],
  ])('%s', (_, sample, expected, events = []) => {
    const view = viewOf({}, loss, events, logs(primary, sample), logs(secondary, {}))
    expect(outcome(noLogErrors.judge(begun(view, { logs: lists })))).toEqual(expected)
  })
})
