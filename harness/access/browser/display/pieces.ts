// Groups what a page draws into lines of pieces. A piece is a whole name or value, whatever markup divides it.
import { isShapeName } from '../../../values/html/cells.ts'
import { isCrossIcon } from '../../http/cross-icons.ts'
import { sharedHeight, type Box } from '../phrases.ts'
import { isBox, isButton, isField, type Part } from './parts.ts'

export interface Piece {
  kind: 'text' | 'image' | 'field' | 'box'
  text: string
  /** the text with the capitals that styles add */
  styled: string
  /** where it begins */
  part: Part
  box: Box
  end: Box
  line: Piece[]
  row: Part | undefined
  cell: Part | undefined
  /** the button or link around it, or else the element that looks clickable */
  owner: Part | undefined
  /** what joins it to the piece before it, if they are one run of text in which a link begins or ends */
  joint?: '' | ' '
  /** it begins another line of its cell */
  isBelow?: boolean
  isStruck: boolean
  isUnseen: boolean
}

/** In document order. */
export function piecesOf(parts: Part[]): Piece[] {
  const rows = dataRowsAmong(parts)
  const rowLines = new Map<unknown, Piece[]>()
  const pieces: Piece[] = []
  let last: Piece | undefined
  let isBroken = false
  for (const part of parts) {
    if (['break', 'hr'].includes(part.role)) isBroken = true
    if (
      last &&
      part.isBlock &&
      part.box.height === 0 &&
      part.box.width > 0 &&
      part.box.y > last.end.y + last.end.height / 2
    )
      isBroken = true
    for (const [index, text] of textsOf(part).entries()) {
      const piece = pieceOf(part, text, rows)
      if (index > 0) isBroken = true
      if (piece.isUnseen) pieces.push(piece)
      else if (
        last &&
        !isBroken &&
        continues(last, piece) &&
        ((last.owner === piece.owner && last.isStruck === piece.isStruck) || isBlank(piece))
      ) {
        append(last, piece)
      } else if (!isBlank(piece)) {
        const key = piece.row?.rowKey ?? piece.row
        if (key) rowLines.set(key, (piece.line = rowLines.get(key) ?? []))
        else if (last && !isBroken && sharesLine(last, piece)) piece.line = last.line
        if (last && !isBroken && continues(last, piece) && !(last.owner && piece.owner))
          piece.joint = isAttached(last, piece) && !/\s/.test(last.text.slice(-1) + text.charAt(0)) ? '' : ' '
        if (piece.cell && last?.cell === piece.cell) piece.isBelow = isBroken || !isLevel(last, piece)
        piece.line.push(piece)
        pieces.push((last = piece))
        isBroken = false
      }
    }
  }
  return pieces.filter(piece => !isBlank(piece))
}

const indexes = new WeakMap<Piece[], Map<string | undefined, Piece[]>>()

/** The pieces inside the element with this reference. They are indexed, because a table may have thousands of rows. */
export function piecesIn(ref: string | undefined, pieces: Piece[]): Piece[] {
  let index = indexes.get(pieces)
  if (!index) {
    indexes.set(pieces, (index = new Map<string | undefined, Piece[]>()))
    for (const piece of pieces)
      for (const { ref: outer } of piece.part.around) {
        const inside = index.get(outer)
        if (inside) inside.push(piece)
        else if (outer) index.set(outer, [piece])
      }
  }
  return index.get(ref) ?? []
}

export function tableOf(row: Part): Part | undefined {
  return row.around.find(({ role }) => role === 'table') ?? row.around[1]
}

/** The heading of its column, if its table has headings. */
export function headingOf({ row, cell }: Piece, pieces: Piece[]): Piece[] | undefined {
  if (!row || !cell) return undefined
  const first = piecesIn(tableOf(row)?.ref, pieces).find(
    one => one.row && tableOf(one.row) === tableOf(row) && !one.isUnseen,
  )
  if (!first || first.row === row || first.line.at(-1)?.cell?.role !== 'columnheader') return undefined
  return first.line.filter(one => one.cell && Math.abs(one.cell.box.x - cell.box.x) < 2)
}

/** Leaves out the rows that only lay out a page: those with one cell, a title, or a table of their own. */
function dataRowsAmong(parts: Part[]): Set<Part> {
  const withRole = (...roles: string[]): Part[] => parts.filter(({ role }) => roles.includes(role))
  const rowOf = ({ around }: Part): Part | undefined => around.find(({ role }) => role === 'row')
  const rows = new Set(withRole('row'))
  const tables = [...Map.groupBy(rows, tableOf)].flatMap(([table, own]) => (table && own.length > 1 ? table : []))
  for (const { around } of [...tables, ...withRole('h1', 'h2', 'fieldset', 'iframe')])
    for (const outer of around) rows.delete(outer)
  const paragraphs = Map.groupBy(withRole('p', 'li', 'break'), rowOf)
  for (const [row, cells] of Map.groupBy(parts.filter(isCell), rowOf)) {
    if (!row || row.rowKey) continue
    const isMenuAndContent =
      cells.length === 2 && (paragraphs.get(row) ?? []).length > 1 && !tables.includes(tableOf(row) ?? row)
    if (cells.length === 1 || isMenuAndContent) rows.delete(row)
  }
  return rows
}

function isCell({ role }: Part): boolean {
  return role === 'cell' || role === 'columnheader'
}

function textsOf(part: Part): string[] {
  if (isBox(part))
    return part.around.slice(1).some(isBox) ? [] : [{ true: '[x]', mixed: '[-]' }[part.checked ?? ''] ?? '[ ]']
  if (part.around.slice(0, 2).some(isCross)) return part.icon ? ['✘'] : []
  // Icon fonts use private characters.
  const text = part.text?.replaceAll(/[\p{Co}\u00ad\u200b]/gu, '').replaceAll('\u00a0', ' ')
  if (text === undefined) return []
  if (isField(part)) return [text]
  // Ant Design names an icon after its shape, so only its title says what it means.
  const { title } = part.marks?.attributes ?? {}
  if (part.role === 'image' && title && title !== text && part.marks?.tag !== 'img' && isShapeName(text))
    return [`${text} ${title}`.replaceAll(/\s+/g, ' ')]
  return part.around[1]?.keepsBreaks ? text.split('\n') : [text.replaceAll(/\s+/g, ' ')]
}

/** A cross that can be clicked closes or deletes something, and one with a description is read as that. */
function isCross({ icon, names = [], around }: Part): boolean {
  if (!icon || names.length > 0 || !isCrossIcon(icon.marks, icon.ligature)) return false
  return !around.some(isButton) && [undefined, 'row'].includes(around.findLast(({ hasHand }) => hasHand)?.role)
}

function pieceOf(part: Part, text: string, rows: Set<Part>): Piece {
  const { around, role } = part
  const element = (part.ref && !isBox(part) ? part : around[1]) ?? part
  const box = isBox(part) && (part.box.height <= 1 || part.box.x < 0) ? element.box : part.box
  const row = around.findLast(outer => rows.has(outer))
  const isImage = role === 'image' || isCross(part) || around.slice(0, 2).some(({ isDecoration }) => isDecoration)
  return {
    kind: isBox(part) ? 'box' : isField(part) ? 'field' : isImage ? 'image' : 'text',
    text,
    styled: element.isUppercase && !isBox(part) ? text.toUpperCase() : text,
    part,
    box,
    end: part.end ?? box,
    line: [],
    row,
    cell: row && around.slice(0, around.indexOf(row)).findLast(isCell),
    owner: around.find(isButton) ?? around.findLast(({ hasHand }) => hasHand),
    isStruck: !isBox(part) && around.some(({ isStruck }) => isStruck),
    isUnseen: element.isUnseen === true,
  }
}

function append(last: Piece, next: Piece): void {
  const hasGap = /\s$/.test(last.text)
  const gap = hasGap || /^\s/.test(next.text) || isAttached(last, next) ? '' : ' '
  for (const key of ['text', 'styled'] as const)
    last[key] += gap + (hasGap && !next.part.around[1]?.keepsBreaks ? next[key].trimStart() : next[key])
  last.end = next.end
}

function isBlank({ kind, text }: Piece): boolean {
  return kind !== 'field' && text.trim() === ''
}

/** Whether both are one run of text. */
function continues(last: Piece, next: Piece): boolean {
  if (last.kind !== 'text' || next.kind !== 'text' || last.part.frame !== next.part.frame) return false
  if (last.cell !== next.cell) return false
  return isInOneBlock(last, next)
    ? isAttached(last, next) || !overlap(last.end, next.box)
    : isHyphenated(last, next) && isAttached(last, next)
}

/** Whether nothing is between them, or only the end of a line that wraps after a hyphen or inside a name. */
function isAttached(last: Piece, next: Piece): boolean {
  if (next.part.role === 'generated') return next.text.startsWith(':')
  if (overlap(last.end, next.box)) return Math.abs(next.box.x - last.end.x - last.end.width) < 1
  return isInOneBlock(last, next) && isHyphenated(last, next)
}

function isHyphenated(last: Piece, next: Piece): boolean {
  return /[-_]/.test(last.text.slice(-1) + next.text.slice(0, 1))
}

/** A paragraph that wraps is one line, so that the window's width does not matter. */
function sharesLine(last: Piece, next: Piece): boolean {
  return !last.row && last.part.frame === next.part.frame && isLevel(last, next) && !isScrolledAway(next, last)
}

/** Whether one of them has left the view of a list that does not have the other. It is then beside nothing. */
function isScrolledAway(one: Piece, other: Piece): boolean {
  const hasLeft = ({ part, box }: Piece, { part: { around } }: Piece): boolean =>
    part.around.some(list => list.scroll && !around.includes(list) && !overlap(list.box, box))
  return hasLeft(one, other) || hasLeft(other, one)
}

function isLevel(last: Piece, next: Piece): boolean {
  return (
    isInOneBlock(last, next) || overlap(last.end, next.box) || (overlap(last.box, next.box) && next.box.x > last.box.x)
  )
}

function isInOneBlock(one: Piece, other: Piece): boolean {
  const blockOf = ({ part }: Piece): Part | undefined => part.around.find(({ isBlock }) => isBlock)
  return blockOf(one) === blockOf(other)
}

function overlap(a: Box, b: Box): boolean {
  return sharedHeight(a, b) >= Math.min(a.height, b.height) / 2
}
