// One rule for every source: an answer about all rows is unknown if the output shows that it has only some of them.
import { displayed } from '../text/displayed-text.ts'
import { UserPattern } from '../text/user-pattern.ts'
import { alternatives } from '../text/words.ts'
import { hasSelector } from '../values/exact-read.ts'
import { isOneOfPages } from '../values/html/pagers.ts'
import type { Layout, Table } from '../values/layout.ts'
import { sayKeys } from '../values/offers.ts'
import { named } from '../values/selection.ts'
import { textLayout } from '../values/text/layout.ts'
import type { Judgement, Judging } from './conditions.ts'
import type { Source } from './keys.ts'
import type { Output } from './output.ts'
import { lineFilter } from './placeholders.ts'
import { quoted } from './text.ts'

export interface RowReading {
  source: Source
  isValue: boolean | undefined
  /** whether `only` and `ignore` keep a line */
  isKept: (line: string) => boolean
}

/** Why unread rows could change this answer. It completes the sentence `node-1 …`. */
export function whyUnread(source: Source, output: Output, said: Judgement, judging: Judging): string | undefined {
  const { place, isValue, isAction, isRole } = judging
  const reading = { source, isValue, isKept: lineFilter(source, place) }
  if (isAction || isRole || !restsOnAllRows(said, reading)) return undefined
  const remedy = 'filter the list, or show all of it'
  if (output.hasNextPage) return `may have more rows, because its \`Link\` header names a next page: ${remedy}`
  if (output.growsOnScroll) return `may have more rows, because a scroll to the end loads some: ${remedy}`
  const { tables, more = [] } = output.layout ?? signsInText(source, output.text)
  const isUnexplained = lineFilter({ ignore: source.ignore }, place)
  const matters = (table: Table | undefined): boolean =>
    table ? isJudged(table, output, reading) && !isLeftOut(table, output, reading) : !source.cell
  const found = more.find(({ sign, table = -1 }) => isUnexplained(sign) && matters(tables[table]))
  if (!found) return undefined
  const edit = sayKeys({ ignore: `^${alternatives([found.sign])}$` })
  return `may have more rows, because it shows ${quoted(found.sign)}: ${remedy} (if there are no more, add \`${edit}\`)`
}

/** A text that must appear is looked for only where a person sees it. */
export function needsAllRows({ source, isValue }: RowReading): boolean {
  const { absent, equals, oneOf, noneOf, count, xpath } = source
  return isValue === true || [absent, equals, oneOf, noneOf, count, xpath].some(key => key !== undefined)
}

/** Whether the source selects from its rows, or searches them. */
export function isJudged(table: Table, output: Output, reading: RowReading): boolean {
  const { cell, field, absent } = reading.source
  if (absent !== undefined) return true
  if (!cell) return !field && needsAllRows(reading) && !isLeftOut(table, output, reading)
  const names = [cell.column ?? [], typeof cell.row === 'object' ? Object.keys(cell.row) : []].flat()
  const hasColumn = (name: string): boolean => /^\d+$/.test(name) || named(name, table.columns, own => own).length > 0
  return (
    (cell.table === undefined || named(cell.table, table.titles, own => [own]).length > 0) && names.every(hasColumn)
  )
}

/** Whether `only`, `ignore` or `extract` find their text elsewhere, as a version beside a long list of events. */
export function isLeftOut({ rows }: Table, { text }: Output, { source, isKept }: RowReading): boolean {
  const { extract = '', absent } = source
  const value = new UserPattern(absent ? '' : extract, 'm')
  const isIn = (lines: string[]): boolean => lines.some(isKept) && value.test(lines.filter(isKept).join('\n'))
  return rows.length > 0 && !isIn(rows.flatMap(({ lines }) => lines)) && isIn(text.split('\n'))
}

/** A wrong value is wrong whatever the other rows have, and a value that is named is right. */
function restsOnAllRows({ answer, exact }: Judgement, reading: RowReading): boolean {
  const { absent, field, cell, json, count } = reading.source
  if (answer === false)
    return exact !== undefined && exact.mismatches.length === 0 && (exact.values.length === 0 || count !== undefined)
  const isOneKey = json !== undefined && !/[*?:,]|\.\./.test(json)
  const isNamed = (field !== undefined || typeof cell?.row === 'string' || isOneKey) && count === undefined
  return answer === true && (absent !== undefined || (!isNamed && (exact !== undefined || needsAllRows(reading))))
}

/** `cell` finds the notes beside its own table. */
function signsInText(source: Source, text: string): Pick<Layout, 'tables' | 'more'> {
  if (hasSelector(source) && source.absent === undefined) return { tables: [] }
  // Without a heading to look for, a few sentences or labelled values are taken for a table too.
  const tables = textLayout(text).tables.filter(
    ({ columns, rows }) => columns.length > 1 && rows.filter(({ lines }) => !/[:：] /.test(lines.join(' '))).length > 1,
  )
  const lines = displayed(text).trim().split('\n')
  const positions = [lines[0] ?? '', lines.at(-1) ?? ''].filter(isOneOfPages).map(line => ({ sign: line.trim() }))
  return { tables, more: [...tables.flatMap(({ note }, table) => (note ? { sign: note, table } : [])), ...positions] }
}
