// Split brain and failback are judged over the whole run, also where no scenario is watching.
import { expect, test } from 'vitest'
import { glossary } from '../../../app/run/glossary.ts'
import { scenariosOf } from '../../../harness/check.ts'
import type { NamedVerdict } from '../../../harness/checks/judge.ts'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { readerOf } from '../../../harness/history/reader.ts'
import { BetweenScenarios } from '../../../harness/systems/across-scenarios.ts'
import { judgeScenario } from '../../../harness/systems/checks.ts'
import { verdictOf } from '../../../reports/verdict/verdict.ts'
import { record, viewOf } from '../systems/generic/literal.ts'
import { fault, heal, sample, sampleSeries } from './literal.ts'
import { sayPossibleVoters } from '../../../harness/target/untested.ts'
import { untestedLine } from '../../../reports/terminal/scope-lines.ts'

type Primary = (seconds: number) => boolean

const checkNames = ['one-holder-at-a-time', 'no-automatic-failback']

/** Two scenarios, from 0 to 30 s and from 60 to 90 s. Flight recorders run in them, the `word` probe all the time. */
function run(primary: Record<string, Primary>, { promises = checkNames, error, asked = true }: Options = {}) {
  const scenario = (name: string, from: number, node: string): HistoryEvent[] => [
    { t: from * 1000, type: 'scenario', scenario: name, phase: 'begin', promises },
    ...fault(from + 5, name, 'power-off', node),
    ...heal(from + 15, name, 'power-off', node),
    { t: (from + 28) * 1000, type: 'step', step: `${name}#settled`, phase: 'end', title: 'steady', stage: 'settle' },
    ...Object.entries(primary).flatMap(([name, holds]) => record(name, from, from + 29, holds)),
    { t: (from + 30) * 1000, type: 'scenario', scenario: name, phase: 'end', ...(error && { error }) },
  ]
  const words = Object.entries(primary).flatMap(([node, holds]) =>
    sampleSeries(0, asked ? 120 : 0, 2000, seconds =>
      sample(seconds, 'word', { holds: holds(seconds) }, { node, tookMs: 50 }),
    ),
  )
  const events = [viewOf(['majority']).run!, ...scenario('first', 0, 'n1'), ...scenario('second', 60, 'n2'), ...words]
  return events.sort((a, b) => a.t - b.t)
}

interface Options {
  promises?: string[]
  error?: string
  asked?: boolean
}

function judgeBetweenScenarios(history: HistoryEvent[], names?: string[]): NamedVerdict[] {
  const between = new BetweenScenarios(readerOf(history), names)
  for (const view of scenariosOf(history)) between.add(view)
  return between.verdicts()
}

const n1: Primary = seconds => seconds < 5 || seconds > 68
const n2: Primary = seconds => seconds > 8 && seconds < 65
const verdicts = (history: HistoryEvent[]) =>
  judgeBetweenScenarios(history).map(({ check, verdict }) => `${check}: ${verdict}`)

test('a primary that stays between scenarios adds no verdict', () => {
  expect(verdicts(run({ n1, n2 }))).toEqual([])
})

test('two primaries for 20 s between scenarios fail, with no scenario in the verdict', () => {
  const history = run({ n1: seconds => n1(seconds) || (seconds > 35 && seconds < 55), n2 })
  expect(judgeBetweenScenarios(history, ['one-holder-at-a-time'])).toEqual([
    {
      check: 'one-holder-at-a-time',
      verdict: 'fail',
      why: expect.stringContaining(
        'after first: expected one primary node; n2 and n1: both reported being primary from 36 s',
      ),
      at: expect.any(Array),
    },
  ])
})

const failback = { n1: (seconds: number) => seconds < 5 || seconds > 42, n2: (s: number) => s > 8 && s < 40 }

test.each([true, false])('a failback between scenarios fails (probes asked meanwhile: %s)', asked => {
  expect(verdicts(run(failback, { asked }))).toEqual(['no-automatic-failback: fail'])
})

test('a failback after the last scenario fails', () => {
  const history = run({ n1: seconds => n1(seconds) && seconds < 100, n2: seconds => n2(seconds) || seconds > 102 })
  expect(verdicts(history)).toEqual(['no-automatic-failback: fail'])
})

test('the primary may move if no scenario forbids it, or if the scenario before was cut short', () => {
  expect(verdicts(run(failback, { promises: ['one-holder-at-a-time'] }))).toEqual([])
  expect(verdicts(run(failback, { error: 'interrupted' }))).toEqual([])
})

test('a step of the next scenario may move the primary before its first fault', () => {
  const migration: HistoryEvent = { t: 61_000, type: 'step', step: 'second#1', phase: 'begin', title: 'migrate' }
  const history = run({ n1: seconds => seconds < 5 || seconds > 62.5, n2: seconds => seconds > 8 && seconds < 62 })
  expect(verdicts(history)).toEqual(['no-automatic-failback: fail'])
  expect(verdicts([...history, migration].sort((a, b) => a.t - b.t))).toEqual([])
})

test('a failback fails if the new primary appears only after the next scenario has begun', () => {
  const step: HistoryEvent = { t: 60_100, type: 'step', step: 'second#1', phase: 'begin', title: 'wait' }
  const history = run({ n1: seconds => seconds < 5 || seconds > 62.5, n2: seconds => seconds > 8 && seconds < 59 })
  expect(verdicts([...history, step].sort((a, b) => a.t - b.t))).toEqual(['no-automatic-failback: fail'])
})

test('a failback during the next scenario fails, whether or not that has a fault', () => {
  const step: HistoryEvent = { t: 60_100, type: 'step', step: 'second#1', phase: 'begin', title: 'wait' }
  const roles = run({ n1: seconds => seconds < 5 || seconds > 63.5, n2: seconds => seconds > 8 && seconds < 63 })
  const history = [...roles, step].sort((a, b) => a.t - b.t)
  expect(judgeScenario(scenariosOf(history)[1]!, ['no-automatic-failback'])[0]?.verdict).toBe('fail')
  const faultless = history.filter(({ type, t }) => type !== 'fault' || t < 60_000)
  expect(verdicts(faultless)).toEqual(['no-automatic-failback: fail'])
})

test('a fault whose scenario has lost its first line is unknown', () => {
  const history = run({ n1, n2 }).filter(event => event.type !== 'scenario' || event.t !== 60_000)
  expect(judgeBetweenScenarios(history)).toEqual([
    {
      check: 'every-fault-proven-and-healed',
      verdict: 'unknown',
      why: 'power-off on n2 at 65 s is in no scenario, so no check judged it',
      at: [65_000],
    },
  ])
})

test('the result names the nodes that were primary in none of its scenarios', () => {
  const scopeOf = (history: HistoryEvent[]) => verdictOf({ history }, glossary()).scope
  expect(scopeOf(run({ n1: seconds => seconds < 40, n2: seconds => seconds > 42 })).neverPrimary).toBeUndefined()
  expect(scopeOf(run({ n1, n2: () => false })).caveats).toContain(
    'these nodes were never primary, so failover to them was not tested: n2',
  )
})

test("the result names the services that were left out, with the user's reason if there is one", () => {
  const untested = ['service/web', 'service/charts'].map(id => ({ id, why: 'no node' }))
  const deployment = { untested, notApplicable: { 'service/charts': 'only monitoring' } }
  const history = run({ n1, n2: () => false }).map(event =>
    event.type === 'run' ? { ...event, target: { ...event.target, ...deployment } } : event,
  )
  const { scope } = verdictOf({ history }, glossary())
  expect(untestedLine(scope)).toEqual(['not checked: service/web'])
  expect(scope.notChecked.slice(0, 2)).toMatchObject([
    { assertion: 'service/web', why: 'no node' },
    { assertion: 'service/charts', why: 'only monitoring', notApplicable: true },
  ])
  expect(sayPossibleVoters(deployment)).toBe(
    '. Partitions leave out service/web; if one decides on failovers, list it with `role: witness`',
  )
})

test('a person may move the primary at the very start of a case by hand', () => {
  const step: HistoryEvent = { t: 60_100, type: 'step', step: 'second#1', phase: 'begin', title: 'switch over' }
  const history = run({ n1: seconds => seconds < 5 || seconds > 62.5, n2: seconds => seconds > 8 && seconds < 59 }).map(
    (event): HistoryEvent => (event.type === 'scenario' && event.t === 60_000 ? { ...event, byHand: true } : event),
  )
  expect(verdicts([...history, step].sort((a, b) => a.t - b.t))).toEqual([])
})
