// Finds the values that an exact read names in an output.
import { displayed } from '../text/displayed-text.ts'
import { textOf } from '../text/error-text.ts'
import { withVariables } from '../text/variables.ts'
import { headingsOf, selectCells } from './cells.ts'
import { hasSelector, labelOfPattern, type ExactRead } from './exact-read.ts'
import { Fields } from './fields.ts'
import { selectJson } from './json.ts'
import { selectMetric } from './metrics.ts'
import { doubted, sayText, type Readable, type Selection, type Value } from './selection.ts'
import { tablesByNumber, textLayout } from './text/layout.ts'
import { unmatchedLabel } from './unmatched-label.ts'
import { selectXpath } from './xpath.ts'
import { SlowPattern, UserPattern } from '../text/user-pattern.ts'

/** Without a selector, the values are the matches of `extract`, or else the lines. */
export function select(read: ExactRead, output: Readable): Selection {
  const text = displayed(output.text)
  const { shown = text } = output
  if (!hasSelector(read)) return read.extract === undefined ? linesIn(text) : matchesIn(text, read.extract, shown)
  try {
    const selection = bySelector(read, { ...output, text }, shown)
    const { extract } = read
    return extract === undefined ? selection : { ...selection, values: selection.values.flatMap(partsBy(extract)) }
  } catch (error) {
    if (error instanceof SlowPattern) throw error
    // The output is nested too deeply, or a function of the selector cannot take it.
    return doubted(`showed something that the selector cannot read: ${sayText(textOf(error))}`)
  }
}

/** Replaces `$HAYWIRE_PRIMARY` and the like. Within a path, a value stays text whatever characters it has. */
export function withValuesOf<Read extends ExactRead>(variables: Record<string, string>, read: Read): Read {
  const plain = (text: string): string => withVariables(text, variables)
  const inStrings = (path: string, escaped: (value: string, quote: string) => string): string =>
    path.replaceAll(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^"']+/g, part => {
      const quote = /^["']/.exec(part)?.[0]
      return withVariables(part, variables, value =>
        quote ? escaped(value, quote) : /^[\w.-]+$/.test(value) ? value : '?!',
      )
    })
  const withBackslashes = (value: string, quote: string): string =>
    value.replaceAll(new RegExp(String.raw`[\\${quote}]`, 'g'), String.raw`\$&`).replaceAll('\n', String.raw`\n`)
  const { json, xpath, metric, cell, field, equals, oneOf, noneOf, number, count } = read
  const rowOf = (row: NonNullable<typeof cell>['row']): typeof row =>
    typeof row === 'object'
      ? Object.fromEntries(Object.entries(row).map(([column, texts]) => [column, texts.map(plain)]))
      : row && plain(row)
  return {
    ...read,
    json: json && inStrings(json, withBackslashes),
    xpath: xpath && inStrings(xpath, (value, quote) => value.replaceAll(quote, quote + quote)),
    metric: metric && inStrings(metric, withBackslashes),
    cell: cell && {
      table: cell.table && plain(cell.table),
      row: rowOf(cell.row),
      column: cell.column && plain(cell.column),
    },
    field: field?.map(plain),
    equals: equals && plain(equals),
    oneOf: oneOf?.map(plain),
    noneOf: noneOf?.map(plain),
    number: number?.map(plain),
    count: count && plain(count),
  }
}

function bySelector(read: ExactRead, output: Readable, shown: string): Selection {
  const { json, xpath, metric, cell } = read
  const { text } = output
  if (json !== undefined) return selectJson(json, text, shown)
  if (xpath !== undefined) return selectXpath(xpath, output, shown)
  if (metric !== undefined) return selectMetric(metric, text, shown)
  if (read.attribute !== undefined && !output.layout)
    return doubted(`showed text, which has no ${read.attribute}: ${sayText(shown)}`)
  if (!cell) return new Fields((output.layout ?? textLayout(text)).fields, { text, shown }).select(read)
  const headings = headingsOf(cell)
  const tables =
    output.layout?.tables ?? (headings.length > 0 ? textLayout(text, headings).tables : tablesByNumber(text))
  return selectCells(read, tables, shown)
}

function linesIn(text: string): Selection {
  const lines = text.split('\n').filter(line => line.trim() !== '')
  const values = lines.map(line => ({ place: '', label: '', text: line.trim(), lines: [line] }))
  return { values, lack: 'showed nothing', isLoose: true }
}

function matchesIn(text: string, extract: string, shown: string): Selection {
  const label = labelOfPattern(extract)
  const values = partsBy(extract)({ place: label, label, text }).filter(({ doubt }) => doubt === undefined)
  const lack = `showed nothing that \`extract\` matches, but ${sayText(shown)}`
  return { values, lack, isLoose: values.length === 0, skipped: unmatchedLabel(text, extract) }
}

/** A selected value that the pattern does not match is never skipped. */
function partsBy(extract: string): (value: Value) => Value[] {
  const pattern = new UserPattern(extract, 'gm')
  return ({ place, label, text, lines, doubt }) => {
    const parts = [...text.matchAll(pattern)].flatMap(([whole, group]) =>
      whole === '' || group === undefined
        ? []
        : { place, label, text: group.trim(), whole: text, lines: lines ?? whole.split('\n'), doubt },
    )
    return parts.length > 0 ? parts : [{ place, label, text, doubt: doubt ?? 'has nothing that `extract` matches' }]
  }
}
