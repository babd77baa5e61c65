// Says what an exact read selects and expects, in words that reports can translate.
import { message, nested } from '../message.ts'
import { isColumnNumber, sayRow } from './cells.ts'
import { labelOfPattern, type ExactRead } from './exact-read.ts'

/** `Link of ha1` */
export function saySelector(read: ExactRead): string {
  const { attribute } = read
  const place = sayPlace(read)
  return attribute ? message('value.attribute', '{attribute} of {place}', { attribute, place: nested(place) }) : place
}

/** `Link of ha1: up` */
export function sayExpected(read: ExactRead): string {
  const { equals, oneOf, noneOf, number = [], count } = read
  const all = (texts: string[]): string => texts.map(text => text || "''").join(', ')
  const parts = [
    ...(equals === undefined ? [] : [message('value.equals', 'equal to {value}', { value: all([equals]) })]),
    ...(oneOf ? [message('value.one-of', 'one of {values}', { values: all(oneOf) })] : []),
    ...(noneOf ? [message('value.none-of', 'none of {values}', { values: all(noneOf) })] : []),
    ...number,
    ...(count === undefined ? [] : [message('value.count', '{count} in all', { count })]),
  ]
  const [first, ...rest] = parts.map(nested)
  if (!first) return saySelector(read)
  const wanted = rest.reduce(
    (name1, name2) => nested(message('step.two-names', '{name1} and {name2}', { name1, name2 })),
    first,
  )
  return message('value.expected', '{place}: {wanted}', { place: nested(saySelector(read)), wanted })
}

function sayPlace({ json, xpath, metric, cell, field, extract }: ExactRead): string {
  const written = json ?? xpath ?? metric ?? field?.join(' > ') ?? (cell ? '' : labelOfPattern(extract ?? ''))
  if (written !== '') return message('value.written', '{selector}', { selector: written })
  if (!cell)
    return extract === undefined
      ? message('value.output', 'the output')
      : message('value.match', 'each match of {pattern}', { pattern: extract })
  const { table, row, column } = cell
  const rows = row === undefined ? nested(message('value.each-row', 'each row')) : sayRow(row)
  const name = isColumnNumber(column ?? '')
    ? nested(message('value.column', 'column {column}', { column: column ?? '' }))
    : column
  const place = name
    ? message('value.cell', '{column} of {rows}', { column: name, rows })
    : row === undefined
      ? message('value.rows', 'the rows')
      : message('value.named-rows', 'the rows {rows}', { rows })
  return table ? message('value.in-table', '{place} in {table}', { place: nested(place), table }) : place
}
