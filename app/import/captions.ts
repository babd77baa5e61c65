// Finds the rows that name the cases of a table whose forms have no label for an id or a title.
import type { Columns } from './columns.ts'
import { labelledIn } from './forms.ts'
import { nameIn, type Meaning } from './headings.ts'
import { filled, type Row } from './table.ts'

/** A caption stands directly above the first part of its case. A single one is the document's title instead. */
export function captionsIn(rows: Row[], headers: Set<Row>, columns: Columns): Set<Row> {
  const labelsOf = (row: Row): string[] => (headers.has(row) ? [] : labelledIn(row, columns).map(({ label }) => label))
  const means = (label = '', ...meanings: Meaning[]): boolean =>
    columns.meaningsOf(label).some(meaning => meanings.includes(meaning))
  const isName = (label: string): boolean => means(label, 'id', 'title') && !means(label, 'steps')
  const captions = new Set<Row>()
  let isValue = false
  for (const [at, row] of rows.entries()) {
    const [first, second] = filled(row.cells)
    const [label] = labelsOf(row)
    if (label !== undefined && isName(label)) return new Set()
    // The lines below a label that stands alone are its value.
    if (label !== undefined || second) isValue = !second && label === first?.text
    const next = rows[at + 1]
    if (!first || !next || label !== undefined || headers.has(row) || row.omitted) continue
    const isNumbered = isName(/^(\D+)\d/.exec(first.text)?.[1] ?? '') || /\D/.test(nameIn(first.text).id)
    const standsAlone = !second && !isValue && row.cells.indexOf(first) <= next.cells.findIndex(({ text }) => text)
    const opensForm = means(labelsOf(next)[0], 'preconditions', 'steps', 'data')
    if (opensForm ? isNumbered || standsAlone : headers.has(next) && isNumbered && !second) captions.add(row)
  }
  return captions.size > 1 ? captions : new Set()
}
