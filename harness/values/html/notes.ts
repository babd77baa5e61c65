// Finds the line beside a table that shows that it has further rows, if no markup declares a pager.
import type { Row } from '../layout.ts'
import { statesMore, statesPart } from '../table-notes.ts'
import { textIn } from './cells.ts'
import { allIn, type Shown } from './shown.ts'

/** Lines of a page, the nearest to the table first. */
export interface Notes {
  above: Shown[][]
  below: Shown[][]
}

export function noteAmong({ above, below }: Notes, rows: Row[]): string | undefined {
  const [over, under] = [above.map(line => textOf(line)), below.map(line => textOf(line))]
  const [first = '', second = ''] = under
  const note =
    over.find(text => statesPart(text, rows, 'above')) ??
    under.find(text => statesPart(text, rows, 'below')) ??
    // Among other fields, a label with a number is one of them.
    (statesMore(first, rows) && !/[:：] /.test(second) ? first : undefined)
  if (note !== undefined) return note
  const link = allIn([...above, ...below].flat()).find(node => leadsOn(node, rows.length))
  return link && textOf([link])
}

function textOf(line: Shown[]): string {
  return textIn(line, ({ isSecret }) => isSecret === true)
}

/** A link to the second page, or to the row after the last: of this address, or with an arrow. */
function leadsOn(node: Shown, rows: number): boolean {
  const { href = '' } = node.attributes
  if (node.role !== 'link' || !(href.startsWith('?') || /[›»>→]$/.test(textIn([node])))) return false
  const numbers = [...href.matchAll(/=(\d+)(?=$|[&#])/g)].map(([, number]) => Number(number))
  return numbers.some(number => number === 2 || (rows > 1 && (number === rows || number === rows + 1)))
}
