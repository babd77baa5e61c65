// Reads the cases in the export of a test management tool, with the tool's ids and without its markup.
import type { CaseEntries, Entry, Reading } from '../entries.ts'
import { keyOf } from '../headings.ts'
import { withoutMarkup } from '../markup/index.ts'
import { filled, textOf, tidied, wordsOf, type Cell, type Row } from '../table.ts'
import { Sheet, toolOf } from './sheet.ts'
import type { Part, Tool } from './tool.ts'

/** The rows of one case, or of another issue in Jira. */
type Issue = [Row, ...Row[]]

/** How far down a title or a remark may have pushed the header. */
const mostRowsAbove = 30
const stepFields = ['steps', 'data', 'expected'] as const

/** Undefined if the rows are no export. `rows` are those from the header on. */
export function exportIn(all: Row[], reading: Reading): { rows: Row[]; cases: CaseEntries[] } | undefined {
  for (const [at, header] of all.slice(0, mostRowsAbove).entries()) {
    const tool = toolOf(header)
    if (!tool) continue
    const rows = all.slice(at)
    const words = wordsOf(header)
    const { headers = [], body = [] } = Object.groupBy(rows, row => (wordsOf(row) === words ? 'headers' : 'body'))
    reading.note(`The columns and the markup were read as those of ${tool.name}`)
    reading.ledger.claim('headings', headers)
    const sheet = new Sheet(tool, header, body, reading)
    const cases = new Export(tool, sheet, reading).casesIn(body)
    sheet.report()
    return { rows, cases }
  }
  return undefined
}

class Export {
  readonly #tool: Tool
  readonly #sheet: Sheet
  readonly #reading: Reading
  /** Xray's issues of that type, by their ids and keys */
  readonly #preconditions = new Map<string, Row>()

  constructor(tool: Tool, sheet: Sheet, reading: Reading) {
    this.#tool = tool
    this.#sheet = sheet
    this.#reading = reading
  }

  casesIn(rows: Row[]): CaseEntries[] {
    const issues = this.#issuesIn(rows)
    for (const [row] of issues.filter(([first]) => this.#typeOf(first) === 'precondition'))
      for (const part of ['id', 'key'] as const) this.#preconditions.set(this.#sheet.text(row, part), row)
    this.#preconditions.delete('')
    return issues.filter(issue => this.#isCase(issue)).map(issue => this.#caseOf(issue))
  }

  #issuesIn(rows: Row[]): Issue[] {
    const issues: Issue[] = []
    for (const row of rows) {
      const last = issues.at(-1)
      const continues = (first: Row): boolean =>
        (['id', 'key', 'run', 'title'] as const).every(part =>
          ['', this.#sheet.text(first, part)].includes(this.#sheet.text(row, part)),
        )
      if (last && !this.#tool.hasRowPerCase && continues(last[0])) last.push(row)
      else issues.push([row])
    }
    return issues
  }

  /** Suites, test sets and stories have rows too, and people add section titles. */
  #isCase(issue: Issue): boolean {
    const [first] = issue
    if (this.#typeOf(first) === 'precondition') return false
    if (this.#has(issue, 'steps', 'stepName', 'expected')) return true
    const isTest = /^$|^(?:xray)?test(?:case)?$/.test(this.#typeOf(first)) || this.#has(issue, 'script')
    return isTest && this.#has([first], 'title', 'text', 'script') && filled(first.cells).length > 1
  }

  #caseOf(issue: Issue): CaseEntries {
    const [first] = issue
    const sheet = this.#sheet
    const separate = issue.length === 1 ? this.#stepsInRow(first) : undefined
    const hasSteps = separate !== undefined || this.#has(issue, 'steps', 'stepName')
    const [opening = entryAt(first), ...rest] = separate ?? issue.map(row => this.#stepIn(row, hasSteps))
    const steps = [opening, ...rest]
    if (!steps.some(step => step.steps?.length)) opening.steps = this.#textOrDescription(first)
    opening.data = [...sheet.take(first, 'parameters'), ...(opening.data ?? [])]
    const head: Entry = {
      ...this.#withPreconditions(first),
      id: sheet.take(first, this.#has([first], 'key') ? 'key' : 'id'),
      title: sheet.take(first, 'title'),
      expected: hasSteps ? this.#plain(first, 'outcome') : [],
    }
    const isWhole = steps.filter(step => textOf(step.steps)).length > 1
    if (head.expected?.length && !isWhole && !opening.expected?.length) return [{ ...opening, ...head }, ...rest]
    return [head, ...steps.map(step => ({ ...step, isWhole }))]
  }

  /** If its case has no separate steps, the row's text and outcome are one. */
  #stepIn(row: Row, hasSteps: boolean): Entry {
    const action = hasSteps ? this.#plain(row, 'steps') : this.#textIn(row)
    const name = this.#sheet.take(row, 'stepName').filter(({ text }) => !textOf(action).includes(text))
    const step = {
      ...this.#withPreconditions(row),
      steps: [...name, ...action],
      data: this.#plain(row, 'data'),
      expected: [...this.#plain(row, 'expected'), ...(hasSteps ? [] : this.#plain(row, 'outcome'))],
    }
    if (this.#has([row], 'number')) this.#noteIfEmpty(step)
    return step
  }

  #stepsInRow(row: Row): Entry[] | undefined {
    const sheet = this.#sheet
    const isReadable = filled(row.cells).every(({ removed, unreadable }) => !removed && !unreadable)
    const steps = isReadable ? this.#tool.stepsIn?.(part => sheet.text(row, part), row.place) : undefined
    const source = this.#has([row], 'steps') ? 'steps' : 'text'
    if (steps) for (const part of [source, 'data', 'expected'] as const) sheet.take(row, part)
    return steps?.map(({ extra = '', ...texts }) => {
      const step = entryAt(row)
      for (const part of stepFields) {
        const cell = { text: tidied(texts[part]), extra: part === 'steps' ? extra : '' }
        step[part] = filled([withoutMarkup(cell, this.#tool.markup)])
      }
      this.#noteIfEmpty(step)
      return step
    })
  }

  #noteIfEmpty(step: Entry): void {
    if (stepFields.every(part => !step[part]?.length))
      this.#reading.note('Steps without a text, such as calls to another test, were left out', step.place)
  }

  #textIn(row: Row): Cell[] {
    return this.#has([row], 'text') ? this.#plain(row, 'text') : this.#sheet.take(row, 'script')
  }

  #textOrDescription(row: Row): Cell[] {
    return this.#has([row], 'text', 'script') ? this.#textIn(row) : this.#plain(row, 'description')
  }

  /** In Xray, the cell names other issues. One that the export lacks keeps its key. */
  #withPreconditions(row: Row): Entry {
    const cells = this.#plain(row, 'preconditions')
    const names = textOf(cells)
      .split(/[;,\n]/)
      .map(name => name.trim())
    const rows = names.flatMap(name => this.#preconditions.get(name) ?? [])
    const cellsOf = (name: string): Cell[] => {
      const linked = this.#preconditions.get(name)
      if (!linked) return [{ text: name }]
      const [title, text] = [this.#sheet.take(linked, 'title'), this.#textOrDescription(linked)]
      return textOf(text).startsWith(textOf(title)) ? text : [...title, ...text]
    }
    return { ...entryAt(row), rows: [row, ...rows], preconditions: rows.length > 0 ? names.flatMap(cellsOf) : cells }
  }

  #plain(row: Row, part: Part): Cell[] {
    return filled(this.#sheet.take(row, part).map(cell => withoutMarkup(cell, this.#tool.markup)))
  }

  #has(rows: Row[], ...parts: Part[]): boolean {
    return rows.some(row => parts.some(part => this.#sheet.text(row, part) !== ''))
  }

  #typeOf(row: Row): string {
    return keyOf(this.#sheet.text(row, 'type'))
  }
}

function entryAt(row: Row): Entry {
  return { place: row.place, omitted: row.omitted, rows: [row] }
}
