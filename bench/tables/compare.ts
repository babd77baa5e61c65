// Compares the cells that Haywire reads with the values that a template parsed, and classes each of them.
import type { Row, Table } from '../../harness/values/layout.ts'
import { textLayout } from '../../harness/values/text/layout.ts'
import { has, spaced, type Parsed, type Sample } from './samples.ts'

/**
 * - `equal`: the cell is the value.
 * - `part`: the cell contains the value, and no other. The template keeps a part of a cell.
 * - `merged`: the cell contains several values as words, and its heading has several words too.
 * - `doubted`: the cell or its table has a doubt.
 * - `unread`: no record of the output is in a table with headings, or the value is a mark beside its row.
 * - `dropped`: this record is in no such table, although others are.
 * - `differs`: anything else, also a text where the template has none.
 */
export type Outcome = 'equal' | 'part' | 'merged' | 'doubted' | 'unread' | 'dropped' | 'differs'

export interface Compared {
  outcome: Outcome
  /** what to look at */
  detail: string
}

const isWord = (text: string): boolean => /[a-z\d]/i.test(text)

type Placed = Parsed & { row: Row }

export function compared({ text, records }: Sample): Compared[] {
  const tables = textLayout(text).tables.filter(({ columns }) => columns.flat().length > 0)
  const places = tables.flatMap(table => table.rows.flatMap(row => row.lines.map(line => ({ line, table, row }))))
  const byLine = Map.groupBy(places, ({ line }) => spaced(line))
  const placed = records.map(record => ({ ...record, ...byLine.get(spaced(record.line))?.shift() }))
  return [...Map.groupBy(placed, ({ table }) => table)].flatMap(([table, group]) => {
    if (table) return comparedIn(table, group as Placed[])
    const outcome = group.length === records.length ? 'unread' : 'dropped'
    return group.flatMap(({ line, values }) =>
      Object.values(values)
        .filter(Boolean)
        .map(() => ({ outcome, detail: line })),
    )
  })
}

function comparedIn(table: Table, records: Placed[]): Compared[] {
  const keys = [...new Set(records.flatMap(({ values }) => Object.keys(values).filter(key => values[key] !== '')))]
  const columns = new Map(keys.map(key => [key, columnOf(key, table, records)]))
  return keys.flatMap(key => {
    const column = columns.get(key)!
    const heading = table.columns[column]![0] ?? ''
    const isEverEqual = records.some(({ row, values }) => values[key] && row.cells[column]!.text === values[key])
    return records.flatMap(record => {
      const [value, { text, doubt = table.doubt }] = [record.values[key], record.row.cells[column]!]
      // An empty value counts only if it disagrees. A template leaves out a placeholder such as `-`.
      if (value === undefined || (value === '' && (doubt !== undefined || !isWord(text) || !isEverEqual))) return []
      const outcome = doubt === undefined ? outcomeOf(record, key, columns, heading) : 'doubted'
      return { outcome, detail: `${key} "${value}", read "${text}" below "${heading}" in: ${record.line}` }
    })
  })
}

function outcomeOf({ values, row }: Placed, key: string, columns: Map<string, number>, heading: string): Outcome {
  const textOf = (name: string): string => row.cells[columns.get(name)!]!.text
  const [value, text] = [values[key]!, textOf(key)]
  if (text === value) return 'equal'
  if (!isWord(value) && !row.cells.some(cell => cell.text.includes(value))) return 'unread'
  if (value === '' || !has(text, value) || text.includes('|')) return 'differs'
  const rest = text.replace(value, ' ')
  const others = [...columns.keys()].filter(other => other !== key && values[other] && has(rest, values[other]))
  if (others.some(other => !has(textOf(other), values[other]!))) return 'differs'
  const isWhole = (words: string): boolean => ` ${text} `.includes(` ${words} `)
  const isShared = others.some(other => columns.get(other) === columns.get(key) && isWhole(values[other]!))
  if (!isShared || !isWhole(value)) return 'part'
  return heading.includes(' ') ? 'merged' : 'differs'
}

/** The column that has the template's name for the value, or else the one that agrees with it most often. */
function columnOf(key: string, { columns }: Table, records: Placed[]): number {
  const letters = (text: string): string => text.toLowerCase().replaceAll(/[^a-z\d]/g, '')
  const named = columns.flatMap(([name = ''], at) => (letters(name) === letters(key) ? [at] : []))
  if (named.length === 1) return named[0]!
  const scores = columns.map((_, at) =>
    records.reduce((sum, { row, values }) => {
      const [text, value] = [row.cells[at]!.text, values[key]]
      if (text === value) return sum + (value === '' ? 1 : 3)
      return sum + (value && text && (has(text, value) || has(value, text)) ? 2 : 0)
    }, 0),
  )
  return scores.indexOf(Math.max(...scores))
}
