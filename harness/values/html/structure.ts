// Walks through what a page shows, and collects its tables, lists, fields and pagers under their headings.
import type { Field } from '../layout.ts'
import { textLayout } from '../text/layout.ts'
import { cellOf } from './cells.ts'
import {
  fieldOf,
  fieldsInLine,
  isFrame,
  onlyControlIn,
  pairsAmong,
  pairsInTable,
  type Labelled,
  type Pair,
} from './fields.ts'
import { cellsOf, isTable } from './grid.ts'
import { entriesOf, isList, listOf } from './lists.ts'
import type { Notes } from './notes.ts'
import { headingOf, isSection, Outline } from './outline.ts'
import { noteTotals } from './paging.ts'
import { pagerAt, pagerInLine, type Pager } from './pagers.ts'
import { allIn, hasClass, isBlank, isBox, isField, linesIn, type Shown } from './shown.ts'
import { joinedParts } from './split-tables.ts'
import { isLabel, type TablePart } from './table-parts.ts'
import { isExpansion, tableOf, type ReadTable } from './tables.ts'

export interface FoundTable extends ReadTable {
  element: Shown
  /** the fields inside its rows */
  fields: Field[]
  /** how many texts of the page precede its start and its end */
  start: number
  end: number
  /** the lines beside it, if it has headings */
  notes?: Notes
  /** the first lines after it, outside menus */
  following: Shown[][]
}

export interface Structure {
  tables: FoundTable[]
  /** outside the tables */
  fields: Field[]
  pagers: (Pager & { at: number })[]
  /** outside the rows and the pagers */
  links: Shown[]
}

/** How many lines below a table may be notes on it. */
const noteLines = 2
const menus = ['nav', 'navigation', 'menu', 'menubar', 'tablist', 'listbox']

export function structureOf(root: Shown): Structure {
  const walk = new Walk(joinedParts(root))
  walk.visit(root)
  noteTotals(walk.found)
  return walk.found
}

class Walk {
  readonly found: Structure = { tables: [], fields: [], pagers: [], links: [] }
  readonly #outline = new Outline()
  readonly #parts: Map<Shown, TablePart[]>
  /** the controls that are the value of a field or cell already */
  readonly #taken = new Set<Shown | undefined>()
  #fields = this.found.fields
  #line: Shown[] = []
  #lastLine: Shown[] = []
  /** those of the last table, until a heading or another table follows */
  #notes: Notes | undefined
  #following: Shown[][] | undefined
  #texts = 0
  #busy = 0
  #inMenus = 0
  #inCells = 0

  constructor(parts: Map<Shown, TablePart[]>) {
    this.#parts = parts
  }

  visit(node: Shown): void {
    const pager = pagerAt(node)
    if (pager) this.found.pagers.push({ ...pager, at: this.#texts })
    if (pager) return
    if (node.role === 'link' && this.#inCells === 0) this.found.links.push(node)
    if (node.text !== undefined) return this.#leaf(node)
    if (node.isBlock) this.#endLine()
    const heading = headingOf(node)
    if (heading || isTable(node)) this.#notes = this.#following = undefined
    const [isBusy, isMenu] = [Number(isCovered(node)), Number(menus.includes(node.role))]
    this.#busy += isBusy
    this.#inMenus += isMenu
    if (isTable(node)) for (const part of this.#parts.get(node) ?? []) this.#table(part)
    else if (isList(node) && this.#inMenus + this.#inCells === 0) this.#list(node)
    else if (node.role === 'pre') this.#preformatted(node)
    else if (isSection(node)) this.#outline.within(undefined, () => this.#children(node))
    else this.#children(node)
    this.#busy -= isBusy
    this.#inMenus -= isMenu
    if (heading) this.#outline.add(heading.text, heading.level)
  }

  #leaf(node: Shown): void {
    if (!isBlank(node)) this.#texts += 1
    const isControl = isField(node) || isBox(node)
    if (isControl && node.label && !this.#taken.has(node)) {
      this.#add({ label: node.label, value: cellOf([node]), lines: linesIn([node]) })
      // `Name: [demo]` is one field.
      this.#line = []
    } else this.#line.push(node)
  }

  #children(node: Shown): void {
    const pairs = new Map(pairsAmong(node.children).map(pair => [pair.label, pair]))
    const values = new Set([...pairs.values()].flatMap(({ value }) => value))
    const { length } = this.#line
    const line = this.#line
    for (const child of node.children) {
      const pair = pairs.get(child)
      if (pair) this.#pair(pair)
      else if (!values.has(child)) this.visit(child)
    }
    if (node.isBlock) this.#endLine()
    // An element that lies within the line keeps its classes and colour.
    else if (line === this.#line && !node.children.some(({ text }) => /[:：]\s/.test(text ?? '')))
      line.splice(length, Infinity, node)
  }

  #pair(pair: Pair): void {
    this.#endLine()
    const field = fieldOf(pair)
    this.#texts += 1
    this.#add(field)
    this.#taken.add(onlyControlIn(pair.value))
    const notes = this.#notes
    this.#note([pair.label, ...pair.value])
    this.#notes = undefined
    this.#inside(field.label, pair.value)
    this.#notes = notes
  }

  #inside(title: string | undefined, nodes: Shown[]): void {
    this.#outline.within(title, () => {
      for (const node of nodes) this.visit(node)
      this.#endLine()
    })
  }

  #table(part: TablePart): void {
    const table = tableOf(part)
    const pairs = pairsInTable(part)
    const hasHeadings = part.head.length > 0
    const notes = { above: [this.#lastLine], below: part.foot.map(cellsOf) }
    this.#notes = undefined
    for (const node of allIn(part.head.flatMap(cellsOf), isTable)) this.#taken.add(node)
    // A pager may be drawn among the headings.
    for (const cell of [...part.head, ...part.foot].flatMap(cellsOf)) this.#inside(undefined, [cell])
    const paired = new Set(pairs.flatMap(({ label, value }) => [label, ...value]))
    const names = namesOfRows(table)
    const visitRows = (): void => {
      for (const pair of pairs) this.#pair(pair)
      let name: string | undefined
      for (const row of part.body) {
        name = hasHeadings ? (names.get(row.element) ?? name) : undefined
        const cells = cellsOf(row).filter(cell => !paired.has(cell))
        const isData = Number(hasHeadings && !isExpansion(row))
        for (const cell of cells) paired.add(cell)
        if (isData) for (const node of allIn(cells, isTable)) this.#taken.add(node)
        this.#inCells += isData
        // The cells of a table that only lays out the page are no sections.
        if (hasHeadings) this.#inside(name, cells)
        else for (const cell of cells) this.visit(cell)
        this.#inCells -= isData
      }
    }
    const isDescriptions = pairs.length > 0 && pairs.every(({ label }) => isLabel(label))
    const isLayout = !hasHeadings && part.body.some(row => cellsOf(row).some(isFrame))
    if (isDescriptions || isLayout || (!hasHeadings && table.rows.length === 0)) visitRows()
    else this.#collect(part.element, hasHeadings ? { ...table, notes } : table, visitRows)
    if (hasHeadings) [this.#notes, this.#lastLine] = [notes, []]
  }

  #list(node: Shown): void {
    const list = listOf(node)
    const names = namesOfRows(list)
    this.#collect(node, list, () => {
      this.#inCells += 1
      for (const entry of entriesOf(node)) this.#inside(list.columns.length > 1 ? names.get(entry) : undefined, [entry])
      this.#inCells -= 1
    })
  }

  #collect(element: Shown, table: ReadTable & { notes?: Notes }, visitRows: () => void): void {
    const outer = this.#fields
    const found: FoundTable = {
      ...table,
      titles: [...new Set([...table.titles, ...this.#outline.titles.toReversed()])],
      isLoading: table.isLoading || this.#busy > 0,
      element,
      fields: [],
      following: [],
      start: this.#texts,
      end: this.#texts,
    }
    this.found.tables.push(found)
    this.#fields = found.fields
    this.#outline.within(table.titles.at(-1), visitRows)
    this.#fields = outer
    found.end = this.#texts
    if (this.#inCells === 0) this.#following = found.following
  }

  #preformatted(node: Shown): void {
    const { tables, fields } = textLayout(rawTextOf(node))
    const { titles } = this.#outline
    for (const table of tables) this.#collect(node, { ...table, rowElements: [] }, () => undefined)
    for (const field of fields) this.#fields.push({ ...field, under: [...titles, ...field.under] })
    this.#texts += 1
  }

  #endLine(): void {
    const line = this.#line
    this.#line = []
    if (line.length === 0) return
    if (!allIn(line).every(node => isBlank(node) || node.text === undefined)) this.#note(line)
    const pager = this.#inCells === 0 ? pagerInLine(line) : undefined
    if (pager) this.found.pagers.push({ ...pager, at: this.#texts })
    for (const field of fieldsInLine(line)) this.#add(field)
  }

  #note(line: Shown[]): void {
    if (this.#inCells > 0) return
    if (this.#following && this.#following.length < noteLines && this.#inMenus === 0) this.#following.push(line)
    // A line between two tables that has no heading above it belongs to the first.
    const isBelow = this.#notes !== undefined && this.#notes.below.length < noteLines
    if (isBelow) this.#notes?.below.push(line)
    this.#lastLine = isBelow ? [] : line
  }

  #add(field: Labelled): void {
    if (field.label === '') return
    const value = this.#busy > 0 ? { ...field.value, doubt: 'is still loading' } : field.value
    this.#fields.push({ ...field, value, under: this.#outline.titles })
  }
}

function namesOfRows({ rows, rowElements }: ReadTable): Map<Shown, string | undefined> {
  return new Map(
    rowElements.map((row, index) => [
      row,
      rows[index]?.cells.find(({ text, isSecret }) => text !== '' && !isSecret)?.text,
    ]),
  )
}

/** Whether the page marks it as loading. */
function isCovered({ attributes, children }: Shown): boolean {
  return attributes['aria-busy'] === 'true' || children.some(child => hasClass(child, /loading-(?:mask|overlay)$/))
}

function rawTextOf(node: Shown): string {
  if (node.role === 'break') return '\n'
  return node.text ?? node.children.map(rawTextOf).join('')
}
