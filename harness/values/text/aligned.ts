// Reads a table whose columns are aligned with spaces below its headings.
import { bodyOf } from './aligned-body.ts'
import { fullestOf, headingsOf } from './aligned-headings.ts'
import { alignedRows } from './aligned-rows.ts'
import { tallest } from './heading-lines.ts'
import { isText, lineOf, type Line } from './lines.ts'
import { isTooSparse, sparseTable, withWrappedCells, type Found } from './rows.ts'

/** The table whose headings end in the line `at`. The lines from `free` on belong to no other table. */
export function alignedTable(lines: Line[], at: number, free: number, names: string[]): Found {
  const rule = lines[at + 1]?.isRule ? lines[at + 1] : undefined
  const above = lines.slice(rule ? Math.max(free, at - tallest + 1) : at, at + 1)
  const own = above.slice(above.findLastIndex(line => !isText(line)) + 1)
  const edges = rule && rule.words.length > 1 ? rule.words : fullestOf(own).words
  const { body, end } = bodyOf(lines, at + (rule ? 2 : 1), { lines: own, rule, spans: edges, names })
  // A bar may divide such a table in two halves.
  const plain = (some: Line[]): Line[] => (rule?.text.includes('+') ? some.map(withoutBars) : some)
  const rows = plain(body)
  const { spans, columns, height, isClear } = headingsOf(plain(own), rule, rows, names)
  const start = at + 1 - height
  if (isTooSparse(columns.length, rows)) return { table: sparseTable(columns), start, end }
  const table = { titles: [], columns, rows: withWrappedCells(alignedRows(rows, spans)) }
  return {
    table: isClear ? table : { ...table, doubt: 'has lines of headings that do not fit each other' },
    start,
    end,
  }
}

function withoutBars(line: Line): Line {
  const plain = lineOf(line.text.replaceAll('|', ' '))
  return isText(plain) ? { ...plain, text: line.text } : line
}
