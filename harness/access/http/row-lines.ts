// Writes a table row as lines. Each entry of a list in a cell gets its own, so that it cannot borrow another's state.
import { unfinished } from '../../text/word-lists.ts'

export interface Cell<T> {
  /** what is displayed one below the other */
  items: T[]
  /** the markup says so */
  isList: boolean
}

/** Longer cells are the layout of a page, and are not repeated. */
const mostRepeatedCharacters = 500

/** Each line has one entry, and the cells that are no lists. */
export function linesOfRow<T>(cells: Cell<T>[], textOf: (item: T) => string): T[][] {
  const textsOf = ({ items }: Cell<T>): string[] => items.map(item => textOf(item).trim())
  const several = cells.filter(({ items }) => items.length > 1)
  const names = several.find(cell => areAlike(textsOf(cell)))
  const parallel = several.filter(({ items }) => items.length === names?.items.length)
  // The further lines of the row's first cell describe its name.
  const first = cells.find(cell => /\p{L}{2}|\d\.\d/u.test(textsOf(cell).join('')))
  const single = several.filter(
    cell => !parallel.includes(cell) && (cell.isList || (cell !== first && textsOf(cell).every(isStatement))),
  )
  const lists = [...parallel, ...single]
  const repeated = cells.filter(cell => !lists.includes(cell))
  const all = cells.flatMap(({ items }) => items)
  if (lists.length === 0) return [all]
  if (repeated.flatMap(textsOf).join('').length > mostRepeatedCharacters) return all.map(item => [item])
  return [parallel, ...single.map(cell => [cell])].flatMap(group =>
    (group[0]?.items ?? []).map((_, index) =>
      cells.flatMap(cell => {
        if (group.includes(cell)) return cell.items.slice(index, index + 1)
        return cell === first || repeated.includes(cell) ? cell.items : []
      }),
    ),
  )
}

/** Whether they begin with names such as `fw-1` and `fw-2`. A mere number is no name. */
function areAlike(texts: string[]): boolean {
  const stems = texts.map(text => /^(\p{L}[\p{L}_ -]*?|(?:\d+\.){3})(?:\d|[_ -]\p{L}\b)/u.exec(text)?.[1])
  return stems.every(stem => stem !== undefined && stem === stems[0])
}

/** Whether it has several words, and does not go on in the next line. */
function isStatement(text: string): boolean {
  return /\S\s+\S/.test(text) && !unfinished.test(text)
}
