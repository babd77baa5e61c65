// Shows tables and fields as short lines, so that a test can compare all of them. A doubted cell shows as `?`.
import { expect } from 'vitest'
import type { Cell, Table } from '../../../../harness/values/layout.ts'
import { tablesByNumber, textLayout } from '../../../../harness/values/text/layout.ts'

const said = ({ text, doubt }: Cell): string => (doubt === undefined ? text : '?')

const hasHeadings = ({ columns }: Table): boolean => columns.some(names => names.length > 0)

const rowsOf = ({ rows }: Table): string[] => rows.map(({ cells }) => cells.map(said).join('|'))

const shown = (table: Table): string[] => [table.columns.map(([name = '']) => name).join('|'), ...rowsOf(table)]

export const headed = (text: string, headings: string[] = []): Table[] =>
  textLayout(text, headings).tables.filter(hasHeadings)

/** The headings and rows of each table that has headings. Naming one of its headings must not change a table. */
export function tables(text: string, headings: string[] = []): string[][] {
  const found = headed(text, headings)
  for (const table of headings.length === 0 ? found : []) {
    for (const name of table.columns.flat()) expect(headed(text, [name]).map(shown)).toContainEqual(shown(table))
  }
  return found.map(shown)
}

export const numbered = (text: string): string[][] => tablesByNumber(text).map(rowsOf)

export const fields = (text: string): string[] =>
  textLayout(text).fields.map(({ label, value }) => `${label}=${said(value)}`)

/** The values with a label in these sections, between which there may be others. */
export function field(text: string, ...path: string[]): string[] {
  const isWithin = (under: string[]): boolean =>
    under.reduce((next, heading) => next + Number(heading === path[next]), 0) >= path.length - 1
  return textLayout(text)
    .fields.filter(({ label, under }) => label === path.at(-1) && isWithin(under))
    .map(({ value }) => said(value))
}
