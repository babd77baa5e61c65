// Lists the values of an output, each with the selector that reads it, so that nobody has to learn the syntax.
import type { JSONValue } from 'json-p3'
import type { Element } from 'slimdom'
import { displayed } from '../text/displayed-text.ts'
import { valuesOfCell } from './attributes.ts'
import { nameColumnOf, placeOfCell, selectCells } from './cells.ts'
import type { CellSelector, Selector } from './exact-read.ts'
import { Fields } from './fields.ts'
import { jsonPathMistake, nameKeyOf, parseJson, selectJson, valueOf as jsonValueOf } from './json.ts'
import type { Cell, Field, Layout, Row, Table } from './layout.ts'
import { library } from './libraries.ts'
import { metricValue, samplesIn } from './metrics.ts'
import type { Readable, Selection, Value } from './selection.ts'
import { tablesByNumber, textLayout } from './text/layout.ts'
import { parseXml } from './xml-document.ts'
import { nameOf, valueOf as xmlValueOf } from './xpath.ts'

export interface Offer {
  value: Value
  /** the table that it is in */
  table?: Table
  /** what it is of its cell, if not the text */
  attribute?: Selector['attribute']
  /** Undefined if no selector reads it surely. */
  selector(rows?: Rows): Selector | undefined
}

/** The further rows that a selector should take, if it can: those with a cell of this text, or else all. */
interface Rows {
  having?: string | undefined
  all?: boolean
}

/** Deeper values are not listed. */
const mostLevels = 30

export function offersIn(output: Readable): Offer[] {
  const text = displayed(output.text)
  const json = /^\s*[[{]/.test(text) ? parseJson(text) : undefined
  if (json !== undefined) return inJson(json, { text, root: json }, [], '$')
  if (output.layout) return inLayout(output.layout, output.layout.tables, text)
  const root = /^\s*</.test(text) ? parseXml(text)?.documentElement : undefined
  if (root) return inXml(root, `/${root.nodeName}`, 0)
  const samples = /^# TYPE |^\w+\{\w+="/m.test(text) ? samplesIn(text) : []
  if (samples.length > 0) return samples.map(one => fixed(metricValue(one), { metric: one.series }))
  const offers = inLayout(textLayout(text), tablesByNumber(text), text)
  const line = text.trim()
  return offers.length > 0 || !/^.+$/.test(line) ? offers : [fixed({ place: 'the output', label: '', text: line }, {})]
}

/** The keys as they are written in a file: `cell: { row: ha1, column: Link }, equals: up`. */
export function sayKeys(keys: object): string {
  const short = (_: unknown, value: unknown): unknown =>
    Array.isArray(value) && value.length === 1 && typeof value[0] === 'string' ? value[0] : value
  const style = {
    collectionStyle: 'flow',
    lineWidth: 0,
    singleQuote: true,
    version: '1.1',
    aliasDuplicateObjects: false,
    doubleQuotedAsJSON: true,
  } as const
  return library('yaml').stringify(keys, short, style).replaceAll(/\n\s*/g, ' ').trim().slice(1, -1).trim()
}

function fixed(value: Value, selector: Selector): Offer {
  return { value, selector: () => selector }
}

function inJson(
  value: JSONValue,
  whole: { text: string; root: JSONValue },
  location: (string | number)[],
  path: string,
): Offer[] {
  const entries = typeof value === 'object' && value !== null ? Object.entries(value) : []
  if (entries.length === 0) {
    const selector = (): Selector | undefined =>
      jsonPathMistake(path) || isDoubted(selectJson(path, whole.text, '')) ? undefined : { json: path }
    return [{ value: jsonValueOf(new (library('json-p3').JSONPathNode)(value, location, whole.root)), selector }]
  }
  if (location.length >= mostLevels) return []
  const filters = Array.isArray(value) ? uniquely(value.map(filterFor)) : undefined
  return entries.flatMap(([key, item], index) => {
    const name = /^[a-z_]\w*$/i.test(key) ? `.${key}` : `[${JSON.stringify(key)}]`
    const step = filters ? `[${filters[index] ?? index}]` : name
    return inJson(item, whole, [...location, filters ? index : key], path + step)
  })
}

/** An item's name survives a change of the order, which a failover often brings. */
function filterFor(item: JSONValue): string | undefined {
  const key = nameKeyOf(item) ?? ''
  const name = key ? (item as Record<string, JSONValue>)[key] : undefined
  return /^[a-z_]\w*$/i.test(key) && !/^\d{16}/.test(JSON.stringify(name))
    ? `?@.${key}==${JSON.stringify(name)}`
    : undefined
}

function uniquely(names: (string | undefined)[]): (string | undefined)[] {
  const alike = Map.groupBy(names, name => name)
  return names.map(name => (alike.get(name)?.length === 1 ? name : undefined))
}

function inXml(element: Element, path: string, level: number): Offer[] {
  const own = element.attributes
    .filter(({ name }) => !name.startsWith('xmlns'))
    .map(attribute => fixed(xmlValueOf(attribute, ''), { xpath: `${path}/@${attribute.name}` }))
  const { children } = element
  if (children.length === 0)
    return own.length > 0 && !element.textContent?.trim()
      ? own
      : [...own, fixed(xmlValueOf(element, ''), { xpath: path })]
  const kinds = level < mostLevels ? [...Map.groupBy(children, ({ nodeName }) => nodeName)] : []
  const inner = kinds.flatMap(([kind, all]) => {
    const names = all.map(one => nameOf(one)).map(name => name && `${name.step}="${name.text.replaceAll('"', '""')}"`)
    const predicates = uniquely(names).map((name, index) => name ?? (all.length > 1 ? index + 1 : undefined))
    return all.flatMap((one, index) =>
      inXml(one, `${path}/${kind}${predicates[index] === undefined ? '' : `[${predicates[index]}]`}`, level + 1),
    )
  })
  return [...own, ...inner]
}

/** A line may be readable in several ways. It is listed by its headings, or else by its label or in columns. */
function inLayout({ tables, fields }: Layout, byNumber: Table[], text: string): Offer[] {
  const hasHeadings = ({ columns }: Table): boolean => columns.some(([heading]) => heading)
  const headed = tables.filter(hasHeadings)
  const squeezed = (text: string): string => text.replaceAll(/[^\p{L}\d]/gu, '')
  const headings = new Set(headed.map(({ columns }) => squeezed(columns.map(([heading]) => heading).join(''))))
  const taken = new Set(headed.flatMap(({ rows }) => rows.flatMap(({ lines }) => lines)))
  const isFree = ({ lines }: Row | Field): boolean =>
    !lines.some(line => taken.has(line) || headings.has(squeezed(line)))
  const labelled = fields.filter(field => isFree(field) && !isInColumns(field))
  for (const line of labelled.flatMap(({ lines }) => lines)) taken.add(line)
  const sections = new Set(fields.flatMap(({ under }) => under.map(heading => heading.replace(/[:：]$/, ''))))
  const all = new Fields(fields, { text, shown: '' })
  return [
    ...headed.flatMap(table => inTable(table, table.rows, tables)),
    ...labelled.filter(({ label }) => !sections.has(label)).flatMap(one => inField(one, all)),
    ...byNumber
      .filter(table => !hasHeadings(table))
      .flatMap(table =>
        inTable(
          table,
          table.rows.filter(row => isFree(row) && !isProse(row)),
          byNumber,
        ),
      ),
  ]
}

/** Only a gap ends its label, and another one divides its value. */
function isInColumns({ label, lines: [line = ''] }: Field): boolean {
  const rest = line.slice(line.indexOf(label) + label.length).trimEnd()
  return /^\s+[^\s:=：|]/.test(rest) && /\S(?:\t|\s\s)/.test(rest)
}

/** Its cells are mere words, with single spaces between them. */
function isProse({ cells, lines }: Row): boolean {
  const words = cells.flatMap(({ text }) => text || [])
  const data = words.filter(word => /\p{L}\S*\d|\d[.:]\d|\s/u.test(word))
  return words.join(' ') === lines.join('').trim() && data.length < 2
}

function inField(field: Field, all: Fields): Offer[] {
  const { label, longLabel, under, lines } = field
  const { alike, placeOf } = all.labelled(label)
  const sections = [...(alike.size > 1 ? [] : [[]]), ...under.toReversed().map(one => [one]), under]
  const paths = [...sections.map(some => [...some, label]), ...(longLabel ? [[longLabel], [...under, longLabel]] : [])]
  return inCell(field.value, { label, place: placeOf(field), lines }, (value, attribute, rows) =>
    rows?.all
      ? { field: [label], ...attribute }
      : readingOnly(
          value,
          paths.map(path => ({ field: path, ...attribute })),
          one => all.select(one),
        ),
  )
}

function inTable(table: Table, rows: Row[], all: Table[]): Offer[] {
  const nameColumn = nameColumnOf(table)
  const headingOf = (column: number): string => table.columns[column]?.[0] || String(column + 1)
  return rows.flatMap(({ cells, lines }) => {
    // A secret must not name its row.
    const names = cells.map(({ text, isSecret }) => (isSecret ? '' : text))
    const name = names[nameColumn] ?? ''
    const byColumn = (column: number): CellSelector['row'] => ({ [headingOf(column)]: [names[column] ?? ''] })
    return cells.flatMap((cell, column) => {
      if (column === nameColumn && cells.length > 1) return []
      const where = { ...placeOfCell(table, column === nameColumn ? '' : name, column), lines }
      const offers = inCell(cell, where, (value, attribute, more) => {
        const shared = names.findIndex((text, at) => text === more?.having && at !== column && at !== nameColumn)
        if (shared >= 0) return { cell: { row: byColumn(shared), column: headingOf(column) }, ...attribute }
        if (more?.all) return { cell: { column: headingOf(column) }, ...attribute }
        const others = [...cells.keys()].filter(at => at !== column && at !== nameColumn && names[at]).slice(0, 3)
        const selectors = [...(name ? [name] : []), ...others.map(byColumn)].flatMap(row =>
          [{}, ...table.titles.slice(0, 1).map(title => ({ table: title }))].map(title => ({
            cell: { ...title, row, column: headingOf(column) },
            ...attribute,
          })),
        )
        return readingOnly(value, selectors, one => selectCells(one, all, ''))
      })
      return offers.map(offer => ({ ...offer, table }))
    })
  })
}

/** Its text, and on a page its title and colour if it has one of them. */
function inCell(
  cell: Cell,
  where: Pick<Value, 'place' | 'label' | 'lines'>,
  selectorFor: (value: Value, attribute: Pick<Selector, 'attribute'>, rows?: Rows) => Selector | undefined,
): Offer[] {
  const { text, titles = [], colours = [] } = cell
  const attributes = [
    ...(text === '' && titles.length + colours.length > 0 ? [] : [undefined]),
    ...(titles.length === 1 && titles[0] !== text ? (['title'] as const) : []),
    ...(colours.length === 1 ? (['colour'] as const) : []),
  ]
  return attributes.flatMap(attribute =>
    valuesOfCell(cell, attribute, where).map(value => ({
      value,
      attribute,
      selector: (rows?: Rows) => selectorFor(value, attribute ? { attribute } : {}, rows),
    })),
  )
}

/** The first selector that finds this value and no other. */
function readingOnly(value: Value, selectors: Selector[], select: (one: Selector) => Selection): Selector | undefined {
  return selectors.find(selector => {
    const selection = select(selector)
    const [found, other] = selection.values
    return !isDoubted(selection) && !other && found?.lines === value.lines && found?.text === value.text
  })
}

function isDoubted({ values, doubt, gap, skipped }: Selection): boolean {
  return (doubt ?? gap ?? skipped ?? values[0]?.doubt) !== undefined
}
