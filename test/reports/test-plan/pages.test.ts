// report.html, the dashboard and the console use a test plan's ids, order and words.
import { readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { expect, test } from 'vitest'
import { readHistory } from '../../../harness/history/history.ts'
import { presentation } from '../../../harness/systems/ssm/presentation.ts'
import { writeReports } from '../../../reports/index.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { emptyState, take } from '../../../reports/terminal/live.ts'
import { openRun } from '../../../reports/verdict/open-run.ts'
import { replayed } from '../dashboard/dashboard.ts'
import { glossary } from '../literal.ts'
import { judgedLine, recordPlanRun, type LiteralCase } from './literal.ts'

const cases: LiteralCase[] = [
  { id: '5.10', title: '<i>Failover</i>\u001B[2J', steps: ['fault', 'attested'] },
  { id: '5.11', continues: '5.10' },
  { id: '5.2', steps: ['pass', 'fail', 'unreached'] },
  { id: '5.3', chosen: false },
  { id: '5.4', notApplicable: 'No SAN here' },
]

async function pageOf(planned: LiteralCase[]): Promise<string> {
  const { html } = await writeReports(recordPlanRun(planned), { glossary, allureReport: false })
  return readFileSync(html, 'utf8')
}

function textsOf(page: string, pattern: RegExp): string[] {
  return (page.match(pattern) ?? []).map(part => part.replaceAll(/(?:<[^>]*>|\s)+/g, ' ').trim())
}

test('report.html has every case, and each step with its judged line or its witness', async () => {
  const page = await pageOf(cases)
  expect(textsOf(page, /<section class="card case.*?<\/h2>/gs)).toMatchInlineSnapshot(`
    [
      "Passed 5.10 &lt;i&gt;Failover&lt;/i&gt;",
      "Passed 5.11 Title of 5.11",
      "Failed 5.2 Title of 5.2",
      "Not run 5.3 Title of 5.3",
      "Not applicable 5.4 Title of 5.4",
    ]
  `)
  expect(textsOf(page, /<li [^>]*id="c3-2".*?<\/dl>/gs)).toMatchInlineSnapshot(`
    [
      "2. Action 2 Failed Expected b is the master replication master Observed b is a standby",
    ]
  `)
  expect(page).toContain(`<pre data-line="40" role="mark">${judgedLine}</pre>`)
  expect(page).toContain('<b>Attested by A. Rossi, not measured.</b> Both green')
  const links = [...page.matchAll(/<a [^>]*href="#([^"]*)"/g)].map(([, id]) => id)
  expect(links.filter(id => !page.includes(` id="${id}"`))).toEqual([])
})

test.for([
  { other: { notApplicable: 'No SAN here' }, headline: 'Passed' },
  { other: { chosen: false }, headline: 'This run passed, but the plan is incomplete' },
])('headline: $headline', async ({ other, headline }) => {
  expect(textsOf(await pageOf([{ id: '1' }, { id: '2', ...other }]), /<h1>.*<\/h1>/g)).toEqual([headline])
})

test('the console and the page show preconditions as text', async () => {
  const planned = [{ id: '1', preconditions: '<i>Licensed</i>' }]
  const state = emptyState()
  const events = readHistory(join(recordPlanRun(planned), 'history.jsonl'))
  const lines = events.flatMap(event => take(state, event, presentation, (_, text) => text))
  expect(lines).toContain('           1 assumes: <i>Licensed</i>')
  expect(await pageOf(planned)).toContain('<b>Preconditions:</b> &lt;i&gt;Licensed')
})

test('the console prints each numbered step once', () => {
  const state = emptyState()
  const events = readHistory(join(recordPlanRun(cases), 'history.jsonl'))
  expect(events.flatMap(event => take(state, event, presentation, (_, text) => text))).toMatchInlineSnapshot(`
    [
      "    1.0 s  5.10 <i>Failover</i>",
      "    3.0 s  injecting: power off a",
      "    4.0 s  injected: power off a",
      "    5.0 s  undoing: power off a",
      "    6.0 s  undone: power off a",
      "    7.0 s  ✓ 5.10 step 1: Action 1",
      "   11.0 s  ✓ 5.10 step 2: Action 2. Attested by A. Rossi, not measured",
      "   12.0 s  5.11 Title of 5.11",
      "   15.0 s  ✓ 5.11 step 1: Action 1",
      "   19.0 s  5.2 Title of 5.2",
      "   23.0 s  ✓ 5.2 step 1: Action 1",
      "   27.0 s  ✗ 5.2 step 2: Action 2: b is a standby",
    ]
  `)
})

test('the summary names the case and the step that failed', () => {
  const folder = recordPlanRun(cases)
  expect(endText(folder, openRun(folder, glossary).run, glossary).replace(folder, 'RUN')).toMatchInlineSnapshot(`
    "
    FAILED: 1 check failed, 1 inconclusive, 2 passed
      HA acceptance, 5 cases: 2 passed, 1 failed, 1 not run, 1 not applicable
      ✓ 5.10 <i>Failover</i> (attested)
      ✓ 5.11 Title of 5.11
      ✗ 5.2 Title of 5.2
          Step 2 failed: Action 2
            expected: b is the master; replication master
            observed: b is a standby
      – 5.3 Title of 5.3: not run. It was not selected
      – 5.4 Title of 5.4: not applicable. No SAN here
      outage: 4.31 s ± 14 ms after power-off on a (limit 30 s)
    run     RUN
    rerun   npx haywire run ssm/power-loss --target lab"
  `)
})

test('the dashboard ticks only a step that was checked', async () => {
  const tape = await replayed(recordPlanRun([{ id: '1', steps: ['pass', 'fault', 'not checked', 'fail'] }]), glossary)
  const states = tape.at(Infinity).notes.flatMap(note => (note.of === 'numbered' ? note.state : []))
  expect(states).toEqual(['pass', 'pass', 'unknown', 'fail'])
})

test('a resumed run shows the failure of the day before, and links to its evidence', async () => {
  const first = recordPlanRun([
    { id: '1', steps: ['fail'] },
    { id: '2', chosen: false },
  ])
  const second = recordPlanRun([{ id: '1', chosen: false }, { id: '2' }], { day: 2, parent: dirname(first) })
  const resumes = JSON.stringify([{ path: '../day-1', startedAt: '2026-11-01T09:00:00.000Z' }])
  const history = join(second, 'history.jsonl')
  writeFileSync(history, readFileSync(history, 'utf8').replace('"type":"run"', `$&,"resumes":${resumes}`))
  const page = readFileSync((await writeReports(second, { glossary, allureReport: false })).html, 'utf8')
  expect(textsOf(page, /<h1>.*<\/h1>/g)).toEqual(['This run passed, but the plan has failed'])
  expect(page).toContain('href="./../day-1/evidence/status.txt"')
  expect((await replayed(second, glossary)).at(Infinity).end).toMatchObject({
    ending: 'fail',
    decision: 'refused',
    plan: { cases: [{ result: 'fail' }, { result: 'pass' }] },
  })
})

test('only a passed plan has a timeline above its cases', async () => {
  const pages = await Promise.all([pageOf([{ id: '1', steps: ['fault'] }]), pageOf(cases)])
  const aboveCases = pages.map(page => textsOf(page.split('<h2>Cases</h2>')[0], /<h3>Timeline.*?<\/h3>/g))
  expect(aboveCases).toEqual([['Timeline of 1'], []])
})
