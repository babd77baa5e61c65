// Writes tables as an Excel file in which every text stays a text: never a formula, a number or a date.
import writeExcelFile, { type CellObject } from 'write-excel-file/node'
import { plain } from '../redact.ts'
import { font, layoutOf, type Sheet, type Value } from './sheet-layout.ts'
import { printSettings, type Printing } from './sheet-printing.ts'

const grid = { borderStyle: 'thin', borderColor: '#A0A0A0' } as const
const head = { fontWeight: 'bold', backgroundColor: '#E4E4E4' } as const

export function spreadsheet(sheets: Sheet[], printing: Printing): Promise<Buffer> {
  return writeExcelFile(
    sheets.map(sheet => {
      const { widths, rows } = layoutOf(sheet)
      return {
        sheet: sheet.name,
        stickyRowsCount: 1,
        columns: widths.map(width => ({ width })),
        data: rows.map(({ values, height }, index) =>
          values.map((value): CellObject => ({ ...cellOf(value), ...grid, ...(index === 0 && head), height })),
        ),
      }
    }),
    { ...font, features: [printSettings(printing)] },
  ).toBuffer()
}

/** Excel refuses a file with a longer cell. */
const longestCell = 32_767

function cellOf(value: Value = ''): CellObject {
  if (typeof value === 'number') return { type: Number, value, align: 'left', alignVertical: 'top' }
  const text = plain([value].flat().join('\n'))
  const fitting = text.length > longestCell ? `${text.slice(0, longestCell - 1).toWellFormed()}…` : text
  return {
    type: String,
    value: fitting,
    // With the format Text, “=1+1” and “5.10” also survive an edit of the cell.
    format: '@',
    wrap: true,
    alignVertical: 'top',
  }
}
