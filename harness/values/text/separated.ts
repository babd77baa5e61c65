// Reads tables whose cells have a tab, a bar or a comma between them, and no rule below their first line.
import { library } from '../libraries.ts'
import { barredCells, hasBar } from './bordered.ts'
import { endOfRun, isText, tidy, type Line } from './lines.ts'
import { columnOf, isFooter, isTooSparse, sparseTable, unevenRow, withoutFooter, type Found } from './rows.ts'

type Splitter = (line: Line) => string[]

const atTabs: Splitter = line => line.text.split('\t').map(tidy)

const atCommas: Splitter = ({ text }) => {
  const quotes = text.split('"').length - 1
  if (quotes === 0) return text.split(',').map(tidy)
  // Quotes that do not end in this line make it an uneven row.
  if (quotes % 2 === 1) return [tidy(text)]
  try {
    return (library('csv-parse/sync').parse(text, { relax_quotes: true })[0] ?? []).map(tidy)
  } catch {
    return [tidy(text)]
  }
}

/** How a line is split, if it has separators. */
export function splitterOf(line: Line): Splitter | undefined {
  if (hasBar(line)) return barredCells
  if (/\S *\t/.test(line.text.replaceAll(/ +/g, ' '))) return atTabs
  // A comma after the first word makes a list in one cell, and a single one may be that of a sentence.
  const isList =
    line.phrases.length === 1 && /^\s*(?:# )?(?:"[^"]*"|[^\s,]*),(?! [^,]*$)|^[^,]*(?:,(?! )[^,]*){3}/.test(line.text)
  return isList ? atCommas : undefined
}

/** The table whose headings are in a line. Tabs that only align the columns do not make one. */
export function separatedTable(
  lines: Line[],
  start: number,
  isHeading: (texts: string[]) => boolean,
): Found | undefined {
  const top = lines[start]!
  const split = splitterOf(top)
  if (!split) return undefined
  const headings = split(top).map((text, at) => (at === 0 ? text.replace(/^# /, '') : text))
  const width = headings.length
  if (!isHeading(headings) || (split === atTabs && headings.includes(''))) return undefined
  const fits = (line: Line | undefined): boolean => isText(line) && split(line).length === width
  const next = lines.slice(start + 1, start + 6).filter(isText)
  const isOther = (line: Line): boolean => (split === atCommas ? !isFooter(line.text, 0) : split(line).length > width)
  if (next.some(isOther) && !next.some(fits)) return undefined

  const end = endOfRun(lines, start + 1, (line, at) => isText(line) || (fits(lines[at + 1]) && !line.isRule))
  const others = lines.slice(start + 1, end).filter(line => isText(line) && line.text !== top.text)
  const body = withoutFooter(others, fits)
  const columns = headings.map(heading => columnOf([heading]))
  if (isTooSparse(width, body)) return { table: sparseTable(columns), start, end }
  return { table: { titles: [], columns, rows: body.map(line => unevenRow(split(line), width, line)) }, start, end }
}
