// Finds the cases in a document's tables: lists below a header, and forms, which may have a list of steps.
import { captionsIn } from './captions.ts'
import type { Choice } from './columns.ts'
import { entriesBelow, type CaseEntries, type Entry, type Reading } from './entries.ts'
import { exportIn } from './exports/index.ts'
import { entryOfForm, labelledAbove, labelledIn, type Labelled } from './forms.ts'
import { fields, keyOf, looksLikeId, nameIn, ranks, type Meaning } from './headings.ts'
import { casesInList } from './lists.ts'
import { filled, NotImportable, textOf, wordsOf, type Cell, type Row, type Table } from './table.ts'

interface Found {
  /** from the title row, if only one table has cases */
  title: string | undefined
  /** the entries of each case, in the document's order */
  cases: CaseEntries[]
}

export function casesIn(parts: Table[], reading: Reading): Found {
  const tables = rejoined(parts, reading)
  const layout = new Layout(
    reading,
    tables.some(({ rows }) => rows.some(row => reading.columns.isHeader(row))),
  )
  for (const table of tables) layout.read(table)
  return layout.finish(tables)
}

/** In Word, people split a long table at a page break, and do not repeat its header. */
function rejoined(parts: Table[], { columns, note }: Reading): Table[] {
  const tables: Table[] = []
  for (const part of parts) {
    const last = tables.at(-1)
    const header = last?.rows.findLast(row => columns.isHeader(row))
    const fits = (row: Row): boolean =>
      row.cells.length === header?.cells.length &&
      columns.meaningsOf(row.cells[0]?.text ?? '').length === 0 &&
      !columns.isHeader(row)
    if (last && part.heading === undefined && part.paragraphs?.length === 0 && part.rows.every(fits)) {
      note('Tables without a header were read as the rest of the table before them', part.place)
      last.rows.push(...part.rows)
    } else tables.push({ ...part, rows: [...part.rows] })
  }
  return tables
}

class Layout {
  readonly #reading: Reading
  readonly #cases: CaseEntries[] = []
  /** the rows that a list or a form has read */
  readonly #taken = new Set<Row>()
  #form: Labelled[] = []
  #steps: Entry[] = []
  #heading: string | undefined
  /** the row that `#heading` is from */
  #caption: Row | undefined
  #captions = new Set<Row>()

  /** whether any table of the document has known headings */
  readonly #hasHeader: boolean

  constructor(reading: Reading, hasHeader: boolean) {
    this.#reading = reading
    this.#hasHeader = hasHeader
  }

  read({ rows: all, heading, paragraphs, place }: Table): void {
    const { columns } = this.#reading
    // In Word, the steps of a form may be in the next table.
    if (heading !== undefined || !paragraphs || this.#hasSteps) this.#endForm()
    this.#heading = heading ?? this.#heading
    // The lines after a label are more of its value.
    const lines = (paragraphs ?? []).map(text => ({ place: `above ${place}`, cells: [{ text }] }))
    const firstLabel = lines.findIndex(line => labelledIn(line, columns).length > 0)
    if (firstLabel >= 0) for (const line of lines.slice(firstLabel)) this.#readFormRow(line)
    for (const [at, row] of all.entries()) row.followsEmptyRow = isEmpty(all[at - 1])
    const written = all.filter(({ cells }) => filled(cells).length > 0)
    // No tool exports its cases as a Word table.
    const exported = paragraphs ? undefined : exportIn(written, this.#reading)
    for (const row of exported?.rows ?? []) this.#taken.add(row)
    this.#readRows(
      written.filter(row => !this.#taken.has(row)),
      place,
    )
    if (!exported) return
    this.#endForm()
    this.#cases.push(...exported.cases)
  }

  finish(tables: Table[]): Found {
    this.#endForm()
    const [only, other] = tables.filter(({ rows }) => rows.some(row => this.#taken.has(row)))
    const top = other ? undefined : only?.rows.find(({ cells }) => textOf(cells) !== '')
    const title = top && !this.#taken.has(top) && filled(top.cells).length === 1 ? top : undefined
    if (title) this.#reading.ledger.claim('headings', [title])
    return { title: title && textOf(title.cells), cases: this.#cases }
  }

  #readRows(rows: Row[], place: string): void {
    const { columns } = this.#reading
    const headers = new Set(rows.filter(row => columns.isHeader(row)))
    const isForm = rows.some(row => labelledIn(row, columns).length === 1 && this.#startsWith(row, 'steps'))
    const numbered = headers.size > 0 ? undefined : columns.aboveNumberedRows(rows)
    const named = headers.size > 0 || isForm ? numbered : (columns.firstNamedRow(rows, !this.#hasHeader) ?? numbered)
    if (named) headers.add(named)
    if (headers.size === 0 && this.#isTransposed(rows))
      throw new NotImportable(`${place} has one case in each column. Transpose it, so that each case has a row`)
    this.#captions = captionsIn(rows, headers, columns)
    for (const [at, row] of rows.entries()) {
      if (this.#taken.has(row)) continue
      // Before the steps, such a row is only a subheading.
      if (this.#captions.has(row) && (this.#hasSteps || this.#form.length === 0)) {
        this.#endForm()
        this.#heading = textOf(row.cells).replaceAll('\n', ' ')
        this.#caption = row
        continue
      }
      const [below, third] = rows.slice(at + 1, at + 3)
      // More rows of values would make it a list.
      const formGoesOn = third && (headers.has(third) || this.#startsWith(third, ...fields))
      const stacked = below && formGoesOn && !headers.has(below) ? labelledAbove(row, below, columns) : []
      if (headers.has(row)) this.#readList(row, rows.slice(at + 1), headers)
      else if (below && stacked.length > 0) {
        this.#readFormRow(row, stacked)
        this.#taken.add(below)
      } else this.#readFormRow(row)
    }
  }

  get #hasSteps(): boolean {
    const isStep = (label: string): boolean => this.#means(label, 'steps', 'expected') && !this.#means(label, 'title')
    return this.#steps.length > 0 || this.#form.some(({ label, cells }) => cells.length > 0 && isStep(label))
  }

  #isTransposed(rows: Row[]): boolean {
    const valuesOf = (meaning: Meaning): Cell[] =>
      filled(rows.find(row => this.#startsWith(row, meaning))?.cells ?? []).slice(1)
    const ids = valuesOf('id')
    return ids.length > 1 && ids.every(({ text }) => looksLikeId(text)) && valuesOf('steps').length === ids.length
  }

  /** Takes those of the following rows that belong to it. */
  #readList(header: Row, following: Row[], headers: Set<Row>): void {
    const { columns, note, ledger } = this.#reading
    const words = wordsOf(header)
    const repeats = (row: Row): boolean => wordsOf(row) === words
    const upTo = (isEnd: (row: Row) => boolean): Row[] => {
      const end = following.findIndex(isEnd)
      return end < 0 ? following : following.slice(0, end)
    }
    this.#taken.add(header)
    const [next] = following
    if (next && headers.has(next) && !repeats(next)) {
      // The second row of a header names the parts of the first.
      next.cells = next.cells.map((cell, index) => (cell.text ? cell : (header.cells[index] ?? cell)))
      return
    }
    const echo = next && columns.echoes(next, header) ? wordsOf(next) : undefined
    const isHeading = (row: Row): boolean => repeats(row) || wordsOf(row) === echo
    const isLabelled = (row: Row): boolean =>
      filled(row.cells)[0] !== filled(header.cells)[0] &&
      this.#startsWith(row, 'id', 'title', 'preconditions', 'expected', 'other')
    const steps = upTo(row => !isHeading(row) && (headers.has(row) || isLabelled(row) || this.#captions.has(row)))
    const entriesOf = (rows: Row[], reading: Reading): ReturnType<typeof entriesBelow> =>
      entriesBelow(
        header,
        rows.filter(row => !isHeading(row)),
        reading,
      )
    const trial = entriesOf(steps, { columns, ledger, note: () => undefined, used: new Set(), unused: [] })
    const isOneCase = this.#isOneCase(trial.choice, header)
    const rows = isOneCase ? steps : upTo(row => headers.has(row) && !repeats(row))
    const { entries, choice, unused } = entriesOf(rows, this.#reading)
    columns.requireSteps(choice, unused, header.place)
    for (const row of rows) this.#taken.add(row)
    ledger.claim('headings', [header, ...rows.filter(isHeading)])
    if (isOneCase)
      this.#steps.push(...entries.map(({ id = [], number = [], ...step }) => ({ ...step, number: [...id, ...number] })))
    else {
      this.#endForm()
      this.#cases.push(...casesInList(entries, note))
    }
  }

  /** Whether the rows below this header are the steps of one case. */
  #isOneCase(choice: Choice, { place }: Row): boolean {
    if (namesCases(choice)) return false
    if (this.#form.some(({ label }) => this.#means(label, 'id', 'title'))) return true
    const isNumbered = choice.values().some(({ meaning }) => meaning === 'id')
    if (this.#heading === undefined) return this.#form.length > 0 && !isNumbered
    if (isNumbered)
      this.#reading.note('Numbered rows became the steps of one case (for cases, use --column id=…)', place)
    return true
  }

  #readFormRow(row: Row, found: Labelled[] = labelledIn(row, this.#reading.columns)): void {
    if (row.omitted) return void this.#taken.add(row)
    const repeatsName = ({ label }: Labelled): boolean =>
      this.#means(label, 'id', 'title') && this.#form.some(other => keyOf(other.label) === keyOf(label))
    const startsOver = ({ label }: Labelled): boolean =>
      this.#hasSteps && this.#means(label, 'preconditions') && keyOf(label) === keyOf(this.#form[0]?.label ?? '')
    if (found.some(one => repeatsName(one) || startsOver(one))) this.#endForm()
    this.#form.push(...found)
    const last = this.#form.at(-1)
    const [first, ...rest] = filled(row.cells)
    if (found.length > 0 || !last || !first || this.#steps.length > 0) return
    const { row: labelRow } = this.#form.find(({ label }) => label === last.label) ?? last
    const isBeside = row.cells.indexOf(first) > labelRow.cells.findIndex(({ text }) => text !== '')
    const isBelow = rest.length === 0 && filled(labelRow.cells).length === 1
    const hasRoom = last.cells.length === 0 || !this.#means(last.label, 'id', 'title')
    const continues = (isBeside || isBelow) && hasRoom
    this.#form.push(continues ? { ...last, row, cells: [first, ...rest] } : { label: first.text, row, cells: rest })
  }

  #endForm(): void {
    const start = this.#form[0]?.row ?? this.#steps[0]
    if (start && this.#hasSteps) {
      const entry = entryOfForm(this.#form, start.place, this.#reading)
      if (this.#caption) entry.rows.push(this.#caption)
      this.#cases.push([withHeading(entry, this.#heading), ...this.#steps])
      for (const row of [...entry.rows, ...this.#form.map(one => one.row)]) this.#taken.add(row)
    }
    this.#form = []
    this.#steps = []
    this.#heading = undefined
    this.#caption = undefined
  }

  #startsWith({ cells }: Row, ...meanings: Meaning[]): boolean {
    return this.#means(filled(cells)[0]?.text.replace(/[:：].*/s, '') ?? '', ...meanings)
  }

  #means(label: string, ...meanings: Meaning[]): boolean {
    return this.#reading.columns.meaningsOf(label).some(meaning => meanings.includes(meaning))
  }
}

function isEmpty(row: Row | undefined): boolean {
  return row !== undefined && !row.omitted && filled(row.cells).length === 0
}

/** Below the name of a case, a column "No." that counts from 1 numbers its steps. */
function namesCases(choice: Choice): boolean {
  return choice.entries().some(([{ values }, { meaning, rank }]) => {
    const counts = rank === ranks.vague && /^0?1\W?$/.test(values[0] ?? '1')
    return meaning === 'title' || (meaning === 'id' && !counts)
  })
}

/** A heading such as "5.1 Failover" supplies what the form lacks. */
function withHeading(entry: Entry, heading = ''): Entry {
  const { id, title } = nameIn(heading)
  const or = (cells: Cell[] = [], text = ''): Cell[] => (cells.length > 0 || text === '' ? cells : [{ text }])
  return { ...entry, ...(heading && { id: or(entry.id, id), title: or(entry.title, title) }) }
}
