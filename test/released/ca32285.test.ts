// What was written against the first release keeps working: its scenarios load, and tell step by step what they told
// then, on a target file of that time. Their files and plan are as `git archive ca32285` and `run --plan` gave them.
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { gunzipSync } from 'node:zlib'
import { afterAll, expect, test } from 'vitest'
import { printPlan } from '../app/catalogue/print-plan.ts'
import { readTargetFile } from '../../app/targets/target-file.ts'
import { inTodaysWords, withPlainLabels } from './reworded.ts'
import { importFromPackage, stepsOf, withoutWatch, withTodaysUndo } from './since.ts'
import { withPlainIds } from '../../reports/plain-ids.ts'

const here = join(import.meta.dirname, 'ca32285')
const folder = mkdtempSync(join(tmpdir(), 'haywire-released-'))
afterAll(() => rmSync(folder, { recursive: true }))
execFileSync('tar', ['-xzf', join(here, 'scenarios.tar.gz'), '-C', folder])
importFromPackage(folder)

/** What is looked at the same way by other means is told otherwise. */
const reworded = [
  [
    '/, /high-availability, /accounts, /network: http 200, each time',
    'the workspace, High Availability Status, Accounts, Network: each time',
  ],
  ['no page with its cookie, but the way to the log-in', 'no page with its cookies, but the log-in'],
  // No document says how the product draws the line between the servers.
  [/, line (?:joined|broken)/g, ''],
  // A Cisco virtual account belongs to one local account alone.
  [/([^:]+)(: Active, [^:\n]*Cisco Virtual Account \S+)/g, (_, account, told) => `${account}${told} of${account}`],
]
const today = text => reworded.reduce((told, [before, now]) => told.replaceAll(before, now), withTodaysUndo(text))

/** Times of day are of the moment at which a plan is made. */
const timeless = text => text.replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'TIME')
const plans = new Map(
  today(timeless(gunzipSync(readFileSync(join(here, 'plan.txt.gz'))).toString()))
    .split(/^(?=ssm\/)/m)
    .slice(1)
    .map(plan => [plan.slice(0, plan.indexOf(':')), plan]),
)
const files = readdirSync(join(folder, 'scenarios/ssm')).filter(file => file.endsWith('.ts') && file !== 'hand-back.ts')
const comparable = plan => stepsOf(inTodaysWords(plan)).map(withPlainLabels)

test.each(files)('%s', async file => {
  const { default: scenario } = await import(pathToFileURL(join(folder, 'scenarios/ssm', file)).href)
  const lines = []
  await printPlan(readTargetFile(join(here, 'target.yaml')), [scenario], line => lines.push(line))
  const plan = timeless(withoutWatch(lines).join('\n'))
  expect(comparable(plan)).toEqual(comparable(withPlainIds(plans.get(scenario.id))))
})

test('none of them is missing', () => {
  expect(files).toHaveLength(plans.size)
  expect(plans.size).toBeGreaterThan(40)
})
