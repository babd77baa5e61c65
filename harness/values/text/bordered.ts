// Reads tables that have bars between their cells and a rule below their headings: boxes, Markdown, a database's.
import type { Row } from '../layout.ts'
import { endOfRun, indentOf, isBlank, isText, joined, tidy, undecorated, widthOf, type Line } from './lines.ts'
import { columnOf, isTooSparse, mayBeHeadings, sparseTable, unevenRow } from './rows.ts'
import { withoutFooter, withWrappedCells, type Found } from './rows.ts'

const bar = /(?<!\\)[|│┃║┆┊]/

export const hasBar = (line: Line | undefined): boolean => line !== undefined && bar.test(line.text)

/** The top of a box may have a title in it. */
const isTop = (line: Line): boolean => /^\s*[+┌╭╔┏].*[+┐╮╗┓]$/.test(line.text.trimEnd()) && !hasBar(line)

const isRule = (line: Line | undefined): boolean =>
  line !== undefined && (line.isRule || /^\|?(?::?-+:?\|)+:?-*:?$/.test(line.text.replaceAll(' ', '')))

/** The texts between the bars of a line. */
export function barredCells(line: Line, isFramed: boolean = bar.test(line.text.trim().charAt(0))): string[] {
  const texts = line.text.split(bar).map(text => tidy(text.replaceAll('\\|', '|')))
  return isFramed ? texts.slice(texts[0] === '' ? 1 : 0, texts.at(-1) === '' ? -1 : undefined) : texts
}

/** The table that starts at a line. A box of one line has headings only if `presumes` lets it. */
export function borderedTable(lines: Line[], start: number, presumes: boolean): Found | undefined {
  const isBoxed = isTop(lines[start]!)
  const titles = isBoxed ? [undecorated(lines[start]!.text)] : []
  let first = isBoxed ? start + 1 : start
  while (isBoxed && hasBar(lines[first]) && (isRule(lines[first]) || barredCells(lines[first]!).length === 1)) {
    const isTitle = isRule(lines[first]) || lines.slice(first, first + 6).some(line => barredCells(line).length > 1)
    if (!isTitle) break
    titles.push(undecorated(lines[first++]!.text))
    if (isRule(lines[first]) && !hasBar(lines[first])) first++
  }
  const top = lines[first]
  if (!top || isRule(top) || !(hasBar(top) ? isBoxed || isRule(lines[first + 1]) : isSingleColumn(lines, first)))
    return undefined

  const isFramed = bar.test(top.text.trim().charAt(0))
  const rule = endOfRun(lines, first + 1, line => hasBar(line) && !isRule(line))
  // A rule with gaps belongs to columns that are aligned with spaces.
  if (lines[rule]?.isRule && /- +-|=-=/.test(lines[rule].text)) return undefined
  const end = endOfBody(lines, rule, isBoxed)
  const width = barredCells(top).length
  const upper = lines.slice(first, rule)
  const hasHeadings =
    isRule(lines[rule]) && (!isBoxed || end > rule + 1 || (presumes && upper.length === 1 && isHeading(top)))
  const headings = hasHeadings ? upper.map(line => barredCells(line, isFramed)) : []
  const isRepeated = (line: Line): boolean => hasHeadings && joined(line.words) === heading
  const heading = joined(top.words)
  const body = withoutFooter(
    lines.slice(hasHeadings ? rule + 1 : first, end).filter(line => isText(line) && !isRepeated(line)),
    hasBar,
  )
  if (isTooSparse(width, [...upper, ...body])) return { table: sparseTable([]), start, end }
  const columns = Array.from({ length: width }, (_, at) => columnOf(headings.map(texts => texts[at] ?? '')))
  const places = new Set(barPlaces(top))
  const rows = withWrappedCells(body.map(line => rowOf(line, { width, isFramed, places })))
  const ruled = hasHeadings ? lines[rule]!.text.split(/[-=─━═]{2,}/).length - 1 : width
  const isUneven = ruled > width || headings.some(texts => texts.length !== width)
  const doubt = isUneven ? { doubt: 'has headings that span several columns' } : {}
  return { table: { titles: titles.filter(title => title !== ''), columns, rows, ...doubt }, start, end }
}

/** One column has no bar. Unlike an underlined title, its heading and its cells have a margin within the rule. */
function isSingleColumn(lines: Line[], at: number): boolean {
  const [heading, rule, next] = [lines[at]!, lines[at + 1], lines[at + 2]]
  if (heading.phrases.length !== 1 || !rule || !/^-{3,}$/.test(rule.text) || !isText(next)) return false
  const isCentred =
    indentOf(heading) > 0 && Math.abs(rule.text.length - heading.phrases[0]!.end - indentOf(heading)) < 2
  return isCentred && next.phrases.length === 1 && (indentOf(next) > 0 || next.text.startsWith('('))
}

const isHeading = (line: Line): boolean => mayBeHeadings(barredCells(line))

/** A box ends with a rule that no bar follows, or before the next box. Any other table ends at an empty line. */
function endOfBody(lines: Line[], rule: number, isBoxed: boolean): number {
  return endOfRun(lines, rule, (line, at) => {
    if (at === rule) return !isBlank(line)
    const isAfterRule = isRule(lines[at - 1])
    if (isBlank(line)) return !isAfterRule && hasBar(lines[at + 1]) && !isRule(lines[at + 2])
    if (!isBoxed || !isAfterRule || hasBar(line)) return true
    if (isRule(line)) return at === rule + 1 && !hasBar(lines[at + 1])
    return !isTop(line) && at === rule + 1 && hasBar(lines[at + 1])
  })
}

function barPlaces(line: Line): number[] {
  let place = -1
  return line.text.split(bar).map(text => (place += widthOf(text) + 1))
}

function rowOf(line: Line, table: { width: number; isFramed: boolean; places: Set<number> }): Row {
  const texts = barredCells(line, table.isFramed)
  if (texts.length <= table.width) return unevenRow(texts, table.width, line)
  // A bar that is not below one of the headings' belongs to a cell.
  const places = barPlaces(line)
  const parts = line.text.split(bar)
  const escaped = parts.map((text, at) => (at === 0 ? '' : table.places.has(places[at - 1]!) ? '|' : '\\|') + text)
  const aligned = barredCells({ ...line, text: escaped.join('') }, table.isFramed)
  return unevenRow(aligned.length === table.width ? aligned : texts, table.width, line)
}
