// Tells from the shape and the numbers of a short line beside a table that the table has more rows than it shows.
import type { Row } from './layout.ts'
import { sayText } from './selection.ts'

const longestNote = 80
const number = String.raw`(\d{1,3}(?:[,.]\d{3})+|\d{1,9})`
/** `Pagina 1 di 6`, `Showing 10 of 57 entries`, `Page 1/6`, with no other number in the line. */
const partOfWhole = new RegExp(String.raw`^(|\D*[\s(\[])${number}( \p{L}{1,3} | ?/ ?)${number}(|[\s.)\]]\D*)$`, 'u')
/** `Total: 57`, `(57 rows)` */
const total = new RegExp(String.raw`^\p{L}[\p{L} ]*[:：=] ?${number}$|^\(${number} [\p{L} ]+\)$`, 'u')

/** The `gap` of a table that has this line beside it. */
export function gapBeside(note: string): string {
  return `may have more rows, because ${sayText(note)} is beside it`
}

/** Above a table, `Port 1/6` is its title. */
export function statesPart(note: string, rows: Row[], side: 'above' | 'below'): boolean {
  const [, before = '', first, link = '', second, after = ''] = matchOf(partOfWhole, note)
  const [part, whole] = [integerOf(first), integerOf(second)]
  if (!(part > 0 && part < whole) || (side === 'above' && link.includes('/'))) return false
  // `2 of 3 nodes are up` and `Votes: 2 of 3` count the rows that are there.
  const isPosition = /^\P{L}*\p{L}{2,} $/u.test(before) && !/\p{L}/u.test(after)
  return isPosition || (whole > rows.length && (part === rows.length || /\p{L}{2} $/u.test(before)))
}

/** Whether it gives a number above that of the rows, which is neither the sum of a column nor the name of a row. */
export function statesMore(note: string, rows: Row[]): boolean {
  const [, labelled, bracketed] = matchOf(total, note)
  const stated = integerOf(labelled ?? bracketed)
  if (!(stated > rows.length) || rows.some(({ cells }) => cells[0]?.text === labelled)) return false
  return !rows[0]?.cells.some((_, column) =>
    isSum(
      stated,
      rows.map(({ cells }) => cells[column]?.text ?? ''),
    ),
  )
}

export function isSum(sum: number, texts: string[]): boolean {
  return texts.reduce((all, text) => all + integerOf(/^[\d,.]+/.exec(text)?.[0] ?? '0'), 0) === sum
}

export function integerOf(text: string | undefined): number {
  return Number(text?.replaceAll(/[,.]/g, ''))
}

function matchOf(pattern: RegExp, note: string): (string | undefined)[] {
  return (note.length <= longestNote ? pattern.exec(note) : null) ?? []
}
