// A rerun replaces only an attempt on an overloaded host, and merged runs are judged by their histories.
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { mergeCommand } from '../../../app/cli/merge.ts'
import { glossary } from '../../../app/run/glossary.ts'
import { showedWrongResult } from '../../../reports/verdict/conclusion.ts'
import { openConcluded, openRun } from '../../../reports/verdict/open-run.ts'
import { temporaryFolder } from '../literal.ts'
import { ran } from './commands.ts'
import { recordRun, rewrite, splitBrain, type Happened } from './runs.ts'

const spoiled = { found: null, spoiled: 'the host was overloaded' }

/** A first run, and a rerun that passed and that conclusion.json says counts. */
function rerunAfter(first: Happened): string {
  const folder = recordRun(first)
  const passed = JSON.parse(readFileSync(join(recordRun({}, join(folder, 'retakes', '1')), 'run.json'), 'utf8'))
  writeFileSync(join(folder, 'conclusion.json'), JSON.stringify({ ...passed, takes: { 'ssm/cut': 'retakes/1' } }))
  return folder
}

test.each<[string, Happened, string, string]>([
  ['that the host spoiled', spoiled, 'pass', 'retakes/1'],
  ['that lost data', { ...spoiled, found: [17] }, 'fail', '.'],
  ['that is inconclusive for another reason', { found: null }, 'inconclusive', '.'],
  ['that was not healed', { ...spoiled, unhealed: ['cut'] }, 'unhealed', '.'],
  ['that the host spoiled, with a split brain after it', { ...spoiled, more: [splitBrain] }, 'fail', 'retakes/1'],
])('a passing rerun of a run %s', (_, first, verdict, counts) => {
  expect(openConcluded(rerunAfter(first), glossary()).run).toMatchObject({ verdict, takes: { 'ssm/cut': counts } })
})

test.each([
  ['retakes', 'the folder retakes/1 with the scenario ssm/cut is missing'],
  ['conclusion.json', 'the run has no end: it has several parts but no conclusion.json'],
])('a rerun without its %s is no pass', (file, why) => {
  const folder = rerunAfter(spoiled)
  rmSync(join(folder, file), { recursive: true })
  expect(openConcluded(folder, glossary()).run).toMatchObject({ verdict: 'inconclusive', damage: [why] })
})

test('an interrupted run can have shown a wrong result, which the fleet must not run again', () => {
  const showed = (happened: Happened): boolean => showedWrongResult(openRun(recordRun(happened), glossary()).run)
  expect([showed({ interrupted: true }), showed({ interrupted: true, found: [17] })]).toEqual([false, true])
})

test.each<[string, () => string, string[], number, string]>([
  ['passed', () => recordRun({ id: 'ssm/two' }), ['--strict'], 0, 'Passed'],
  ['failed', () => recordRun({ id: 'ssm/two', found: [17] }), [], 1, 'Failed'],
  ['is truncated', () => rewrite(recordRun({ id: 'ssm/two' }), text => text.slice(0, -9)), [], 4, 'Inconclusive'],
  ['left a check out', () => recordRun({ id: 'ssm/two', sparse: true }), [], 0, 'Passed'],
  [
    'left a check out, with --strict',
    () => recordRun({ id: 'ssm/two', sparse: true }),
    ['--strict'],
    4,
    'Inconclusive',
  ],
])('merging a pass with a run that %s', async (_, second, options, code, word) => {
  const out = join(temporaryFolder(), 'merged')
  expect(await ran(mergeCommand(), recordRun(), second(), '--out', out, ...options)).toMatchObject({ code })
  expect(openConcluded(out, glossary()).run.exitCode).toBe(code)
  expect(readFileSync(join(out, 'report.html'), 'utf8')).toContain(`</svg> ${word}</h1>`)
  expect(/<(failure|error) /.test(readFileSync(join(out, 'junit.xml'), 'utf8'))).toBe(code !== 0)
})
