// Writes tables as an Excel file in which every text stays a text: never a formula, a number or a date.
import writeExcelFile, { type CellObject } from 'write-excel-file/node'
import { plain } from '../redact.ts'

export interface Sheet {
  name: string
  /** `width` is in characters */
  columns: [head: string, width: number][]
  rows: Value[][]
}

/** A list becomes the lines of one cell. */
type Value = string | string[] | number | undefined

export function spreadsheet(sheets: Sheet[]): Promise<Buffer> {
  return writeExcelFile(
    sheets.map(({ name, columns, rows }) => ({
      sheet: name,
      orientation: 'landscape' as const,
      stickyRowsCount: 1,
      columns: columns.map(([, width]) => ({ width })),
      data: [
        columns.map(([head]): CellObject => ({ ...cellOf(head), fontWeight: 'bold' })),
        ...rows.map(row => row.map(cellOf)),
      ],
    })),
  ).toBuffer()
}

/** Excel refuses a file with a longer cell. */
const longestCell = 32_767

function cellOf(value: Value = ''): CellObject {
  if (typeof value === 'number') return { type: Number, value, align: 'left', alignVertical: 'top' }
  const text = plain([value].flat().join('\n'))
  const fitting = text.length > longestCell ? `${text.slice(0, longestCell - 1).toWellFormed()}…` : text
  // Excel reads _x0041_ as “A” unless the underscore is escaped.
  const escaped = fitting.replaceAll(/_(?=x[\da-f]{4}_)/gi, '_x005F_')
  return {
    type: String,
    // The library indexes texts in a plain object, so that “constructor” would damage the file.
    value: escaped in Object.prototype ? `${escaped} ` : escaped,
    // With the format Text, “=1+1” and “5.10” also survive an edit of the cell.
    format: '@',
    wrap: true,
    alignVertical: 'top',
  }
}
