// Recognizes the export of a test management tool by its headings, and finds the parts of a case in its rows.
import { columnOf, numbersSteps, sayColumn, type Column } from '../columns.ts'
import { unusedColumns, type Reading } from '../entries.ts'
import { fields, keyOf, meaningsOf, ranks } from '../headings.ts'
import { filled, letterOf, type Cell, type Row } from '../table.ts'
import { practiTest } from './practitest.ts'
import { qase } from './qase.ts'
import { testRail } from './testrail.ts'
import { parts, type Part, type Tool } from './tool.ts'
import { xray } from './xray.ts'
import { zephyrScale, zephyrSquad } from './zephyr.ts'

const tools = [qase, zephyrScale, zephyrSquad, practiTest, testRail, xray]

export function toolOf({ cells }: Row): Tool | undefined {
  const keys = new Set(cells.map(({ text }) => headingKey(text)))
  return tools.find(({ signs }) =>
    signs.some(sign => sign.every(headings => headings.split('|').some(heading => keys.has(keyOf(heading))))),
  )
}

export class Sheet {
  readonly #columns: Column[]
  readonly #parts = new Map<Column, Part>()
  readonly #partAt: (Part | undefined)[]
  readonly #cells: Map<Row, Cell[]>
  readonly #taken = new Set<Cell>()
  readonly #reading: Reading

  constructor(tool: Tool, header: Row, rows: Row[], reading: Reading) {
    this.#reading = reading
    this.#cells = new Map(rows.map(row => [row, tool.aligned?.(row.cells, header.cells) ?? row.cells]))
    const width = Math.max(header.cells.length, ...this.#cells.values().map(({ length }) => length))
    this.#columns = Array.from({ length: width }, (_, at) => {
      const cell = header.cells[at]
      const column = cell ? columnOf(cell, header.cells) : { heading: '', letter: letterOf(at) }
      return { ...column, values: this.#cellsAt(at).flatMap(({ text }) => text || []) }
    })
    const named = reading.columns.namedAmong(this.#columns)
    for (const [column, field] of named) this.#parts.set(column, field)
    const settled = new Set([...named.values(), ...reading.columns.absent])
    for (const [part, headings] of Object.entries(tool.columns) as [Part, string | string[]][]) {
      if (settled.values().some(field => field === part || (field === 'id' && part === 'key'))) continue
      for (const one of [headings].flat()) this.#assign(part, one)
    }
    // Projects add fields of their own, such as "Test data". A vague heading could give them wrong steps or titles.
    for (const rank of [ranks.clear, ranks.vague])
      for (const field of fields.filter(one => !settled.has(one))) {
        if (rank === ranks.vague && (field === 'steps' || field === 'title')) continue
        const fits = ({ heading }: Column): boolean =>
          meaningsOf(bare(heading)).some(one => one.meaning === field && one.rank === rank)
        const column = this.#free.find(fits)
        if (column && !this.#parts.values().some(part => part === field)) this.#parts.set(column, field)
      }
    this.#partAt = this.#columns.map(column => this.#parts.get(column))
  }

  /** Looks at cells without using them. */
  text(row: Row, part: Part): string {
    return this.#cellsOf(row, part)
      .map(({ text, removed, unreadable }) => text || removed || unreadable || '')
      .join('\n')
  }

  take(row: Row, part: Part): Cell[] {
    const cells = this.#cellsOf(row, part)
    for (const cell of cells) this.#taken.add(cell)
    return cells
  }

  /** Names the columns that were taken from, and those that were not. */
  report(): void {
    const { note, used } = this.#reading
    for (const [at, column] of this.#columns.entries()) {
      const part = this.#parts.get(column)
      const cells = this.#cellsAt(at)
      const left = cells.filter(cell => !this.#taken.has(cell))
      if (part && !parts[part]) continue
      if (part && (left.length < cells.length || this.#cells.size === 0))
        used.add(`${parts[part]} = ${sayColumn(column)}`)
      if (column.values.length === 0) continue
      if (left.length === cells.length) note(unusedColumns, sayColumn(column))
      else if (left.length > 0 && (part === 'text' || part === 'script' || part === 'description'))
        note('Columns that were not used for cases with other steps', sayColumn(column))
    }
  }

  /** A column "Step" that only counts the steps has none. */
  get #free(): Column[] {
    return this.#columns.filter(column => !this.#parts.has(column) && !numbersSteps(column))
  }

  /** A heading may be repeated. */
  #assign(part: Part, headings: string): void {
    const free = Map.groupBy(this.#free, ({ heading }) => headingKey(heading))
    const found = headings.split('|').map(heading => free.get(keyOf(heading)))
    for (const column of found.find(Boolean) ?? []) this.#parts.set(column, part)
  }

  #cellsOf(row: Row, part: Part): Cell[] {
    return filled(this.#cells.get(row)?.filter((_, at) => this.#partAt[at] === part) ?? [])
  }

  #cellsAt(column: number): Cell[] {
    return filled([...this.#cells.values()].flatMap(cells => cells[column] ?? []))
  }
}

function headingKey(heading: string): string {
  return heading.length > 100 ? '' : keyOf(bare(heading))
}

/** Jira writes "Custom field (Manual Test Steps)". */
function bare(heading: string): string {
  return heading.replace(/^Custom field \((.*)\)$/i, '$1')
}
