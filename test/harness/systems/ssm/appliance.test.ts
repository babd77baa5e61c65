// With only the console, page and network probes, a good failover passes and a broken cluster fails; the rest is not
// checked. The history is from the twin as an appliance, thinned to one connection in twenty.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { scenariosOf } from '../../../../harness/check.ts'
import { parseHistory } from '../../../../harness/history/history.ts'
import { judgeScenario } from '../../../../harness/systems/checks.ts'

const text = gunzipSync(readFileSync(join(import.meta.dirname, 'appliance.jsonl.gz'))).toString()
const red = (change = event => event) =>
  Object.fromEntries(
    scenariosOf(parseHistory(text).map(change))
      .flatMap(view => judgeScenario(view))
      .flatMap(({ check, verdict }) => (verdict === 'pass' ? [] : [[check, verdict]])),
  )
const sample = (probe, change) => event => (event.probe === probe && event.value ? change(event) : event)

test('a healthy failover', () => {
  expect(red()).toEqual({})
})

test.each([
  [
    'the standby serves as well',
    event => (event.probe === 'own-tcp' ? { ...event, error: undefined, value: { connected: true } } : event),
    { 'one-active-at-a-time': 'fail', 'no-automatic-failback': 'fail' },
  ],
  [
    'the page names the other server',
    sample('gui', event => ({
      ...event,
      value: { ...event.value, active: event.value.standby, standby: event.value.active },
    })),
    { 'views-agree': 'fail' },
  ],
  [
    'the page never says Normal again',
    sample('gui', event => (event.t > 50_000 ? { ...event, value: { ...event.value, cluster: 'Degraded' } } : event)),
    { 'cluster-converges': 'unknown' },
  ],
])('%s', (_, change, becomes) => {
  expect(red(change)).toMatchObject(becomes)
})

const noPages = event => (event.probe === 'gui' ? { ...event, probe: 'other' } : event)
const ruledOut = event => (event.type === 'scenario' ? { ...event, unwatched: { 'ha-page': 'no browser' } } : event)

test('samples of the page may be missing only if the target ruled it out', () => {
  expect(red(noPages)).toEqual({ 'cluster-converges': 'unknown', 'views-agree': 'unknown' })
  expect(red(event => ruledOut(noPages(event)))).toEqual({})
})

test('without the page, the consoles must still show a recovery', () => {
  const silent = sample('console', event => (event.t > 50_000 ? { ...event, value: undefined, error: 'down' } : event))
  expect(red(event => silent(ruledOut(noPages(event))))).toHaveProperty('cluster-converges')
})

test('without the page, the other views must still agree', () => {
  const bothActive = sample('console', event => ({
    ...event,
    value: { ...event.value, replication: event.value.replication && { ...event.value.replication, role: 'master' } },
  }))
  expect(red(event => bothActive(ruledOut(noPages(event))))).toMatchObject({ 'views-agree': 'fail' })
})
