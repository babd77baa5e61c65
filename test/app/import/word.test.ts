// Word's tables, with automatic numbers, merged cells and tracked changes.
import { DeletedTextRun, Document, InsertedTextRun, Packer, Paragraph, Table, TableCell, TableRow, TextRun } from 'docx'
import { expect, test } from 'vitest'
import { imported, zipped } from './documents.ts'

const header = ['ID', 'Title', 'Steps', 'Expected']
const config = [
  { reference: 'id', levels: [{ level: 0, format: 'decimalZero', text: 'TC-%1', start: 9 }] },
  { reference: 'step', levels: [{ level: 0, format: 'decimal', text: '%1.' }] },
] as const

function document(...children: (Table | Paragraph)[]): Promise<Buffer> {
  return Packer.toBuffer(new Document({ numbering: { config }, sections: [{ children }] }))
}

function table(...rows: (string | Paragraph[] | TableCell)[][]): Table {
  const cellOf = (cell: (typeof rows)[0][0]): TableCell =>
    cell instanceof TableCell
      ? cell
      : new TableCell({ children: typeof cell === 'string' ? [new Paragraph(cell)] : cell })
  return new Table({ rows: rows.map(row => new TableRow({ children: row.map(cellOf) })) })
}

function list(reference: string, instance: number, ...texts: string[]): Paragraph[] {
  return texts.map(text => new Paragraph({ text, numbering: { reference, instance, level: 0 } }))
}

test('automatic numbers give the ids, and pair steps with their results', async () => {
  const file = await document(
    table(
      header,
      [new TableCell({ children: list('id', 0, ''), rowSpan: 2 }), 'A', 'Stop', 'Down'],
      ['', 'Start', 'Up'],
      [list('id', 0, ''), 'B', list('step', 1, 'Pull', 'Plug'), list('step', 2, 'Down', 'Up')],
    ),
  )
  expect(await imported(file)).toEqual({
    cases: ['TC-09 | A | Stop => Down | Start => Up', 'TC-10 | B | Pull => Down | Plug => Up'],
    notes: [],
  })
})

test('tracked changes are accepted, and a split table is joined', async () => {
  const change = { id: 1, author: 'Ann', date: '2026-01-01T00:00:00Z' }
  const children = [
    new TextRun({ text: 'Not ', strike: true }),
    new DeletedTextRun({ ...change, text: '30 s' }),
    new InsertedTextRun({ ...change, text: '60 s' }),
  ]
  const file = await document(
    table(header),
    new Paragraph(''),
    table(['1', 'A', 'Stop', [new Paragraph({ children })]]),
  )
  expect(await imported(file)).toEqual({
    cases: ['1 | A | Stop => 60 s'],
    notes: [
      'Tracked changes were read as if they were all accepted',
      'Tables without a header were read as the rest of the table before them: table 2',
      'Struck-out or hidden text was left out: table 2 row 1 "Not"',
    ],
  })
})

test('a heading names the case below it', async () => {
  const file = await document(
    new Paragraph({ text: '5.9 Loss', heading: 'Heading2' }),
    new Paragraph('Preconditions: Healthy'),
    table(['Step', 'Action', 'Expected'], ['1', 'Stop', 'Down'], ['2', 'Start', 'Up']),
    new Paragraph({ text: '5.10 Cut', heading: 'Heading2' }),
    table(['Procedure', 'Pull'], ['Expected', 'Down']),
  )
  expect((await imported(file)).cases).toEqual([
    '5.9 | Loss | given Healthy | Stop => Down | Start => Up',
    '5.10 | Cut | Pull => Down',
  ])
})

test('subheadings label the parts of a case, and a bold line with an id names one', async () => {
  const steps = (): Table => table(['Action', 'Expected'], ['Stop', 'Down'])
  const file = await document(
    new Paragraph({ text: 'Test 1: Loss', heading: 'Heading1' }),
    new Paragraph({ text: '1.1 Preconditions', heading: 'Heading2' }),
    new Paragraph('Healthy'),
    new Paragraph({ text: '1.2 Procedure', heading: 'Heading2' }),
    steps(),
    new Paragraph({ children: [new TextRun({ text: 'TC-2 Cut', bold: true })] }),
    steps(),
  )
  expect((await imported(file)).cases).toEqual([
    'Test 1 | Loss | given Healthy | Stop => Down',
    'TC-2 | Cut | Stop => Down',
  ])
})

test('a table beyond the limit is refused before it is parsed', async () => {
  const file = zipped({ 'word/document.xml': `<w:tbl>${'<w:tr></w:tr>'.repeat(10_001)}` })
  await expect(imported(file)).rejects.toThrow('a table has more than 10000 rows')
})

test('a document that is cut off is refused', async () => {
  await expect(imported(zipped({ 'word/document.xml': '<w:document><w:body><w:tbl>' }))).rejects.toThrow(
    'it is damaged',
  )
})
