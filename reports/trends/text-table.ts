// Lays out a table for the terminal.
import { withPlainIds } from '../plain-ids.ts'

/** Aligns the first `left` columns to the left, and the others to the right. */
export function textTable(cells: string[][], { left = 1 } = {}): string[] {
  const rows = cells.map(row => row.map(withPlainIds))
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map(row => (row[column] ?? '').length)))
  return rows.map(row =>
    `  ${row.map((cell, column) => (column < left ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0))).join('  ')}`.trimEnd(),
  )
}
