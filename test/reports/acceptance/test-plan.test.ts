// The acceptance report of a test plan: its decision, its pages and its spreadsheet.
import { readFileSync, rmSync } from 'node:fs'
import { basename, join } from 'node:path'
import { XMLParser } from 'fast-xml-parser'
import { strFromU8, unzipSync } from 'fflate'
import { expect, test } from 'vitest'
import { writeReportFiles } from '../../../app/cli/acceptance-report/write.ts'
import { acceptanceReportOf, type AcceptanceOptions } from '../../../reports/acceptance/index.ts'
import type { AcceptanceReport } from '../../../reports/acceptance/report.ts'
import { spreadsheet } from '../../../reports/acceptance/spreadsheet.ts'
import { glossary, temporaryFolder } from '../literal.ts'
import { judgedLine, recordPlanRun, type LiteralCase } from '../test-plan/literal.ts'
import { withoutLines } from '../verdict/runs.ts'
import { signedPages } from '../../../reports/acceptance/signed-pages.ts'
import { countingChecks } from '../../../reports/acceptance/decision.ts'

const options: AcceptanceOptions = { details: {}, language: 'en', paper: 'a4', haywire: '0.1.0', key: undefined }

const printing = { paper: 'letter', document: 'R&D-1' } as const

function reportOn(folders: string[]): Promise<AcceptanceReport> {
  return acceptanceReportOf(new Map(folders.map(folder => [basename(folder), folder])), options, glossary)
}

async function decided(folders: string[]): Promise<string[]> {
  const { decision, findings } = (await reportOn(folders)).verdict
  return [decision, ...findings.map(({ kind }) => kind)]
}

function partOf(file: Buffer, name: string): string {
  return strFromU8(unzipSync(file)[name] ?? new Uint8Array())
}

const [a, b] = [{ id: 'a' }, { id: 'b' }]
const resumed = [{ ...a, chosen: false }, b]
const unrun = 'requirements not run'
const failover: LiteralCase = { id: 'b', steps: ['fault'], injects: true }
const ruledOut = { notApplicable: 'No time left', digest: 'ruled out' }
const lacking = (check: string, outOfScope?: true) => ({ begin: { unseen: [{ check, why: 'no key', outOfScope }] } })
const reserved = 'accepted with reservations'

test.for<[string, LiteralCase[][], string[]]>([
  ['passed or not applicable', [[a, { ...b, notApplicable: 'No SAN' }]], ['accepted']],
  ['not selected', [resumed], [reserved, 'cases not run', 'requirements not run']],
  ['skipped', [[a, { ...b, covers: [], ending: 'skipped' }]], [reserved, 'cases not run']],
  [
    'the only one with a fault, and not run',
    [[a, { ...b, covers: [], injects: true, chosen: false }]],
    ['refused', 'not proven', 'cases not run'],
  ],
  ['skipped, then run', [[a, { ...b, ending: 'skipped' }], resumed], ['accepted']],
  ['unable to start', [[a, { ...b, covers: [], ending: 'unfit' }]], ['refused', 'not proven', 'cases not run']],
  ['interrupted', [[a, { ...b, ending: 'interrupted' }]], ['refused', 'not proven']],
  ['interrupted, then resumed', [[a, { ...b, ending: 'interrupted' }], resumed], ['accepted']],
  ['unhealed, then resumed', [[a, { ...b, ending: 'unhealed' }], resumed], ['refused', 'not healed']],
  ['failed, then passed', [[a, { ...b, splitBrain: true }], resumed], ['refused', 'failed case', 'flaky']],
  ['failed, then removed', [[a, { ...b, steps: ['fail'] }], [a]], ['refused', 'failed case', 'dropped case']],
  ['failed, then edited', [[a, { ...b, steps: ['fail'], digest: 'old' }], resumed], [reserved, 'tested again']],
  ['timed out, then passed', [[a, { ...b, steps: ['timeout'] }], resumed], [reserved, 'unexplained attempt']],
  [
    'timed out on an overloaded host',
    [[a, { ...b, steps: ['timeout'], spoiled: 'busy' }], resumed],
    ['accepted', 'tested again'],
  ],
  [
    'interrupted after a timeout',
    [[a, { ...b, steps: ['timeout'], ending: 'interrupted' }], resumed],
    [reserved, 'unexplained attempt'],
  ],
  [
    'unable to start after another, then passed',
    [[a, { ...b, ending: 'unfit' }], resumed],
    [reserved, 'unexplained attempt'],
  ],
  ['unable to start before any test, then passed', [[{ ...a, ending: 'unfit' }], [a]], ['accepted']],
  ['answered with an error, then passed', [[a, { ...b, steps: ['error'] }], resumed], [reserved, 'product error']],
  [
    'interrupted at an error',
    [[a, { ...b, steps: ['error'], ending: 'interrupted' }], resumed],
    [reserved, 'product error'],
  ],
  [
    'unclear in an old history',
    [[a, { ...b, steps: ['unusable in an old history'] }], resumed],
    [reserved, 'product error'],
  ],
  ['renumbered after an error', [[a, { id: 'c', steps: ['error'] }], resumed], [reserved, 'product error']],
  ['renumbered before it ran', [[a, { id: 'c', chosen: false }], resumed], ['accepted']],
  ['inconclusive, then removed', [[a, { ...b, steps: ['timeout'] }], [a]], [reserved, 'dropped case', unrun]],
  ['removed before it ran', [[a, { ...b, chosen: false }], [a]], [reserved, 'dropped case', unrun]],
  [
    'ruled out later',
    [
      [a, { ...b, ending: 'skipped' }],
      [a, { ...b, ...ruledOut, covers: [] }],
    ],
    [reserved, 'dropped case', unrun],
  ],
  ['removed, then restored', [[a, b], [a], resumed], ['accepted']],
  ['the only failover, and ruled out', [[a, { ...failover, ...ruledOut }]], [reserved, 'not tested', unrun]],
  ['ruled out without steps, and no fault ran', [[a, { ...b, ...ruledOut, steps: [] }]], [reserved, unrun]],
  ['ruled out beside another failover', [[failover, { ...failover, ...a, ...ruledOut }]], ['accepted']],
  ['inconclusive, then edited', [[a, { ...b, steps: ['timeout'], digest: 'old' }], resumed], [reserved, 'edited case']],
  ['skipped, then edited', [[a, { ...b, ending: 'skipped', digest: 'old' }], resumed], [reserved, 'edited case']],
  ['stripped of its fault', [[a, { ...failover, chosen: false, digest: 'old' }], resumed], [reserved, 'edited case']],
  ['corrected before it ran', [[a, { ...b, chosen: false, digest: 'old' }], resumed], ['accepted']],
  ['passed, edited and passed', [[a, { ...b, digest: 'old' }], resumed], ['accepted']],
  [
    'passed on the same version',
    [[{ ...a, version: '1' }], resumed.map(one => ({ ...one, version: '1' }))],
    ['accepted'],
  ],
  [
    'passed on another version',
    [[{ ...a, version: '1' }], resumed.map(one => ({ ...one, version: '2' }))],
    [reserved, 'other version'],
  ],
  [
    'passed on another build',
    [[{ ...a, build: '1' }], resumed.map(one => ({ ...one, build: '2' }))],
    [reserved, 'other version'],
  ],
  ['resumed on an unknown version', [[{ ...a, version: '1' }], resumed], [reserved, 'other version']],
  ['repeated on the new version', [[{ ...a, version: '1' }], [{ ...a, version: '2' }]], ['accepted']],
  ['without a check that is out of scope', [[{ ...a, ...lacking('order', true) }]], ['accepted']],
  [
    'without a check that another asks for',
    [
      [
        { ...a, ...lacking('order', true) },
        { ...b, ...lacking('order') },
      ],
    ],
    [reserved, 'not checked'],
  ],
  [
    'repeated without a check that it had',
    [[{ ...a, steps: ['timeout'] }], [{ ...a, ...lacking('one-active-at-a-time', true) }]],
    [reserved, 'unexplained attempt', 'not checked'],
  ],
])('the decision if a case is %s', async ([, runs, expected]) => {
  expect(await decided(runs.map((cases, index) => recordPlanRun(cases, { day: index + 1 })))).toEqual(expected)
})

test('a killed run that was resumed is a reservation', async () => {
  const killed = withoutLines(recordPlanRun([a, b]), /"type":"end"|"case\/b","(?:phase":"end|check)/)
  rmSync(join(killed, 'run.json'))
  expect(await decided([killed])).toEqual(['refused', 'not proven', 'cut short'])
  expect(await decided([killed, recordPlanRun(resumed, { day: 2 })])).toEqual([reserved, 'cut short', 'tested again'])
})

test('two plans are not mixed, although their ids are the same', async () => {
  const folders = [recordPlanRun([a]), recordPlanRun([{ ...a, digest: 'other' }], { day: 2, title: 'Storage' })]
  await expect(reportOn(folders)).rejects.toThrow('these runs follow two test plans, "HA acceptance" and "Storage"')
})

test("every file has the plan's ids and order, the judged line and the attestation", async () => {
  const out = temporaryFolder()
  const cases: LiteralCase[] = [
    { id: '5.10', title: '<b>', steps: ['pass', 'attested'] },
    { id: '5.9', chosen: false },
  ]
  await writeReportFiles(out, await reportOn([recordPlanRun(cases)]), options, { print: async () => undefined })
  const read = (name: string): Buffer => readFileSync(join(out, name))
  expect(String(read('book.html'))).toContain('No fault was injected')
  for (const text of [
    String(read('book.html')),
    String(read('annex.html')),
    partOf(read('book.docx'), 'word/document.xml'),
    partOf(read('results.xlsx'), 'xl/sharedStrings.xml'),
  ]) {
    expect(text).toMatch(/>5\.10<.*>&lt;b&gt;<.*>5\.9<.*Not run/s)
    for (const part of [`40  ${judgedLine}`, 'Attested by', 'Both green', 'The standby takes over'])
      expect(text).toContain(part)
  }
})

test('text stays text in the spreadsheet', async () => {
  const texts = [
    "=cmd|' /C calc'!A0",
    '5.10',
    '+1',
    '1-2',
    'constructor',
    '__proto__',
    '_x0041_',
    'a\0\u001B[31m\uFFFFb',
    '😀'.repeat(20_000),
  ]
  const file = await spreadsheet(
    [{ name: 'Cases', columns: [['Case', 10]], rows: texts.map(text => [text]) }],
    printing,
  )
  const { sst } = new XMLParser({ parseTagValue: false }).parse(partOf(file, 'xl/sharedStrings.xml')) as {
    sst: { si: { t: string }[] }
  }
  const cells = [...partOf(file, 'xl/worksheets/sheet1.xml').matchAll(/ t="s"><v>(\d+)</g)]
  expect(cells.map(([, index]) => sst.si[Number(index)]?.t)).toEqual([
    'Case',
    ...texts.slice(0, 6),
    '_x005F_x0041_',
    'ab',
    `${'😀'.repeat(16_383)}…`,
  ])
})

test('the spreadsheet prints one page wide, with its head on each page and room for every line', async () => {
  const rows = [
    ['1', 'a\nb'],
    ['2', '验收'.repeat(10)],
    ['3', Array.from({ length: 40 }, () => 'line')],
  ]
  const file = await spreadsheet(
    [
      {
        name: "L'essai",
        columns: [
          ['Case', 10],
          ['Text', 20],
        ],
        rows,
      },
    ],
    printing,
  )
  const sheet = partOf(file, 'xl/worksheets/sheet1.xml')
  expect([...sheet.matchAll(/ ht="(\d+)"/g)].map(([, points]) => Number(points))).toEqual([16, 28, 40, 400, 88])
  expect(sheet).toMatch(/fitToPage="1".*<sheetData>.*paperSize="1".*fitToHeight="0".*&amp;LR&amp;&amp;D-1/s)
  expect(partOf(file, 'xl/workbook.xml')).toContain(`localSheetId="0">'L''essai'!$1:$1<`)
})

test('the pages claim no normal operation if a person may have caused a failure', async () => {
  const pages = JSON.stringify(signedPages(await reportOn([recordPlanRun([{ ...a, byHand: true }])])))
  expect(new Set(pages.match(/No failure was \w+|normal operation/g))).toEqual(new Set(['No failure was measured']))
})

test('the pages name what did not run, and tick no check that had nothing to judge', async () => {
  const begin = { ...lacking('order', true).begin, inapplicable: [{ check: 'one-active-at-a-time', why: 'no fault' }] }
  const report = await reportOn([
    recordPlanRun([
      { ...a, begin },
      { ...failover, ...ruledOut },
    ]),
  ])
  const pages = JSON.stringify(signedPages(report))
  expect(pages).toContain('{"label":"Out of scope, and not checked:","text":"“Order”."}')
  expect(pages).toContain('the test setup cannot run them: “Order”.')
  expect(pages).toContain('["a","b (Not applicable)"]')
  expect(countingChecks(report.tested, report.runs).map(({ name }) => name)).toEqual(['scenario-steps'])
})
