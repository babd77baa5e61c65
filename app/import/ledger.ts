// Accounts for every row of a document: it is in a case, it is a heading, or it is listed as left out.
import { filled, quoted, textOf, type Note, type Row, type Table } from './table.ts'

export interface RowCounts {
  inCases: number
  headings: number
  leftOut: number
}

/** A row is left out unless something claims it, so no reader can lose one silently. */
export class Ledger {
  readonly #claims = new Map<Row, 'inCases' | 'headings'>()
  readonly #reasons = new Map<Row | Table, string>()

  claim(as: 'inCases' | 'headings', rows: Row[]): void {
    for (const row of rows) this.#claims.set(row, as)
  }

  /** Says why these rows or tables are left out. The first reason counts. */
  explain(reason: string, parts: (Row | Table)[]): void {
    for (const part of parts) if (!this.#reasons.has(part)) this.#reasons.set(part, reason)
  }

  /** Lists all that was not claimed. A table that is left out as a whole takes one line. */
  close(tables: Table[], note: Note): RowCounts {
    const counts = { inCases: 0, headings: 0, leftOut: 0 }
    for (const table of tables) {
      const rows = table.rows.filter((row, at) => hasContent(row, table.rows[at - 1]))
      const left = rows.filter(row => !this.#claims.has(row))
      for (const row of rows) counts[this.#claims.get(row) ?? 'leftOut']++
      const isUnread = left.length === rows.length && !left.some(row => this.#reasons.has(row))
      const reason = this.#reasons.get(table) ?? (isUnread ? 'Tables without known headings were left out' : undefined)
      if (reason === undefined) for (const row of left) note(this.#reasonFor(row), say(row.place, row))
      else if (left[0]) note(reason, say(table.place, left[0]))
    }
    return counts
  }

  #reasonFor(row: Row): string {
    if (row.omitted) return row.omitted === 'hidden' ? 'Hidden rows were left out' : 'Deleted rows were left out'
    return this.#reasons.get(row) ?? 'Rows that are no case or step were left out'
  }
}

/** A merged cell belongs to its first row. */
function hasContent({ cells, omitted }: Row, above: Row | undefined): boolean {
  return omitted === 'deleted' || filled(cells).some(cell => !above?.cells.includes(cell))
}

function say(place: string, { cells }: Row): string {
  const text = filled(cells).map(cell => textOf([cell]) || cell.removed)
  return text.some(Boolean) ? `${place} ${quoted(text.join(' '))}` : place
}
