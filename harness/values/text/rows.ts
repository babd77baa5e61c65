// What all kinds of tables have in common: headings, footers, and rows that take several lines.
import type { Cell, Column, Row, Table } from '../layout.ts'
import { hasLetterOrDigit, joined, tidy, type Line } from './lines.ts'

/** A table, and the lines from `start` up to `end` that it takes. */
export interface Found {
  table: Table
  start: number
  end: number
}

/** Headings are words. A number, an address, `label:` or `key=value` is a sign of data. */
export function mayBeHeadings(texts: string[]): boolean {
  const isData = (text: string): boolean =>
    /^[-+]?\d[^\p{L}]*$|\d[.:/]\d|[:：](?:[ \d]|$)|=|[,;{}]$|---|^- |^(?:\S+ ){4,}\S*\.$/u.test(text)
  return texts.filter(text => /\p{L}/u.test(text)).length >= 2 && !texts.some(isData)
}

/** Whether each name is a run of whole words in one of the texts. */
export function mentions(texts: string[], names: string[]): boolean {
  const padded = texts.map(text => ` ${text.toLowerCase()} `)
  return names.length > 0 && names.every(name => padded.some(text => text.includes(` ${tidy(name).toLowerCase()} `)))
}

/** The names of a column whose heading has these lines. */
export function columnOf(parts: string[]): Column {
  const lines = parts.filter(part => part !== '')
  return lines.length > 1 ? [lines.join(' '), lines.at(-1)!] : lines
}

/** The lines without those at their end that count the rows, or are a prompt. */
export function withoutFooter(lines: Line[], isRow: (line: Line) => boolean): Line[] {
  let end = lines.length
  while (end > 0 && !isRow(lines[end - 1]!) && isFooter(joined(lines[end - 1]!.words), end - 1)) end--
  return lines.slice(0, end)
}

export function isFooter(text: string, rows: number): boolean {
  if (text.length > 200) return false
  const isPrompt = /^(?:\S+[#>$]|\[\S+\][#>$]?|\S+@\S+ ?[#>$%])$/.test(text)
  const isCount = /^\(\d+ [\p{L} ]+\)$|^\p{L}[\p{L} ]*[:：=] ?\d+$/u.test(text)
  const [, leading, trailing] = /^(?:(\d+) \p{L}[\p{L} ()]+\.|\p{L}+ [\p{L} ]+ (\d+)\.?)$/u.exec(text) ?? []
  const countsRows = Number(leading) <= rows || Number(trailing) === rows
  return isPrompt || isCount || countsRows
}

/** A row of so many cells from any other number of texts. Only the first is sure to be in its column. */
export function unevenRow(texts: string[], width: number, line: Line): Row {
  const doubt = `is in a line with ${texts.length} cells, and the table has ${width} columns`
  const cells = Array.from({ length: width }, (_, at): Cell => {
    const text = tidy(at === width - 1 ? texts.slice(at).join(' ') : (texts[at] ?? ''))
    return texts.length === width || (at === 0 && texts.length > 1) ? { text } : { text, doubt }
  })
  return { cells, lines: [line.text] }
}

/** Many short lines below very many headings would take more than linear time to fill with empty cells. */
export function isTooSparse(width: number, lines: Line[]): boolean {
  return width * lines.length > 1000 + 8 * lines.reduce((sum, line) => sum + line.text.length, 0)
}

export const sparseTable = (columns: Column[]): Table => ({
  titles: [],
  columns,
  rows: [],
  doubt: 'has far more columns than its lines have cells',
})

/** A line without a name continues the row above if it has few cells, and may share that row's name otherwise. */
export function withWrappedCells(lines: Row[]): Row[] {
  const width = lines[0]?.cells.length ?? 0
  let key = 0
  while (key < width && !lines.some(({ cells }) => hasLetterOrDigit(cells[key]!.text))) key++
  const rows: Row[] = []
  for (const line of lines) {
    const above = rows.at(-1)
    const filled = line.cells.filter(cell => cell.text !== '').length
    if (!above) rows.push(line)
    else if (line.cells[key]?.text !== '') rows.push(filled === 1 ? asRestOf(above, line, key) : line)
    else if (filled > 1 && filled * 2 >= width) {
      line.cells[key] = { text: '', doubt: 'is empty, and may be that of the row above' }
      rows.push(line)
    } else {
      above.lines.push(...line.lines)
      for (const [at, { text }] of line.cells.entries()) {
        const before = above.cells[at]!.text
        const doubt = 'has a further line, which may be a row of its own'
        if (text !== '') above.cells[at] = { text: before === '' ? text : `${before} ${text}`, doubt }
      }
    }
  }
  return rows
}

/** A line with nothing but a name may have the rest of the name above, if that is made of words. */
function asRestOf(above: Row, line: Row, key: number): Row {
  const hasValues = above.cells.some(({ text }, at) => at !== key && text !== '')
  if (!hasValues || ![above, line].some(({ cells }) => cells[key]?.text.includes(' '))) return line
  const doubt = 'is empty, and its line may only continue the name above: if so, `ignore` that line'
  return { ...line, cells: line.cells.map((cell, at) => (at === key ? cell : { doubt, ...cell })) }
}
