// Adds a column to the tables in a console's text: those of psql, and those that are aligned with spaces.
import type { Changes } from './rules.ts'

type Column = NonNullable<Changes['column']>

export function withColumn(lines: string[], column: Column): string[] {
  const width = Math.max(column.head.length, column.cell.length)
  /** Where the new column goes in the table that is being read, or undefined outside one. */
  let table: { at: number; hasBars: boolean } | undefined
  return lines.map((line, index) => {
    const heads = table ? undefined : headsIn(line, lines[index + 1] ?? '', column)
    if (!heads && (line.trim() === '' || /^\(\d+ rows?\)/.test(line))) table = undefined
    table ??= heads
    if (!table) return line
    const text = (heads ? column.head : column.cell).padEnd(width)
    const added = !table.hasBars ? `${text}  ` : /^-+\+/.test(line) ? `+${'-'.repeat(width + 2)}` : `| ${text} `
    return (line.slice(0, table.at).padEnd(table.at) + added + line.slice(table.at)).trimEnd()
  })
}

function headsIn(line: string, next: string, { isLast }: Column): { at: number; hasBars: boolean } | undefined {
  if (/^-+\+/.test(next)) return { at: isLast ? next.length : next.indexOf('+'), hasBars: true }
  const first = /^\w+ {2,}(?=(?:\w+ {2,}){3})/.exec(line)?.[0]
  if (first === undefined) return undefined
  return { at: isLast ? Math.max(line.length, next.length) + 2 : first.length, hasBars: false }
}
