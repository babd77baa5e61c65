// Decides which texts of a row name it. Any other text, such as its owner or fallback, may name another object.
import {
  addressHeading,
  groupHeading,
  keyHeading,
  leadingHeading,
  leadingText,
  nameHeading,
  referring,
} from '../../../text/word-lists.ts'
import { isWording } from './labels.ts'
import { piecesIn, tableOf, type Piece } from './pieces.ts'

/** Takes the texts of one row, in order. The best name comes first. */
export function namesAmong(texts: Piece[], pieces: Piece[]): Piece[] {
  const cells = texts
    .filter((one, index) => !one.cell || texts[index - 1]?.cell !== one.cell || isCaption(texts[index - 1]))
    .map(piece => ({ piece, column: columnOf(piece, pieces) }))
  const under = (heading: RegExp): typeof cells => cells.filter(({ column = '' }) => heading.test(column))
  const headings = (texts[0] ? headingsAbove(texts[0], pieces) : []).filter(isWording).map(({ text }) => text.trim())
  const isGroup = (column = ''): boolean =>
    /^owner$/i.test(column) || (groupHeading.test(column) && headings.some(one => /\bname$/i.test(one)))
  // If the cell of the name is empty, a field or a symbol, the next column does not take its place.
  const last = headings.findIndex(
    one =>
      !leadingHeading.test(one) &&
      !isGroup(one) &&
      !cells.some(({ piece, column }) => column === one && precedesName(piece, one)),
  )
  const early = cells.filter(({ column = '' }) => !isGroup(column) && (last < 0 || headings.indexOf(column) <= last))
  const main = early.findIndex(({ piece, column }) => !precedesName(piece, column))
  const first = early
    .slice(0, Math.max(0, main) + 1)
    .filter(one => one === cells[0] || !referring.test(one.column ?? ''))
    .reverse()
  const names = headings.some(one => nameHeading.test(one))
    ? [...under(nameHeading), ...under(keyHeading).filter(one => first.includes(one))]
    : first
  return [...names, ...under(addressHeading)].map(({ piece }) => piece)
}

/** The names of the table row that has this piece. */
export function namesOfRow({ line }: Piece, pieces: Piece[]): Piece[] {
  return namesAmong(line.filter(isWording), pieces)
}

/** The heading above it, even if the markup does not declare one. */
export function columnOf(piece: Piece, pieces: Piece[]): string | undefined {
  const { x, width } = (piece.cell ?? piece.part.around.find(({ isBlock }) => isBlock) ?? piece).box
  const all = headingsAbove(piece, pieces)
  // A fixed column may cover another.
  const aligned = all.filter(({ cell }) => cell && Math.abs(cell.box.x - x) < 2 && Math.abs(cell.box.width - width) < 2)
  const headings = aligned.length > 0 ? aligned : all.filter(({ box }) => x - 2 <= box.x && box.x < x + width)
  return (headings.find(isWording) ?? headings.find(({ kind }) => kind === 'text'))?.text.trim()
}

function headingsAbove({ row, line, part }: Piece, pieces: Piece[]): Piece[] {
  const item = part.around.find(outer => line.every(one => one.part.around.includes(outer)))
  const list = row ? tableOf(row) : item?.around[1]
  const first = piecesIn(list?.ref, pieces).find(one => one.line.length > 1)
  if (!first) return []
  // Headings that stay in view while the rows scroll are a table of their own.
  const lines = [first.line, seenBefore(first, pieces)?.line ?? []]
  const looksLikeHeadings =
    first.line.every(({ kind, owner }) => kind === 'text' && !owner) ||
    first.line.some(({ text }) => nameHeading.test(text))
  const headings = lines.find(one => one.at(-1)?.cell?.role === 'columnheader') ?? (looksLikeHeadings ? first.line : [])
  return headings === line ? [] : headings
}

/** A hidden row may measure the columns. */
function seenBefore(piece: Piece, pieces: Piece[]): Piece | undefined {
  let index = pieces.indexOf(piece) - 1
  while (pieces[index]?.isUnseen) index -= 1
  return pieces[index]
}

function precedesName(piece: Piece, column: string | undefined): boolean {
  const { text, cell, row } = piece
  const spansRows = cell && row && cell.box.height > 1.5 * row.box.height && row.box.height > 0
  if (spansRows || isCaption(piece)) return true
  const isNumber = /^\W*\d+\W*$/.test(text)
  if (column === undefined) return isNumber || leadingText.test(text)
  return leadingHeading.test(column) || (isNumber && keyHeading.test(column))
}

/** As `Pool:` is in `Pool: demo`. */
function isCaption(piece: Piece | undefined): boolean {
  if (!piece || piece.line.find(isWording) !== piece) return false
  return nameHeading.test(piece.text) || (/^\s*\p{Lu}[\p{L} ]+:\s*$/u.test(piece.text) && !referring.test(piece.text))
}
