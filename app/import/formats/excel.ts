// Reads the sheets of an .xlsx file as Excel displays them. Formulas are never evaluated: their saved results count.
import type { Cell as ExcelCell, Sheet } from 'hucre'
import { parseCellRef, readXlsx } from 'hucre/xlsx'
import { format } from 'numfmt'
import {
  asSuperscript,
  isTooLarge,
  letterOf,
  mostCells,
  mostRows,
  NotImportable,
  quoted,
  tidied,
  tooManyCells,
} from '../table.ts'
import type { Cell, Note, Row, Table } from '../table.ts'

/** Excel replaces these with the date format of the reader's country. */
const localFormats: Record<string, string> = {
  '': 'yyyy-mm-dd',
  'm/d/yyyy': 'yyyy-mm-dd',
  'm/d/yyyy h:mm': 'yyyy-mm-dd h:mm',
}

export async function readExcel(bytes: Uint8Array, parts: Map<string, string>, note: Note): Promise<Table[]> {
  const { rows, columns } = extentOf(parts)
  if (isTooLarge(rows, columns)) throw new NotImportable(`a sheet ${tooManyCells}`)
  // Empty cells are often formatted down to the last row of a sheet.
  const width = Math.max(columns, mostCells / mostRows)
  const range = `A1:${letterOf(width - 1)}${Math.floor(mostCells / width)}`
  const { sheets } = await readXlsx(bytes, { readStyles: true, range })
  return sheets.map(sheet => tableOf(sheet, note))
}

/** How far the values of all sheets reach. */
function extentOf(parts: Map<string, string>): { rows: number; columns: number } {
  const extent = { rows: 0, columns: 0 }
  for (const xml of parts.values())
    for (const [, reference = ''] of xml.matchAll(/<(?:\w+:)?c [^<>]*?\br="(\w+)"[^<>]*>\s*<(?:\w+:)?(?:v|f|is)\b/g)) {
      const { row, col } = parseCellRef(reference)
      extent.rows = Math.max(extent.rows, row + 1)
      extent.columns = Math.max(extent.columns, col + 1)
    }
  return extent
}

function tableOf(sheet: Sheet, note: Note): Table {
  const place = `sheet ${quoted(sheet.name)}`
  const rows = sheet.rows.map((values, row): Row => {
    const { hidden, height } = sheet.rowDefs?.get(row) ?? {}
    return {
      place: `${place} row ${row + 1}`,
      cells: values.map((value, column) => cellOf({ ...sheet.cells?.get(`${row},${column}`), value })),
      ...((hidden || height === 0) && { omitted: 'hidden' }),
    }
  })
  for (const { startRow, endRow, startCol, endCol } of sheet.merges ?? []) {
    const merged = rows[startRow]?.cells[startCol]
    if (merged) for (const { cells } of rows.slice(startRow, endRow + 1)) cells.fill(merged, startCol, endCol + 1)
  }
  if (sheet.images?.length || sheet.textBoxes?.length) note('Pictures and text boxes were left out', place)
  if (sheet.conditionalRules?.some(({ style }) => style?.font?.strikethrough))
    note('Text that only a conditional format strikes out was kept', place)
  return { place, name: sheet.name, rows, isHidden: sheet.hidden || sheet.veryHidden }
}

function cellOf({ value = null, type, style, formula, richText, comment, hyperlink }: Partial<ExcelCell>): Cell {
  if (type === 'error') return { text: '', unreadable: `the error ${String(value)}. Correct its formula` }
  if (formula !== undefined && value === null)
    return { text: '', unreadable: 'a formula without a saved result. Open the file in Excel, and save it' }
  const runs = richText?.map(({ text, font }) => ({
    text: font?.vertAlign === 'superscript' ? asSuperscript(text) : text,
    font,
  })) ?? [{ text: displayed(value, style?.numFmt), font: style?.font }]
  const joined = (isStruck: boolean): string =>
    tidied(runs.map(({ text, font = style?.font }) => (Boolean(font?.strikethrough) === isStruck ? text : '')).join(''))
  const extra = [comment && 'a comment', hyperlink && 'a link'].filter(Boolean).join(' and ')
  return { text: joined(false), removed: joined(true), isDate: value instanceof Date, extra }
}

function displayed(value: ExcelCell['value'], pattern = ''): string {
  if (value === null || typeof value === 'string') return value ?? ''
  if (value instanceof Date)
    return format(localFormats[pattern] ?? pattern, serialOf(value), {
      throws: false,
      invalid: value.toISOString(),
    })
  // `General` would shorten a long number, as a narrow column does.
  const whole = typeof value === 'number' ? String(Number(value.toPrecision(15))) : String(value).toUpperCase()
  return !pattern || /^(?:general|@)$/i.test(pattern)
    ? whole
    : format(pattern, value, { throws: false, invalid: whole })
}

/** Excel counts days from 1900, which it takes for a leap year. */
function serialOf(date: Date): number {
  const days = (date.getTime() - Date.UTC(1899, 11, 30)) / 86_400_000
  return days >= 1 && days < 61 ? days - 1 : days
}
