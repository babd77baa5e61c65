// Reads a list as a table without headings. Each block of an entry is a cell.
import type { Cell } from '../layout.ts'
import { cellOf, textIn } from './cells.ts'
import { outermost } from './grid.ts'
import { allIn, hasClass, isBlank, linesIn, type Shown } from './shown.ts'
import type { ReadTable } from './tables.ts'

const mostCells = 20

/** An empty List of Ant Design has no `ul`. */
export function isList(node: Shown): boolean {
  return ['ul', 'ol'].includes(node.role) || hasClass(node, /-list-empty-text$/)
}

export function entriesOf(list: Shown): Shown[] {
  return outermost(list, ({ role }) => ['li', 'listitem'].includes(role))
}

export function listOf(list: Shown): ReadTable {
  const read = entriesOf(list).map(entry => ({ entry, cells: cellsIn(entry) }))
  const entries = read.filter(({ cells }) => cells.length > 0)
  const width = entries.reduce((most, { cells }) => Math.max(most, cells.length), 0)
  const columns = Array.from({ length: Math.min(width, mostCells) }, (): string[] => [])
  const rows = entries.map(({ entry, cells }) => ({
    cells: columns.map((_, index): Cell => {
      const { [index]: cell = { text: '' } } = cells
      const isSure = index === 0 || cells.length === width
      return isSure ? cell : { ...cell, doubt: 'is in an entry that has fewer parts than another' }
    }),
    lines: linesIn([entry]),
  }))
  const name = list.attributes['aria-label']
  const hasOtherContent = entries.length === 0 && ['ul', 'ol'].includes(list.role) && textIn([list]) !== ''
  return {
    titles: name ? [name] : [],
    columns,
    rows,
    rowElements: entries.map(({ entry }) => entry),
    isLoading: allIn([list]).some(node => hasClass(node, /skeleton/)),
    ...(hasOtherContent && { doubt: 'shows something other than entries' }),
  }
}

/** A block without text, such as a dot, belongs to the next cell, or else to the last. */
function cellsIn(entry: Shown): Cell[] {
  const cells: Shown[][] = []
  let pictures: Shown[] = []
  for (const block of blocksIn(entry)) {
    pictures.push(...block)
    if (textIn(block, ({ role }) => role === 'checkbox' && block.length === 1) === '') continue
    cells.push(pictures)
    pictures = []
  }
  cells.at(-1)?.push(...pictures)
  const all = cells.length > 0 ? cells.map(nodes => cellOf(nodes, entry)) : [cellOf(pictures, entry)]
  return all.filter(({ text, isPicture }) => text !== '' || isPicture)
}

function blocksIn(node: Shown): Shown[][] {
  const blocks: Shown[][] = [[]]
  for (const child of node.children) {
    if (child.isBlock || child.role === 'button') blocks.push(...(hasBlocks(child) ? blocksIn(child) : [[child]]), [])
    else if (hasBlocks(child)) blocks.push(...blocksIn(child), [])
    else blocks.at(-1)?.push(child)
  }
  return blocks.filter(block => !block.every(isBlank))
}

function hasBlocks({ role, children }: Shown): boolean {
  return role !== 'button' && children.some(({ isBlock }) => isBlock)
}
