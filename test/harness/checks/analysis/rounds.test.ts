// A recorded run of keepalived: the primary is stopped at 17 s, the standby is off at 32 s, and the primary at 75 s.
import { readFileSync } from 'node:fs'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { glossary } from '../../../../app/run/glossary.ts'
import { scenariosOf } from '../../../../harness/check.ts'
import type { HistoryEvent } from '../../../../harness/history/history.ts'
import { displayId } from '../../../../harness/history/stored-ids.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'
import { missingVerdicts } from '../../../../reports/verdict/damage.ts'
import { figuresOf } from '../../../../reports/verdict/figures.ts'
import { observe } from '../../../../reports/verdict/observed.ts'

const recorded = gunzipSync(readFileSync(new URL('mixed-faults.jsonl.gz', import.meta.url)))
  .toString()
  .trim()
  .split('\n')
  .map(line => JSON.parse(line) as HistoryEvent)

function verdictsWith(change: (event: HistoryEvent) => HistoryEvent): Record<string, string> {
  const [view] = scenariosOf(recorded.map(change))
  return Object.fromEntries(judgeScenario(view).map(({ check, verdict }) => [displayId('check', check), verdict]))
}

test('the failovers do not count against the round of the standby', () => {
  const verdicts = verdictsWith(event => event)
  expect(verdicts).toMatchObject({ 'no-read-outage': 'pass', 'survivors-answer': 'pass' })
  expect(new Set(Object.values(verdicts))).toEqual(new Set(['pass']))
})

test('a check for a disruption that did not happen needs no verdict, but every other does', () => {
  const [view] = scenariosOf(
    recorded.map(event => {
      if (event.type !== 'scenario' || !event.disruptions) return event
      const other = { failure: 'partition', affects: 'all', checks: ['one-side-serves'], bounds: {}, boundSources: {} }
      return { ...event, promises: event.promises?.concat(other.checks), disruptions: [...event.disruptions, other] }
    }),
  )
  const [observed, verdicts] = [observe(view, glossary()), judgeScenario(view)]
  expect(missingVerdicts(observed, verdicts)).toEqual([])
  expect(missingVerdicts(observed, verdicts.slice(1))).toHaveLength(1)
})

test('an outage within the limit fails if only the standby was lost', () => {
  const verdicts = verdictsWith(event =>
    event.type === 'sample' && event.probe.startsWith('web-') && event.t > 32_000 && event.t < 38_000
      ? { ...event, value: undefined, error: 'refused' }
      : event,
  )
  expect(verdicts).toMatchObject({ 'no-read-outage': 'fail', 'outage-within-limit': 'pass' })
})

test.for([
  ['graceful-stop', 'pass'],
  ['node-loss', 'fail'],
])('a limit of 2 s for a %s applies only to those rounds: %s', ([failure, verdict]) => {
  const limited = (event: HistoryEvent): HistoryEvent => {
    if (event.type !== 'scenario' || !event.disruptions) return event
    const disruptions = event.disruptions.map(kind =>
      kind.failure === failure ? { ...kind, bounds: { ...kind.bounds, outageMs: 2000 } } : kind,
    )
    return { ...event, disruptions }
  }
  expect(verdictsWith(limited)['outage-within-limit']).toBe(verdict)
  const { outages } = figuresOf([observe(scenariosOf(recorded.map(limited))[0], glossary())])
  expect(outages.find(({ boundMs }) => boundMs === 2000)?.fault).toBe(verdict === 'pass' ? 'stop-node' : 'power-off')
})
