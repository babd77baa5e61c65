// Gives the text that a test management tool displays for a cell.
import { tidied, type Cell } from '../table.ts'
import { Findings } from './findings.ts'
import { withoutHtml } from './html.ts'
import { applied, type Markup } from './marks.ts'

/** A merged cell must stay one object. */
const plainCells = new WeakMap<Cell, Cell>()

/** Without `markup`, it removes only HTML. */
export function withoutMarkup(cell: Cell, { code, marks }: Markup = { code: [], marks: [] }): Cell {
  const known = plainCells.get(cell)
  if (known) return known
  const findings = new Findings()
  const shown = applied(marks, tidied(withoutHtml(applied(code, cell.text, findings), findings)), findings)
  const hasGaps = findings.removed.length + findings.extras.size > 0
  const text = tidied(findings.restored(hasGaps ? shown.replace(/ {2,}/g, ' ') : shown))
  const plain = {
    ...cell,
    // A result that is only a picture must still be asked for.
    text: text === '' && findings.extras.size > 0 ? 'See the picture in the document' : text,
    removed: tidied(findings.restored(`${cell.removed ?? ''} ${findings.removed.join('')}`)),
    extra: [cell.extra, ...findings.extras].filter(Boolean).join(' and '),
  }
  plainCells.set(cell, plain)
  return plain
}
