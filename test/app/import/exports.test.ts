// The exports of test management tools are read without options, and become plans that can be run.
import { writeXlsx } from 'hucre/xlsx'
import { describe, expect, test } from 'vitest'
import { loadTestPlan } from '../../../app/catalogue/test-plan/load.ts'
import { importPlan } from '../../../app/import/import-plan.ts'
import { planText } from '../../../app/import/plan-text.ts'
import { fileWith, lab } from '../catalogue/test-plan/plans.ts'
import { csvOf, imported } from './documents.ts'
import { samples } from './samples.ts'

describe.for(samples)('$name', ({ rows, cases, leftOut = [] }) => {
  test('as CSV', async () => {
    expect((await imported(csvOf(rows))).cases).toEqual(cases)
  })

  test('as a workbook', async () => {
    const file = Buffer.from(await writeXlsx({ sheets: [{ name: 'Tests', rows }] }))
    expect((await imported(file)).cases).toEqual(cases)
  })

  test('accounts for each row, and can be run', async () => {
    const { plan, notes, rows: counts } = await importPlan(fileWith(csvOf(rows), 'cases'), {})
    const listed = notes.find(({ what }) => what.startsWith('Rows that are no case'))?.where ?? []
    expect(listed.map(place => Number(/\d+/.exec(place)))).toEqual(leftOut)
    expect([counts.leftOut, counts.inCases + counts.headings]).toEqual([leftOut.length, rows.length - leftOut.length])
    expect(await loadTestPlan(fileWith(planText(plan, [])), lab)).toHaveLength(cases.length)
  })
})

test('all that an export loses is named', async () => {
  const rows = [
    ['id', 'Name', 'Description', 'Tags', 'Step name', 'Step description', 'Step expected_results', 'Step position'],
    ['1', 'Loss', 'Why', 'smoke', '', '', '', '1'],
    ['', '', '', '', '', 'Wait ~~30~~ 60 s', '![](/files/1.png)', '2'],
    ['2', 'Licence', 'Compare them', '', '', '', 'Equal'],
  ]
  expect(await imported(csvOf(rows))).toEqual({
    cases: ['1 | Loss | Wait 60 s => See the picture in the document', '2 | Licence | Compare them => Equal'],
    notes: [
      'The columns and the markup were read as those of PractiTest',
      'Steps without a text, such as calls to another test, were left out: row 2',
      'Columns that were not used for cases with other steps: C "Description"',
      'Columns that were not used (see --column): D "Tags"',
      'Struck-out or hidden text was left out: row 3 "30"',
      'Only the text of these cells was imported: row 3 has a picture',
    ],
  })
})

test('--column replaces the columns of a tool', async () => {
  const text = 'issuekey,Summary,TestStep,Test Data,Test Result,Old id\nHA-1,Loss,Stop,Down,As expected,5.1'
  const column = [
    { field: 'id', column: 'Old id' },
    { field: 'expected', column: 'D' },
  ] as const
  expect((await imported(text, { column: [...column] })).cases).toEqual(['5.1 | Loss | Stop => Down'])
})

test('results that fit no step of Qase are asked for at the end', async () => {
  const rows = [
    ['id', 'title', 'steps_actions', 'steps_result'],
    ['1', 'Loss', '1. Stop\n2. Start', '1. Down\n3. Up'],
  ]
  expect((await imported(csvOf(rows))).cases).toEqual(['1 | Loss | Stop | Start | 1. Down\n3. Up?'])
})

test('an export without cases says so', async () => {
  await expect(imported('v2.id,title,steps_actions')).rejects.toThrow('it has no test cases below its headings')
})

test('steps that a spreadsheet has cut off are refused', async () => {
  const rows = [
    ['Summary', 'Custom field (Manual Test Steps)'],
    ['Loss', '[{"fields":{"Action":"St'],
  ]
  await expect(imported(csvOf(rows))).rejects.toThrow('the steps in row 2 are damaged or cut off')
})
