// The timeline of phases, and the rules that a recovery must last. Node a is lost from 10 s to 20 s, and b takes over.
import { describe, expect, test } from 'vitest'
import type { ScenarioView } from '../../../../harness/check.ts'
import { timelineOf } from '../../../../harness/checks/analysis/phases.ts'
import { consistentStatus } from '../../../../harness/checks/status/consistent-status.ts'
import { commandOperation } from '../../../../harness/history/console-commands.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { rebooted } from '../../systems/generic/fencing/fenced.ts'
import { hit } from '../../systems/generic/replication/replicated.ts'
import { sample, sampleSeries } from '../literal.ts'
import { within, type Period } from '../primaries.ts'
import { rejoins, sick, story, type Change } from '../rejoining.ts'

const phases = (view: ScenarioView, node?: string): string =>
  timelineOf(view, node)
    .phases.map(({ name, from }) => `${name} ${from / 1000}`)
    .join(', ')

describe('the timeline', () => {
  test("a faulted node passes through every phase, and its peer's firewall rule is no fault", () => {
    const rule = hit(10, 20, 'c', 'unheard-node').map(event => ({ ...event, effect: 'unharmed' as const }))
    const view = story([rejoins], rule)
    const all = 'healthy 0, faulted 10, failed-over 13, rejoining 20, recovered 24'
    expect([phases(view), phases(view, 'a'), phases(view, 'c')]).toEqual([all, all, 'healthy 0'])
  })

  test('a running scenario ends in its current phase', () => {
    const view = story([rejoins])
    const events = view.events.filter(({ t }) => t < 16_000)
    expect(phases({ ...view, events })).toBe('healthy 0, faulted 10, failed-over 13')
  })

  test('a failover waits for the next write, but a console command is none', () => {
    const answered = (who: object) =>
      [9000, 19_000].flatMap((t, id) =>
        ['invoke', 'ok'].map(phase => ({ type: 'op', t, id, phase, value: 'something', ...who }) as HistoryEvent),
      )
    expect(phases(story([rejoins], answered({ client: 'one', f: 'create' })))).toContain('failed-over 19')
    expect(phases(story([rejoins], answered(commandOperation)))).toContain('failed-over 13')
  })

  test('there is no failover without quorum', () => {
    expect(phases(story([rejoins], hit(10, 20, 'c')))).toBe('healthy 0, faulted 10, rejoining 20, recovered 24')
  })
})

describe('recovery within 30 s', () => {
  const recovery = (view: ScenarioView) => judgeScenario(view, ['cluster-converges'])[0]!
  const repeatedly = (from: number, period: number, length: number): Period[] =>
    [0, 1, 2].map(index => [from + index * period, from + index * period + length])

  test.each<[string, string, Change[]]>([
    ['one bad sample', 'pass', [['c', sick, [70, 71]]]],
    ['a reset in the last second', 'pass', [['c', 'reset', [99, 100]]]],
    ['timeouts for 15 s', 'pass', [['c', { whole: null }, [60, 75]]]],
    ['timeouts for 25 s', 'unknown', [['c', { whole: null }, [60, 85]]]],
    ['timeouts until after the limit', 'unknown', [rejoins, ['a', 'timeout', [24, 55]]]],
    ['unhealthy until after the limit', 'fail', [['a', sick, [20, 55]]]],
    ['a restart to rejoin', 'pass', [['a', sick, [30, 36]]]],
    ['the same on another node', 'fail', [['c', sick, [30, 36]]]],
    ['a second restart', 'fail', [['a', sick, [26, 28], [34, 36]]]],
    ['a relapse within the limit', 'fail', [['a', sick, [36, 38]]]],
    ['a crash loop that ends within the limit', 'fail', [['a', sick, ...repeatedly(23, 6, 3)]]],
    ['lone bad samples that keep coming', 'fail', [['a', sick, ...repeatedly(40, 10, 1)]]],
    ['no primary', 'fail', [['b', { holds: false }, [40, 44]]]],
    ['a node that is unreachable again', 'fail', [['a', 'unreachable', [40, 44]]]],
  ])('%s: %s', (_, verdict, changes) => expect(recovery(story(changes)).verdict).toBe(verdict))

  test('a node that has booted by 30 s may restart once too, within 15 s of that', () => {
    const boot = hit(12, 20, 'a').map(event => (event.t > 20_000 ? { ...event, t: 30_000 } : event))
    const booting: Change = ['a', 'unreachable', [20, 30]]
    const restarts = (...periods: Period[]) => recovery(story([booting, ['a', sick, ...periods]], boot)).verdict
    expect([restarts([44, 47]), restarts([45, 48]), restarts([36, 38], [44, 47])]).toEqual(['pass', 'fail', 'fail'])
  })

  describe('on a test host that stalls from 60 s to 70 s', () => {
    const host = sampleSeries(60, 70, 1000, t => sample(t, 'host', { lateMs: 1000 }))
    const connections = (error: string, period: Period) =>
      sampleSeries(0, 100, 100, t =>
        within(t, period)
          ? sample(t, 'web-tcp', undefined, { from: 'harness', error })
          : sample(t, 'web-tcp', { connected: true }, { from: 'harness' }),
      )

    test.each<[string, string, Change]>([
      ['a node cannot be reached meanwhile', 'unknown', ['c', 'unreachable', [62, 68]]],
      ['it cannot be reached for longer', 'fail', ['c', 'unreachable', [62, 80]]],
      ['it cannot be reached again later', 'fail', ['c', 'unreachable', [62, 68], [80, 84]]],
      ['it is unhealthy meanwhile', 'fail', ['c', sick, [62, 68]]],
    ])('%s: %s', (_, verdict, change) => expect(recovery(story([change], host)).verdict).toBe(verdict))

    test.each<[string, Period, string]>([
      ['timeout', [62, 68], 'unknown'],
      ['timeout', [62, 80], 'fail'],
      ['refused', [62, 68], 'fail'],
    ])('a status probe always times out, and connections get "%s" during %j: %s', (error, period, verdict) => {
      const more = [...host, ...connections(error, period)]
      expect(recovery(story([['a', 'timeout', [20, 100]]], more, { doors: [{ name: 'web' }] })).verdict).toBe(verdict)
    })
  })

  test('a failback is part of rejoining, unless the target rules it out', () => {
    const failback: Change[] = [
      ['b', { holds: false }, [40, 100]],
      ['a', { holds: true }, [44, 100]],
    ]
    expect(recovery(story(failback, [], { lacks: ['no-failback'] })).verdict).toBe('pass')
    expect(recovery(story(failback)).verdict).toBe('fail')
  })
})

describe('fencing after the heal', () => {
  const fenced = (changes: Change[], times: number[], target = {}) =>
    judgeScenario(
      story(
        changes,
        times.flatMap(t => rebooted('a', t, t + 1)),
        target,
      ),
      ['no-healthy-node-fenced'],
    )[0]!

  test.each<[string, boolean, Change[], number[]]>([
    ['while the node rejoins', false, [['a', sick, [20, 48]]], [40]],
    ['after it has recovered', true, [rejoins], [40]],
    ['twice', true, [['a', sick, [20, 48]]], [22, 40]],
  ])('%s; fails: %s', (_, fails, changes, times) => expect(fenced(changes, times).verdict === 'fail').toBe(fails))

  test('without fencing, a container that exits has crashed', () => {
    const { why } = fenced([], [70], { power: 'engine', lacks: ['fencing'] })
    expect(why).toContain('a crashed: its container exited between 70 s and 71 s')
  })
})

test.each<[Period, string]>([
  [[13, 50], 'pass'],
  [[40, 41], 'pass'],
  [[40, 50], 'fail'],
])('a page that may lag by 60 s names the old primary during %j: %s', (wrong, verdict) => {
  const views = [[0, 0] as Period, wrong].map((period, index) => ({
    surface: `page ${index}`,
    limitMs: 5000,
    looks: Array.from({ length: 100 }, (_, t) => ({
      t: t * 1000,
      end: t * 1000,
      says: within(t, [0, 13], period) ? 'a' : 'b',
    })),
  }))
  const questions = () => [{ what: 'the primary', views }]
  const check = consistentStatus({ statement: '', agreed: '', applies: () => true, questions, missing: () => [] })
  expect(check.judge(story([rejoins])).verdict).toBe(verdict)
})
