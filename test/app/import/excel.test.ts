// What a spreadsheet displays decides, not what it stores.
import type { Cell, WriteSheet } from 'hucre'
import { writeXlsx } from 'hucre/xlsx'
import { expect, test } from 'vitest'
import { imported } from './documents.ts'

const header = ['ID', 'Title', 'Steps', 'Expected']
const font = { strikethrough: true }

async function workbook(...sheets: WriteSheet[]): Promise<Buffer> {
  return Buffer.from(await writeXlsx({ sheets }))
}

function sheet(rows: (string | Partial<Cell>)[][], more: Partial<WriteSheet> = {}): WriteSheet {
  const cells = rows.flatMap((row, r) =>
    row.map((cell, c) => [`${r + 1},${c}`, typeof cell === 'string' ? { value: cell } : cell] as const),
  )
  return { name: 'HA', rows: [header], cells: new Map(cells), ...more }
}

test('numbers, dates and formulas are read as displayed', async () => {
  const shown = (value: number, numFmt: string): Partial<Cell> => ({ value, style: { numFmt } })
  const rows = [
    [shown(5.1, '0.00'), 'A', shown(45_000, 'dd.mm.yyyy'), shown(0.999, '0.0%')],
    [shown(7, '"TC-"000'), 'B', shown(90 / 86_400, '[mm]:ss'), { formula: '0.1+0.2', formulaResult: 0.1 + 0.2 }],
  ]
  expect(await imported(await workbook(sheet(rows)))).toEqual({
    cases: ['5.10 | A | 15.03.2023 => 99.9%', 'TC-007 | B | 01:30 => 0.3'],
    notes: [],
  })
})

test('a merged result is asked for after all its steps', async () => {
  const merges = [0, 1, 3].map(column => ({ startRow: 1, endRow: 2, startCol: column, endCol: column }))
  const file = await workbook(
    sheet(
      [
        ['1', 'A', 'Stop', 'Up'],
        ['', '', 'Start'],
      ],
      { merges },
    ),
  )
  expect(await imported(file)).toEqual({ cases: ['1 | A | Stop | Start | Up?'], notes: [] })
})

test('an exponent stays one, and a link is named', async () => {
  const richText = [{ text: '10' }, { text: '3', font: { vertAlign: 'superscript' } }] as const
  const link = { value: 'Open it', hyperlink: { target: 'https://example.com/' } }
  expect(await imported(await workbook(sheet([['1', 'A', link, { richText: [...richText] }]])))).toEqual({
    cases: ['1 | A | Open it => 10^3'],
    notes: ['Only the text of these cells was imported: sheet "HA" row 2 has a link'],
  })
})

test('merged cells that can be read in two ways are named', async () => {
  const merges = [
    { startRow: 1, endRow: 2, startCol: 1, endCol: 1 },
    { startRow: 3, endRow: 3, startCol: 2, endCol: 3 },
  ]
  const rows = [
    ['1', 'A', 'Stop', 'Down'],
    ['2', '', 'Start', 'Up'],
    ['', '', 'Network'],
  ]
  expect((await imported(await workbook(sheet(rows, { merges })))).notes).toEqual([
    'Merged rows were kept, but may be section titles: sheet "HA" row 4',
    'Rows with one merged title became separate cases (for steps, use --column id=none): sheet "HA" row 3',
  ])
})

test('what is hidden or struck out is named, and no other case gets its steps', async () => {
  const rows = [
    ['1', 'A', 'Stop', { richText: [{ text: 'Up in ' }, { text: '30', font }, { text: '60 s' }] }],
    [{ value: '2', style: { font } }, 'B', 'Wipe', 'Gone'],
    ['', '', 'Restore', 'Back'],
    ['3', 'C', 'Pull', 'Down'],
    ['', '', 'Plug', 'Up'],
  ]
  const old = sheet([['9', 'Z', 'Look', 'Fine']], { name: 'Old', hidden: true })
  const file = await workbook(sheet(rows, { rowDefs: new Map([[4, { hidden: true }]]) }), old)
  expect(await imported(file)).toEqual({
    cases: ['1 | A | Stop => Up in 60 s', '3 | C | Plug => Up'],
    notes: [
      'Struck-out or hidden text was left out: sheet "HA" row 2 "30"',
      'Struck-out cases were left out: sheet "HA" row 3 "2 B Wipe Gone": sheet "HA" row 4 "Restore Back"',
      'Hidden rows were left out: sheet "HA" row 5 "3 C Pull Down"',
      'Hidden sheets were left out (see --table): sheet "Old" "ID Title Steps Expected"',
    ],
  })
  expect(await imported(file, { table: ['old'] })).toEqual({
    cases: ['9 | Z | Look => Fine'],
    notes: ['Tables that --table does not name were left out: sheet "HA" "ID Title Steps Expected"'],
  })
})

test.for<[Partial<Cell>, string]>([
  [{ value: 45_000, style: { numFmt: 'm.d' } }, 'the date 3.15'],
  [{ formula: 'A1+1' }, 'a formula without a saved result'],
  [{ value: '#REF!', type: 'error' }, 'the error #REF!'],
])('the id %j is refused', async ([id, message]) => {
  await expect(imported(await workbook(sheet([[id, 'A', 'Stop', 'Up']])))).rejects.toThrow(message)
})

test('a value beyond the limit is refused, not dropped', async () => {
  const file = await workbook(sheet([], { cells: new Map([['10000,0', { value: 'late' }]]) }))
  await expect(imported(file)).rejects.toThrow('more than 10000 rows')
})

test('a letter names no column of a sheet without cases, and ids need no known heading', async () => {
  const needs = {
    name: 'Needs',
    rows: [
      ['Need', 'Wording', 'Version'],
      ['R-1', 'It fails over', '1'],
    ],
  }
  const rows = [
    ['Which', 'Title', 'What to do', 'Expected'],
    ['HA-7', 'Loss', 'Stop', 'Up'],
    ['HA-9', 'Link', 'Pull', 'On'],
  ]
  const { cases } = await imported(await workbook(needs, { name: 'HA', rows }), {
    column: [{ field: 'steps', column: 'C' }],
  })
  expect(cases).toEqual(['HA-7 | Loss | Stop => Up', 'HA-9 | Link | Pull => On'])
})
