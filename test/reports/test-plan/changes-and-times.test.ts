// Every report of a failed plan has the measured time, its limit, and the changes that remain.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { acceptanceReportOf } from '../../../reports/acceptance/index.ts'
import { sheetsOf } from '../../../reports/acceptance/sheets.ts'
import { signedPages } from '../../../reports/acceptance/signed-pages.ts'
import { writeReports } from '../../../reports/index.ts'
import { endText } from '../../../reports/terminal/end-text.ts'
import { openRun } from '../../../reports/verdict/open-run.ts'
import { glossary } from '../literal.ts'
import { recordPlanRun } from './literal.ts'

test('alarms that are left off, and a node that took 20 s', async () => {
  const change = { what: 'set alarms off', node: 'fw-1' }
  const folder = recordPlanRun([
    { id: 'a', recorded: { change } },
    {
      id: 'b',
      steps: ['fail'],
      recorded: { timing: { limitMs: 5000, since: 'heal', step: '2', heldAfterMs: 20_000 } },
    },
  ])
  const { run } = openRun(folder, glossary)
  expect(run.remainingChanges).toMatchObject([{ ...change, planStep: { case: 'a', number: 1 }, why: 'no-undo' }])
  await writeReports(folder, { glossary, allureReport: false })
  const report = await acceptanceReportOf(new Map([['run', folder]]), { details: {}, language: 'en' }, glossary)
  const outputs = [
    endText(folder, run, glossary),
    readFileSync(join(folder, 'report.html'), 'utf8'),
    JSON.stringify(signedPages(report)),
    JSON.stringify(sheetsOf(report, '')),
  ]
  const texts = [
    'set alarms off',
    'The step has no undo',
    'Within 5 s of the heal in step 2',
    'Measured: 20 s, limit 5 s',
  ]
  expect(outputs.map(output => texts.filter(text => !output.includes(text)))).toEqual([[], [], [], []])
})
