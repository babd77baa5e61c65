// Notices a value that a page shows only as an icon or a colour, in which `absent` finds no text.
import type { Output } from '../source-result.ts'
import { nameColumnOf, placeOfCell } from '../values/cells.ts'
import type { Selector } from '../values/exact-read.ts'
import type { Cell } from '../values/layout.ts'
import { sayKeys } from '../values/offers.ts'
import { shortened } from '../values/selection.ts'

interface Pictured {
  place: string
  cell: Cell
  selector: Selector
}

/** Names one such value, a red one if there is any, with its exact read. It completes the sentence `node-1 …`. */
export function unreadPictureIn({ layout }: Output, isKept: (line: string) => boolean): string | undefined {
  const { tables = [], fields = [] } = layout ?? {}
  const inTables = tables.flatMap(table => {
    const nameColumn = nameColumnOf(table)
    const rows = table.rows.filter(({ lines }) => lines.some(isKept))
    return rows.flatMap(({ cells }) =>
      cells.flatMap((cell, index): Pictured[] => {
        const { text: row = '', isSecret } = cells[nameColumn] ?? {}
        if (!cell.isPicture || isSecret) return []
        const column = table.columns[index]?.[0] ?? String(index + 1)
        return [{ place: placeOfCell(table, shortened(row), index).place, cell, selector: { cell: { row, column } } }]
      }),
    )
  })
  const inFields = fields
    .filter(({ value, lines }) => value.isPicture && lines.some(isKept))
    .map(({ label, value }): Pictured => ({ place: label, cell: value, selector: { field: [label] } }))
  const all = [...inTables, ...inFields]
  const pictured = all.find(({ cell }) => cell.colours?.includes('red')) ?? all[0]
  if (!pictured) return undefined
  const { colours = [] } = pictured.cell
  const check = sayKeys({ ...pictured.selector, attribute: colours.length > 0 ? 'colour' : 'class' })
  return (
    `showed ${pictured.place} only as an icon or a colour` +
    `${colours.length > 0 ? ` (${colours.join(', ')})` : ''}, which \`absent\` cannot read. ` +
    `Write \`${check}\` with the healthy value in \`equals\`, or select a column with \`cell\``
  )
}
