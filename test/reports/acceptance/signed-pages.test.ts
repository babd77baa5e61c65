// The pages to sign say what was expected and observed, never call an unproven objective met, and are the same in Word.
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import { unknownNodes } from '../../../app/cli/acceptance-report/details-file.ts'
import { writeReportFiles } from '../../../app/cli/acceptance-report/write.ts'
import { glossary } from '../../../app/run/glossary.ts'
import type { HistoryEvent, Outcome } from '../../../harness/history/history.ts'
import { storedId } from '../../../harness/history/stored-ids.ts'
import { linesIn, type Block } from '../../../reports/acceptance/blocks.ts'
import {
  acceptanceReportOf,
  renderAcceptanceReport,
  type AcceptanceOptions,
} from '../../../reports/acceptance/index.ts'
import { objectiveTable } from '../../../reports/acceptance/objective-table.ts'
import { recoveryTimesIn } from '../../../reports/acceptance/objectives.ts'
import type { AcceptanceReport } from '../../../reports/acceptance/report.ts'
import { checkList, testTable } from '../../../reports/acceptance/results.ts'
import { verifyAcceptanceReport } from '../../../reports/acceptance/verify.ts'
import type { ScenarioReport } from '../../../reports/model.ts'
import { figuresOf } from '../../../reports/verdict/figures.ts'
import { temporaryFolder } from '../literal.ts'
import { recordRun, rewrite, splitBrain, type Happened } from '../verdict/runs.ts'
import { onePixel } from './picture.ts'

const options: AcceptanceOptions = {
  details: { project: 'R&D <w:p>\u0000\uFFFF' },
  logo: { type: 'png', data: onePixel, width: 1, height: 1 },
  language: 'en',
  paper: 'a4',
  haywire: '0.1.0',
  key: undefined,
}

const reportOn = (folder: string): Promise<AcceptanceReport> =>
  acceptanceReportOf(new Map([['run', folder]]), options, glossary())

function rowsOf(block: Block | undefined): string[][] {
  const rows = block?.kind === 'table' ? block.rows : []
  return rows.map(row =>
    row.map(cell =>
      linesIn(cell)
        .map(({ text }) => text)
        .join(' '),
    ),
  )
}

test('a test that lost a write, in plain sentences', async () => {
  expect(rowsOf(testTable(await reportOn(recordRun({ found: [17] }))))).toEqual([
    [
      'S1',
      'a partition loses nothing',
      'An outage lasts at most 30 s. No acknowledged write is lost. Every check passes. At the end, every ' +
        'acknowledged account exists exactly once, through the VIP and on every server. No refused account exists.',
      'Primary: primary-node. The longest outage lasted 4.00 s. Of 2 acknowledged writes, 1 was lost. ' +
        '1 of 2 checks passed. Not passed: “No data loss”.',
      'Failed',
    ],
  ])
})

test('a check that failed between scenarios is listed as failed, although the scenario passed it', async () => {
  const check = 'one-active-at-a-time'
  const more = [
    { ...splitBrain, check, scenario: 'ssm/cut', verdict: 'pass' },
    { ...splitBrain, check },
  ] as HistoryEvent[]
  const [table] = checkList(await reportOn(recordRun({ more })))
  expect(rowsOf(table).flat()).toEqual([
    'No data loss',
    'No split brain (Failed)',
    'Faults took effect and were healed',
  ])
})

test.each<[Happened, string[]]>([
  [{}, ['no loss', 'no loss None of 2 acknowledged writes was lost.', 'Passed']],
  [{ found: [17] }, ['no loss', 'Of 2 acknowledged writes, 1 was lost.', 'Failed']],
  [{ found: null }, ['no loss', 'Not all writes were read back.', 'Inconclusive']],
  [{ sparse: true }, ['–', 'not measured', 'Not checked']],
])('the RPO of %j', async (happened, expected) => {
  const [table] = objectiveTable(await reportOn(recordRun(happened)))
  expect(rowsOf(table).at(-1)).toEqual(['Data loss (RPO)', ...expected])
})

test.each<[number, number | undefined, Outcome | undefined, string]>([
  [4000, 30_000, 'pass', 'pass'],
  [40_000, 30_000, 'fail', 'fail'],
  [40_000, 30_000, 'unknown', 'unknown'],
  [4000, 30_000, 'fail', 'unknown'],
  [4000, 30_000, undefined, 'none'],
  [4000, undefined, 'pass', 'none'],
])('an outage of %i ms with the limit %s, whose check is %s, has the RTO result %s', (ms, boundMs, verdict, result) => {
  const checks = verdict ? [{ name: 'outage-shorter-than-bound', verdict }] : []
  expect(
    recoveryTimesIn([
      { outages: [{ ms, boundMs, sightings: [] }], checks, faults: [], limits: [] } as never as ScenarioReport,
    ]),
  ).toMatchObject([{ result }])
})

test('an RTO that leaves out the time without quorum says so', async () => {
  const report = await reportOn(recordRun())
  for (const outage of report.tested.flatMap(({ decisive }) => decisive.scenario.outages))
    outage.countedFrom = 'quorum was back'
  expect(rowsOf(objectiveTable(report)[0])[0]?.[2]).toMatch(/^± .* counted from when quorum was back$/)
})

test('an outage over its limit is not hidden by a longer write stall that is within its own', () => {
  const reads = { ms: 17_000, affects: 'reads' }
  const scenario = {
    outages: [{ ms: 18_000, boundMs: 20_000, affects: 'writes', sightings: [reads] }],
    faults: [],
    limits: [{ name: 'outageMs', limit: 15_000, source: 'the target file' }],
    checks: [
      { name: 'outage-shorter-than-bound', verdict: 'fail' },
      { name: 'writes-stall-shorter-than-bound', verdict: 'pass' },
    ],
  }
  expect(recoveryTimesIn([scenario as never as ScenarioReport])).toMatchObject([
    { outage: { ms: 18_000, boundMs: 20_000 }, result: 'pass' },
    { outage: { ms: 17_000, boundMs: 15_000 }, result: 'fail' },
  ])
})

test.each([
  ['fail', 1100, 2000, [2000, 'fail']],
  ['unknown', 1100, 2000, [2000, 'unknown']],
  ['unknown', 950, 5050, [5050, 'unknown']],
  ['pass', 1100, 2000, [30_000, 'pass']],
  ['fail', 90_000, 2000, [30_000, 'pass']],
])(
  'a gap from 1 s to 6 s, if "No read outage" is %s at %i ms with the limit %i',
  (verdict, at, readGapMs, expected) => {
    const check = storedId('check', 'no-read-outage')
    const gap = { ms: 5000, errorMs: 100, from: 1000, to: 6000, affects: 'reads', sightings: [] }
    const view = { bounds: { outageMs: 30_000, readGapMs }, measures: { outages: [gap] } }
    const { outages } = figuresOf([view as never], [{ check, verdict, at: [at] } as never])
    const checks = [
      { name: 'outage-shorter-than-bound', verdict: 'pass' },
      { name: check, verdict },
    ]
    const [time] = recoveryTimesIn([{ outages, checks, faults: [], limits: [] } as never])
    expect([time?.outage.boundMs, time?.result]).toEqual(expected)
  },
)

test('writes have their RTO even if the outage of reads, which is shorter but more exact, is the one reported', () => {
  const outages = [{ ms: 1470, affects: 'reads', sightings: [{ ms: 1500, affects: 'writes' }] }]
  const times = recoveryTimesIn([{ outages, checks: [], faults: [], limits: [] } as never as ScenarioReport])
  expect(times.map(({ outage }) => outage.affects)).toEqual(['writes', 'reads'])
})

test('a graceful stop is not presented as a failure, nor a built-in limit as an agreed one', async () => {
  const textOf = async (folder: string): Promise<string> => renderAcceptanceReport(await reportOn(folder), options).html
  const graceful = rewrite(recordRun(), text =>
    text.replaceAll('"fault":"cut"', '"fault":"switchover"').replace('the target file', 'two timers'),
  )
  const phrases =
    /No failure was tested|not a failure|set for this cluster|set by Haywire|two timers|Haywire applied its own/g
  expect((await textOf(recordRun())).match(phrases)).toEqual(['set for this cluster'])
  expect((await textOf(graceful)).match(phrases)).toEqual([
    'No failure was tested',
    'not a failure',
    'set by Haywire',
    'not a failure',
    'Haywire applied its own',
    'No failure was tested',
  ])
})

test('a serial number of an unknown node gives a warning', async () => {
  const details = { nodes: { 'node-1': { serial: 'X' }, 'primary-node': { serial: 'Y' } } }
  expect(unknownNodes({ ...(await reportOn(recordRun())), details })).toEqual([
    '--details: nodes.node-1 is not in the report, because the nodes are: primary-node, secondary-node',
  ])
})

describe('the files', () => {
  async function written(pdf: Buffer | undefined): Promise<{ out: string; runs: string[] }> {
    const [folder, out] = [recordRun(), temporaryFolder()]
    await writeReportFiles(out, await reportOn(folder), options, { print: async () => pdf })
    return { out, runs: [dirname(folder)] }
  }

  test('the Word file has the logo and the text of the pages, also without a browser', async () => {
    const { out } = await written(undefined)
    expect(readdirSync(out).toSorted()).toEqual(['annex.html', 'book.docx', 'book.html', 'book.json', 'results.xlsx'])
    const parts = unzipSync(readFileSync(join(out, 'book.docx')))
    const document = strFromU8(parts['word/document.xml'] ?? new Uint8Array())
    for (const text of ['>R&amp;D &lt;w:p&gt;<', 'The longest outage lasted 4.00 s.', 'Recovery time (RTO)'])
      expect(document).toContain(text)
    expect(Object.values(parts).some(part => onePixel.equals(part))).toBe(true)
  })

  test('the digest covers the annex, and says that it does not cover the Word file', async () => {
    const { out, runs } = await written(Buffer.from('%PDF'))
    const verified = await verifyAcceptanceReport(out, runs, { file: join(out, 'annex.pdf') })
    expect(verified.problems).toEqual([])
    expect(verified.notCovered).toContain('book.docx is a copy for editing, and was not checked')
    writeFileSync(join(out, 'annex.pdf'), '%PDF of something else')
    rmSync(join(out, 'annex.html'))
    expect((await verifyAcceptanceReport(out, runs)).problems).toEqual([
      { path: 'annex.html', what: 'is missing' },
      { path: 'annex.pdf', what: 'differs' },
    ])
  })
})

test.each([true, false])('the outage check is ticked unless a stored run had no limit (%s)', async sparse => {
  const passed = { ...splitBrain, check: 'outage-shorter-than-bound', scenario: 'ssm/cut', verdict: 'pass' }
  const [table] = checkList(await reportOn(recordRun({ sparse, more: [passed as HistoryEvent] })))
  expect(rowsOf(table).flat().includes('Outage duration')).toBe(!sparse)
})

test('a takeover that never happened is not ticked, and a planned outage is not denied', async () => {
  const report = await reportOn(recordRun({}))
  const { scenario } = report.tested[0].decisive
  scenario.checks = [{ ...scenario.checks[0], title: 'A primary takes over', topic: 'failover', verdict: 'pass' }]
  scenario.outages = [{ ...scenario.outages[0], ms: 0, sightings: [], countedFrom: 'the outage was due to end' }]
  expect(rowsOf(checkList(report)[0]).flat()).toContain('A primary takes over (no takeover was seen)')
  expect(rowsOf(testTable(report))[0][3]).toContain('The service returned at once.')
})
