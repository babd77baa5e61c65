// Every output gives the same verdict, scope and figures for the same run, whether it passed, failed or was damaged.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { judgeCommand } from '../../app/cli/judge.ts'
import { reportCommand } from '../../app/cli/report.ts'
import { glossary } from '../../app/run/glossary.ts'
import type { Ending } from '../../harness/history/history.ts'
import type { Moment } from '../../reports/dashboard/page/tape.js'
import { acceptanceReportOf, renderAcceptanceReport, type AcceptanceOptions } from '../../reports/acceptance/index.ts'
import { endText, words } from '../../reports/terminal/end-text.ts'
import { endingWords } from '../../reports/html/words.ts'
import { openRun } from '../../reports/verdict/open-run.ts'
import { fault } from '../harness/checks/literal.ts'
import { replayed } from './dashboard/dashboard.ts'
import { ran } from './verdict/commands.ts'
import { asReleased, dataLoss, evidencePath, recordRun, rewrite, splitBrain, withoutLines } from './verdict/runs.ts'

/** What each output shows for an ending. `judge` knows only passed, failed and neither. */
function expected(ending: Ending, exitCode: number): Awaited<ReturnType<typeof outputsOf>> {
  const kind = ending === 'pass' || ending === 'fail' ? ending : 'other'
  // One scenario leaves most of the product's requirements untested.
  const decision = ending === 'pass' ? 'accepted with reservations' : 'refused'
  return {
    console: words[ending],
    html: endingWords[ending],
    junit: { pass: 'passed', fail: 'failure', other: 'error' }[kind],
    allure: { pass: 'passed', fail: 'failed', other: 'broken' }[kind],
    gate: exitCode,
    acceptance: decision,
    dashboard: { ending, decision },
  }
}

async function outputsOf(folder: string) {
  const { code } = await ran(reportCommand(), folder, '--strict')
  const { end } = await dashboardOf(folder)
  const junit = read(folder, 'junit.xml')
  const statuses = allureResults(folder).map(({ status }) => status)
  return {
    console: /^[A-Z ]+(?=:)/m.exec(consoleOf(folder))?.[0],
    html: /<h1>.*<\/svg> (.*)<\/h1>/.exec(read(folder, 'report.html'))?.[1],
    junit: ['failure', 'error'].find(element => junit.includes(`<${element} `)) ?? 'passed',
    allure: ['failed', 'broken', 'passed'].find(status => statuses.includes(status)),
    gate: code,
    acceptance: /<div class="verdict.*?<h2>(.*?)(?: on a twin.*?)?<\/h2>/
      .exec(await acceptanceReportIn(folder))?.[1]
      ?.toLowerCase(),
    dashboard: { ending: end?.ending, decision: end?.decision },
  }
}

async function acceptanceReportIn(folder: string): Promise<string> {
  const asked: AcceptanceOptions = { details: {}, language: 'en', paper: 'a4', haywire: '0.1.0', key: undefined }
  return renderAcceptanceReport(await acceptanceReportOf(new Map([['run', folder]]), asked, glossary()), asked).html
}

const dashboardOf = async (folder: string): Promise<Moment> => (await replayed(folder, glossary())).at(Infinity)

const read = (folder: string, file: string): string => readFileSync(join(folder, file), 'utf8')
const runJson = (folder: string): Record<string, unknown> => JSON.parse(read(folder, 'run.json'))
const consoleOf = (folder: string): string => endText('RUN', openRun(folder, glossary()).run)
const judged = async (...words: string[]): Promise<number> => (await ran(judgeCommand(), ...words)).code

function allureResults(folder: string): { name: string; status: string; description: string }[] {
  return readdirSync(join(folder, 'allure-results'))
    .filter(name => name.endsWith('-result.json'))
    .map(name => JSON.parse(read(folder, join('allure-results', name))))
}

describe.each([
  ['this version', (folder: string) => folder],
  ['a released version', asReleased],
])('a run of %s', (_, asStored) => {
  test.each([
    ['pass', 0, 0, {}],
    ['fail', 1, 1, { found: [17] }],
    ['inconclusive', 4, 4, { found: null }],
    ['interrupted', 130, 4, { interrupted: true }],
    ['unhealed', 5, 4, { unhealed: ['still in force on a: cut'] }],
  ] satisfies [Ending, number, number, object][])('%s', async (ending, exitCode, judgeCode, happened) => {
    const folder = asStored(recordRun(happened))
    expect(runJson(folder)).toMatchObject({ verdict: ending, exitCode })
    expect(await outputsOf(folder)).toEqual(expected(ending, exitCode))
    expect(await judged(folder)).toBe(judgeCode)
  })

  test.each<[string, (folder: string) => unknown, string]>([
    ['cut in a line', run => rewrite(run, text => text.slice(0, text.indexOf('"fault"'))), 'the history is truncated'],
    ['cut at a line end', run => rewrite(run, text => text.replace(/(?<="healed".*\n)[^]*/, '')), 'has no end'],
    ['with a torn last line', run => rewrite(run, text => `${text}{"t":3`), 'the history is truncated'],
    ['without its begin line', run => withoutLines(run, /"phase":"begin"/), 'ssm/cut has no start'],
    ['without its first line', run => withoutLines(run, /"type":"run"/), 'the first line of the history is missing'],
    ['without an evidence file', run => rmSync(join(run, evidencePath)), `1 evidence file missing: ${evidencePath}`],
    [
      'with a fault outside any scenario',
      run => rewrite(run, text => `${text}${JSON.stringify(fault(30, 'stray')[0])}\n`),
      '1 fault outside any scenario',
    ],
  ])('a pass %s is inconclusive', async (_, damage, why) => {
    const folder = asStored(recordRun())
    damage(folder)
    expect(await outputsOf(folder)).toEqual(expected('inconclusive', 4))
    expect(await judged(folder)).toBe(4)
    for (const text of [consoleOf(folder), read(folder, 'report.html'), await acceptanceReportIn(folder)])
      expect(text).toContain(why)
  })

  test.each<[string, (folder: string) => unknown, string]>([
    ['an empty history', run => rewrite(run, () => ''), 'the history is empty'],
    [
      'a history without one verdict',
      run => withoutLines(run, /"check":"no-ack/),
      'lacks verdicts of ssm/cut: no-data-loss',
    ],
  ])('%s is no pass', async (_, damage, why) => {
    const folder = asStored(recordRun())
    damage(folder)
    expect(await outputsOf(folder)).toEqual(expected('inconclusive', 4))
    expect(consoleOf(folder)).toContain(why)
  })

  test('run.json is not believed over the history', async () => {
    const folder = asStored(recordRun({ found: [17] }))
    writeFileSync(join(folder, 'run.json'), JSON.stringify({ ...runJson(recordRun()), outages: [] }))
    expect(await outputsOf(folder)).toEqual(expected('fail', 1))
    expect(consoleOf(folder)).toContain('outage: ')
  })
})

test('a run that was killed after its last scenario has no end', async () => {
  const folder = withoutLines(recordRun(), /"type":"end"/)
  expect(await outputsOf(folder)).toEqual(expected('inconclusive', 4))
  rmSync(join(folder, 'run.json'))
  expect(await judged(folder)).toBe(4)
  expect(openRun(folder, glossary()).run.damage).toEqual([
    'the run has no run.json',
    'the run has no end: the history stops at 20.00 s',
  ])
})

test('recorded verdicts do not count if events are missing from the middle of the history', async () => {
  const folder = withoutLines(recordRun(), /"type":"op"/)
  expect(await outputsOf(folder)).toEqual(expected('inconclusive', 4))
  expect(consoleOf(folder)).toMatch(/the history lacks 10 events of the \d+ that the run wrote/)
})

test('a run-wide check that fails fails the run, although its scenario passed', async () => {
  const folder = recordRun({ more: [splitBrain] })
  expect(runJson(folder)).toMatchObject({ verdict: 'fail', exitCode: 1, scenarios: [{ verdict: 'pass' }] })
  expect(await outputsOf(folder)).toEqual(expected('fail', 1))
  expect(consoleOf(folder)).toContain('\n  ✗ Between (between)\n    two\n')
})

test('every output has the same outage', async () => {
  const folder = recordRun()
  await outputsOf(folder)
  const [{ ms }] = runJson(folder).outages as [{ ms: number }]
  expect(ms).toBeGreaterThan(3900)
  const texts = [consoleOf(folder), read(folder, 'report.html'), allureResults(folder)[0]?.description]
  expect([...(await dashboardOf(folder)).outages.values()]).toMatchObject([{ ms }])
  for (const text of [...texts, await acceptanceReportIn(folder)]) expect(text).toContain(`${(ms / 1000).toFixed(2)} s`)
  expect(read(folder, 'junit.xml')).toContain(`value="${ms} ms +- `)
})

describe('a pass that leaves something out', () => {
  const scope = '1 check passed, 2 not checked (data loss, outage)'
  const skipped = [dataLoss, 'outage-shorter-than-bound']

  test('says so everywhere, and JUnit and Allure show it as skipped', async () => {
    const folder = recordRun({ sparse: true })
    expect(await ran(reportCommand(), folder)).toMatchObject({ code: 0, stderr: `PASSED: ${scope}\n` })
    expect(await ran(judgeCommand(), folder)).toMatchObject({ code: 0, stderr: expect.stringContaining(scope) })
    for (const file of ['report.html', 'junit.xml']) expect(read(folder, file)).toContain(scope)
    expect(consoleOf(folder)).toContain(`PASSED: ${scope}\n`)
    expect(runJson(folder)).toMatchObject({
      verdict: 'pass',
      scope: { passed: 1, notChecked: skipped.map(check => ({ check })) },
    })
    expect(await acceptanceReportIn(folder)).toContain('Checks: 1 passed, 0 failed, 0 inconclusive, 2 not checked.')
    expect((await dashboardOf(folder)).end).toMatchObject({
      checks: { passed: 1, notChecked: 2 },
      reasons: [
        expect.stringMatching(/^Requirements not run: SSM-01, /),
        'Not checked: “No data loss”, “Outage duration”.',
      ],
    })
    const cases = [...read(folder, 'junit.xml').matchAll(/<testcase name="([^"]+)".*\n *<skipped/g)]
    expect(cases.map(([, name]) => name)).toEqual(skipped)
    const results = allureResults(folder).filter(({ status }) => status === 'skipped')
    expect(results.map(({ name }) => name).sort()).toEqual(['no-data-loss', 'outage-within-limit'])
  })

  test('exits 4 with --strict', async () => {
    const folder = recordRun({ sparse: true })
    expect(await judged(folder, '--strict')).toBe(4)
    expect(await outputsOf(folder)).toEqual({
      ...expected('inconclusive', 4),
      console: 'PASSED',
      acceptance: 'accepted with reservations',
      dashboard: { ending: 'pass', decision: 'accepted with reservations' },
    })
    const strict = recordRun({ sparse: true, strict: true })
    expect(runJson(strict)).toMatchObject({ verdict: 'inconclusive', exitCode: 4 })
    expect(await outputsOf(strict)).toEqual(expected('inconclusive', 4))
    expect(await judged(strict)).toBe(4)
  })
})

test('every output shows an exemption, and --strict accepts it', async () => {
  const exemption = { check: 'views-agree', during: 'scenario', why: 'the status lags' } as const
  const folder = recordRun({ exemptions: [exemption], strict: true })
  expect(await outputsOf(folder)).toEqual(expected('pass', 0))
  expect(await judged(folder, '--strict')).toBe(0)
  expect(consoleOf(folder)).toContain('PASSED: 2 checks passed (no data loss)\n')
  expect(consoleOf(folder)).toContain('not tested: status reporting (the status lags)')
  expect(runJson(folder)).toMatchObject({ scope: { notChecked: [], exemptions: [exemption] } })
  const files = ['report.html', 'junit.xml', 'summary.md'].map(file => read(folder, file))
  for (const text of [...files, JSON.stringify(allureResults(folder)), await acceptanceReportIn(folder)])
    expect(text).toContain('in all phases, because the status lags')
})
