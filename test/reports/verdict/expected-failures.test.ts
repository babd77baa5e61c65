// An expected failure keeps every command and report green, and excuses nothing else.
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { judgeCommand } from '../../../app/cli/judge.ts'
import { mergeCommand } from '../../../app/cli/merge.ts'
import { reportCommand } from '../../../app/cli/report.ts'
import { glossary } from '../../../app/run/glossary.ts'
import { acceptanceDecisionOf } from '../../../reports/acceptance/decision.ts'
import { readRuns, testedIn } from '../../../reports/acceptance/runs.ts'
import { readRun } from '../../../reports/run-file.ts'
import { compare } from '../../../reports/trends/compare.ts'
import { buildVerdictOf } from '../../../reports/trends/worse.ts'
import { temporaryFolder } from '../literal.ts'
import { ran } from './commands.ts'
import { dataLoss, evidencePath, recordRun, splitBrain, type Happened } from './runs.ts'

const known: Happened = { found: [17], expected: [dataLoss] }
const textOf = (folder: string, file: string): string => readFileSync(join(folder, file), 'utf8')
const other = (verdict: 'fail' | 'unknown'): Happened => ({
  more: [{ t: 20_001, type: 'verdict', scenario: 'ssm/cut', check: 'other', verdict, why: 'so', at: [] }],
})

function decisionOn(...folders: string[]): string[] {
  const runs = readRuns(new Map(folders.map(folder => [folder, folder])), glossary())
  const { decision, findings } = acceptanceDecisionOf(testedIn(runs), runs, [])
  return [decision, ...findings.filter(({ why }) => why.startsWith('OPS-7')).map(({ kind }) => kind)]
}

test.for<[string, Happened, number]>([
  ['it occurs', {}, 0],
  ['it does not occur', { found: [17, 18] }, 0],
  ['another check fails', other('fail'), 1],
  ['a check of the whole run fails', { more: [splitBrain] }, 1],
  ['the run is strict', { strict: true }, 1],
  ['another check is inconclusive', other('unknown'), 4],
  ['its own check is inconclusive', { found: null }, 4],
  ['the probes crashed', { blind: 'the probes crashed' }, 4],
  ['a fault is left', { unhealed: ['still cut'] }, 5],
  ['the run is interrupted', { interrupted: true }, 130],
])('the exit code, JUnit and the acceptance agree if %s', async ([, happened, exitCode]) => {
  const folder = recordRun({ ...known, ...happened })
  await ran(reportCommand(), folder)
  expect(readRun(folder).exitCode).toBe(exitCode)
  expect(/<failure|<error/.test(textOf(folder, 'junit.xml'))).toBe(exitCode !== 0)
  expect(decisionOn(folder)[0]).toBe(exitCode === 0 ? 'accepted with reservations' : 'refused')
})

test('the reports show it with its reason, as text', async () => {
  const folder = recordRun(known)
  expect((await ran(reportCommand(), folder)).stderr).toContain('PASSED WITH EXPECTED FAILURES: 1 check failed (1 exp')
  expect(textOf(folder, 'junit.xml')).toContain('<skipped message="expected failure (OPS-7 &lt;b&gt;)')
  expect(textOf(folder, 'summary.md')).toContain('| 🟡 FAILED (expected) |')
  expect(textOf(folder, 'report.html')).toContain('Expected: OPS-7 &')
  expect(textOf(folder, 'metrics.prom')).toMatch(/^haywire_expected_failure\{.*\} 1$/m)
  expect(decisionOn(folder)).toEqual(['accepted with reservations', 'expected failure'])
})

test('one that passes is reported, and is still a reservation', async () => {
  const folder = recordRun({ expected: [dataLoss] })
  expect((await ran(judgeCommand(), folder)).stderr).toMatch(/^PASSED: .*\n {2}expected to fail, but passed: ssm\/cut/)
  expect(decisionOn(folder)).toEqual(['accepted with reservations', 'known weakness'])
})

test.for([
  { flags: [], code: 0 },
  { flags: ['--strict'], code: 1 },
])('judge, merge and report exit $code with $flags', async ({ flags, code }) => {
  const [folder, out] = [recordRun(known), join(temporaryFolder(), 'merged')]
  expect(await ran(judgeCommand(), folder, ...flags)).toMatchObject({ code })
  expect(await ran(reportCommand(), folder, ...flags)).toMatchObject({ code })
  expect(await ran(mergeCommand(), recordRun({ id: 'ssm/b' }), folder, '--out', out, ...flags)).toMatchObject({ code })
  expect(textOf(out, 'junit.xml').includes('<failure')).toBe(code === 1)
})

test('missing evidence is not excused', async () => {
  const folder = recordRun(known)
  rmSync(join(folder, evidencePath))
  expect(await ran(judgeCommand(), folder)).toMatchObject({ code: 4 })
})

test('a later expected failure does not hide an unexpected one', () => {
  expect(decisionOn(recordRun({ found: [17] }), recordRun(known))[0]).toBe('refused')
})

test('the summary of a failure drafts its entry', async () => {
  const folder = recordRun({ found: [17] })
  await ran(reportCommand(), folder)
  expect(textOf(folder, 'summary.md')).toContain('\n    - { scenario: ssm/cut, check: no-data-loss, reason: "" }\n')
})

test.for([
  { expected: [dataLoss], isWorse: false },
  { expected: [], isWorse: true },
])('if the first build lists $expected, the second is worse: $isWorse', ({ expected, isWorse }) => {
  const before = { name: 'a', runs: [readRun(recordRun({ expected }))] }
  const comparison = compare(before, { name: 'b', runs: [readRun(recordRun(known))] })
  expect(comparison.scenarios[0]?.after).toBe('failed (expected)')
  expect(buildVerdictOf(comparison).verdict === 'worse').toBe(isWorse)
})
