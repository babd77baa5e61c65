// Two nights differ in their twin, seed, primary and times. CI servers must still see the same tests.
import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import type { HistoryEvent } from '../../../harness/history/history.ts'
import { uniqueOf } from '../../../harness/run-context.ts'
import { writeAllureResults } from '../../../reports/ci/allure.ts'
import { junitXml } from '../../../reports/ci/junit.ts'
import { stableTarget } from '../../../reports/ci/stable-names.ts'
import type { Report } from '../../../reports/model.ts'
import { begin, ended, report, temporaryFolder, verdict } from '../literal.ts'

function night(target: string, seed: number, titles: string[]): Report {
  const steps = titles.map((title, index): HistoryEvent => ({
    t: 10 + index,
    type: 'step',
    step: `ssm/power-loss#${seed + index}`,
    phase: 'end',
    title: title.replace('SEED', uniqueOf({ seed })),
    check: 'views-agree',
    outcome: 'pass',
  }))
  return report([...begin, ...steps, ended, verdict('views-agree', 'pass', 'they do')], 'pass', { target, seed })
}

const monday = night('ssm-0a1b2c3d', 98_765, [
  'Accounts lists TEST SEED',
  'status on a',
  'status on b',
  '10.0.0.5 is healthy again after 4.31 s',
])
const tuesday = night('ssm-ffee0011', 12, [
  'Accounts lists TEST SEED',
  'status on b',
  'status on a',
  '10.7.0.10 is healthy again after 850 ms',
])

test('only a twin loses its suffix, because two real clusters may differ in nothing else', () => {
  expect([true, false].map(twin => stableTarget({ name: 'db-20261120', twin }))).toEqual(['db', 'db-20261120'])
})

test('JUnit has the same names', () => {
  const namesIn = (run: Report): string[] =>
    [...junitXml(run).matchAll(/<test\w+ name="([^"]*)"/g)].map(([, name = '']) => name)
  expect(namesIn(monday)).toEqual([
    'haywire ssm',
    'power loss hands over',
    'views-agree',
    'Accounts lists TEST',
    'status on NODE',
    'status on NODE (2)',
    'ADDRESS is healthy again after TIME',
  ])
  expect(namesIn(tuesday)).toEqual(namesIn(monday))
})

test('Allure has the same history id, unless the cluster is another', () => {
  const idsIn = (run: Report): string[] => {
    const folder = temporaryFolder()
    writeAllureResults(run, folder)
    return globSync(join(folder, 'allure-results/*-result.json')).map(
      path => (JSON.parse(readFileSync(path, 'utf8')) as { historyId: string }).historyId,
    )
  }
  expect(idsIn(monday)).toHaveLength(1)
  expect(idsIn(tuesday)).toEqual(idsIn(monday))
  expect(idsIn(night('lab-2', 1, []))).not.toEqual(idsIn(monday))
})
