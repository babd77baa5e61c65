// Turns a document of test cases into a plan whose steps a person carries out.
import { parse } from 'node:path'
import { messageOf } from '../../harness/text/error-text.ts'
import { oneLine } from '../../reports/redact.ts'
import { mostCases, type TestPlan } from '../catalogue/test-plan/schema.ts'
import { casesOf } from './cases.ts'
import { columnOf, Columns, howToName, sayColumn, type NamedColumn } from './columns.ts'
import { readTables } from './formats/index.ts'
import { casesIn } from './layout.ts'
import { Ledger, type RowCounts } from './ledger.ts'
import { filled, NotImportable, quoted, type Note, type Table } from './table.ts'

export interface ImportOptions {
  column?: NamedColumn[]
  table?: string[]
  encoding?: string
}

export interface Imported {
  plan: TestPlan
  /** such as `steps = D "Action"` */
  columns: string[]
  rows: RowCounts
  /** what was left out, changed or assumed */
  notes: { what: string; where: string[] }[]
}

/** Rejects with `NotImportable`. */
export async function importPlan(
  path: string,
  { column = [], table = [], encoding }: ImportOptions,
): Promise<Imported> {
  const notes = new Map<string, Set<string>>()
  const note: Note = (what, where = '') => void notes.set(what, (notes.get(what) ?? new Set<string>()).add(where))
  const all = await readTables(path, encoding, note).catch((cause: unknown) => {
    if (cause instanceof NotImportable) throw cause
    throw new NotImportable(`it is damaged, or cannot be read: ${oneLine(messageOf(cause))}`, { cause })
  })
  const ledger = new Ledger()
  const tables = chosenTables(all, table, ledger)
  const reading = { columns: new Columns(column), note, ledger, used: new Set<string>(), unused: [] }
  const { title = parse(path).name, cases: found } = casesIn(tables, reading)
  const [missing] = reading.columns.missing
  if (found.length === 0 && reading.used.size > 0 && column.length === 0)
    throw new NotImportable('it has no test cases below its headings')
  if (found.length === 0) throw withHeadings('no test cases were found', tables)
  if (missing) throw withHeadings(`no table of cases has the column ${quoted(missing.column)}`, tables)
  if (found.length > mostCases)
    throw new NotImportable(`it has ${found.length} cases, and a plan may have ${mostCases}. Split it, or use --table`)
  const cases = casesOf(found, reading)
  if (cases.length === 0) throw new NotImportable('all its cases are hidden or struck out')
  const rows = ledger.close(all, note)
  return {
    plan: { plan: oneLine(title), cases },
    columns: [...reading.used],
    rows,
    notes: Array.from(notes, ([what, where]) => ({ what, where: [...where].filter(Boolean) })),
  }
}

function chosenTables(all: Table[], asked: string[], ledger: Ledger): Table[] {
  if (all.length === 0) throw new NotImportable('it has no table. Put the cases into one')
  const isCalled = ({ name }: Table, typed: string): boolean => name.trim().toLowerCase() === typed.trim().toLowerCase()
  const unknown = asked.find(typed => !all.some(table => isCalled(table, typed)))
  if (unknown !== undefined)
    throw new NotImportable(
      `it has no table ${quoted(unknown)}, only ${all.map(({ name }) => quoted(name)).join(', ')}`,
    )
  const isChosen = (table: Table): boolean =>
    asked.length > 0 ? asked.some(typed => isCalled(table, typed)) : !table.isHidden
  ledger.explain(
    asked.length > 0 ? 'Tables that --table does not name were left out' : 'Hidden sheets were left out (see --table)',
    all.filter(table => !isChosen(table)),
  )
  return all.filter(isChosen)
}

/** The fullest of a table's first rows is probably its header. */
function withHeadings(problem: string, tables: Table[]): NotImportable {
  const headers = tables
    .slice(0, 10)
    .flatMap(
      ({ rows }) => rows.slice(0, 30).toSorted((a, b) => filled(b.cells).length - filled(a.cells).length)[0] ?? [],
    )
    .map(
      ({ place, cells }) =>
        `  ${place}: ${filled(cells)
          .map(cell => sayColumn(columnOf(cell, cells)))
          .join(', ')}`,
    )
  return new NotImportable(
    [`${problem}. Its headings seem to be:`, ...headers, `Name the columns with ${howToName}`].join('\n'),
  )
}
