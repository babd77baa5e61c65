// No history, however odd, makes a check throw or pass for want of evidence; and the work is linear in its length.
import { checks } from './literal.ts'
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../harness/check.ts'
import {
  convergences,
  judgeScenario,
  scenarioOutages,
  scenarioOutagesByObserver,
} from '../../../harness/systems/checks.ts'
import { parseHistory, type HistoryEvent } from '../../../harness/history/history.ts'
import { isolatedActive, plannedHandover, staleStandby, standbyLost, stories as everyStory, tell } from './story.ts'

const every = Object.keys(checks)
const stories = [plannedHandover, isolatedActive, standbyLost, staleStandby].map(story => ({
  story,
  events: tell(story),
}))

test('an empty history, and one of only a frame, passes nothing', () => {
  const frame: HistoryEvent[] = [
    { t: 0, type: 'scenario', scenario: 's', phase: 'begin' },
    { t: 1, type: 'scenario', scenario: 's', phase: 'end' },
  ]
  for (const history of [[], frame]) {
    const [view] = scenariosOf(history)
    expect(judgeScenario(view!, every).filter(({ verdict }) => verdict !== 'unknown')).toEqual([])
  }
})

test('values and events of any shape are missing evidence, never an error', () => {
  const odd: unknown[] = [
    null,
    undefined,
    true,
    -1,
    Infinity,
    '',
    'x',
    [],
    [null],
    {},
    { node: {} },
    { senders: null },
    { active: { node: 7 } },
  ]
  const random = sequence()
  for (let round = 0; round < 12; round += 1) {
    const { events } = stories[round % stories.length]!
    const history = events.map(event => {
      if (random() > 0.02) return event
      const fields = Object.keys(event).filter(field => !['t', 'type'].includes(field))
      const field = fields[Math.floor(random() * fields.length)] ?? 'value'
      return { ...event, [field]: odd[Math.floor(random() * odd.length)] } as HistoryEvent
    })
    for (const view of scenariosOf(history)) {
      expect(() => judgeScenario(view, every)).not.toThrow()
      for (const measure of [scenarioOutages, scenarioOutagesByObserver, convergences])
        expect(() => measure(view)).not.toThrow()
    }
  }
})

test('run and scenario events of any shape do not make a check throw', () => {
  for (const change of [
    { target: null },
    { target: { nodes: 'two' } },
    { target: { nodes: [null, { name: 'a' }] } },
    { bounds: null },
    { bounds: { outageMs: 'ten' } },
    { boundSources: 7 },
    { promises: 'all' },
    { promises: [7, 'views-agree'] },
  ]) {
    const history = tell(plannedHandover).map(event =>
      event.type === 'run' || event.type === 'scenario' ? ({ ...event, ...change } as HistoryEvent) : event,
    )
    for (const view of scenariosOf(history)) expect(() => judgeScenario(view)).not.toThrow()
  }
})

// A scenario is ended early by what stays red.
test.each(everyStory)('$scenario: a good story that is judged before its end is never a failure', story => {
  const events = tell(story)
  const turns = [...story.faults.flatMap(({ at }) => Object.values(at)), ...story.changes.map(({ t }) => t)]
  const moments = [...turns.flatMap(t => [t + 1, t + 15, t + 60, t + 700]), 5000, story.settled - 1000]
  for (const moment of moments) {
    const [view] = scenariosOf(events.filter(({ t }) => t <= moment))
    expect(
      judgeScenario(view!)
        .filter(({ verdict }) => verdict === 'fail')
        .map(({ check, why }) => `until ${moment}: ${check}: ${why}`),
    ).toEqual([])
  }
})

test('taking evidence away never turns a failure of evidence into a pass', () => {
  const random = sequence()
  for (let round = 0; round < 12; round += 1) {
    const { story, events } = stories[round % stories.length]!
    const kinds = [...new Set(events.map(kindOf))]
    const gone = kinds[Math.floor(random() * kinds.length)]
    const history = events.filter(event => kindOf(event) !== gone)
    const [view] = scenariosOf(history)
    const all = judgeScenario(view!, story.promises)
    expect({ gone, failed: all.filter(({ verdict }) => verdict === 'fail') }).toEqual({ gone, failed: [] })
  }
})

test('the work of judging grows linearly, up to a quarter of an hour and a quarter of a million events', () => {
  const judged = (settled: number) => {
    const history = tell({ ...plannedHandover, settled })
    const [view] = scenariosOf(history)
    const before = process.threadCpuUsage()
    const verdicts = judgeScenario(view!)
    scenarioOutages(view!)
    const { user, system } = process.threadCpuUsage(before)
    expect(verdicts.filter(({ verdict }) => verdict !== 'pass')).toEqual([])
    return { events: history.length, cpu: user + system }
  }
  const short = judged(900_000 / 16)
  const long = judged(900_000)
  expect(long.events).toBeGreaterThan(250_000)
  // Only the ratio is the same on a slow host and a fast one. Quadratic work would grow 256 times.
  expect(long.cpu / short.cpu).toBeLessThan(48)
})

test('a torn last line costs that line only', () => {
  const lines = tell(plannedHandover).map(event => JSON.stringify(event))
  const [view] = scenariosOf(parseHistory(`${lines.slice(0, -1).join('\n')}\n${lines.at(-1)?.slice(0, 20)}`))
  expect(new Set(judgeScenario(view!).map(({ verdict }) => verdict))).toEqual(new Set(['unknown']))
})

function kindOf(event: HistoryEvent): string {
  if (event.type === 'sample') return `${event.probe} ${event.node ?? ''}`
  if (event.type === 'op') return event.f
  return event.type
}

/** Numbers between 0 and 1, the same every time. */
function sequence(): () => number {
  let state = 7
  return () => (state = (state * 16807) % 2147483647) / 2147483647
}
