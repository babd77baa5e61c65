// Writes a page as lines of text, with the values of its fields and the state of its boxes.
import { resultHeading, selecting, switching } from '../../../text/word-lists.ts'
import { cross } from '../../../text/words.ts'
import { linesOfRow } from '../../http/row-lines.ts'
import { nameOf } from './choose.ts'
import { bareName, type Control } from './controls.ts'
import type { Display } from './display.ts'
import { isBeside, isVague, isWording } from './labels.ts'
import type { Part } from './parts.ts'
import { headingOf, piecesIn, type Piece } from './pieces.ts'
import { maskerFor } from './secrets.ts'

export function textOf(display: Display): string {
  return written(arranged(display).lines, ({ text }) => text)
}

/** It has the same lines as the text. */
export function maskedTextOf(display: Display): string {
  const masked = maskerFor(display)
  return written(arranged(display).lines, piece => masked(piece.text, piece))
}

/** The lines of the masked text, each with its pieces and its cells. */
export function maskedLinesOf(display: Display): { text: string; cells: string[]; pieces: Piece[] }[] {
  const masked = maskerFor(display)
  const say = (pieces: Piece[]): string => written([pieces], piece => masked(piece.text, piece))
  return arranged(display).lines.map(pieces => {
    const cells = [...Map.groupBy(pieces, ({ cell }) => cell).values()].map(say).filter(Boolean)
    return { text: say(pieces), cells, pieces }
  })
}

/** The lines of the text that show each piece, by the part at which it begins. */
export function linesByPart(display: Display): Map<Part | undefined, string[]> {
  const all = new Map<Part | undefined, string[]>()
  for (const pieces of arranged(display).lines) {
    const line = written([pieces], ({ text }) => text)
    for (const { part } of line === '' ? [] : pieces) all.set(part, [...(all.get(part) ?? []), line].slice(0, 100))
  }
  return all
}

export function styledTextOf(display: Display): string {
  return written(arranged(display).lines, ({ styled }) => styled)
}

/** The parts of the text that are an unticked box with its label. */
export function uncheckedOn(display: Display): string[] {
  return arranged(display).unchecked.map(pieces => written([pieces], ({ text }) => text))
}

/** What steps can act on, without secrets. */
export function offeredOn(display: Display): { kind: string; name: string; value?: string }[] {
  return display.controls.flatMap(control => {
    const { kind, part, piece } = control
    const name = nameOf(control, display)
    if (name === '') return []
    if (kind === 'clickable') return { kind: 'button', name }
    if (kind === 'select') return { kind: 'list', name }
    if (kind === 'button' || !piece) return { kind: part.role, name }
    return { kind: part.role === 'password' ? 'field' : part.role, name, value: maskerFor(display)(piece.text, piece) }
  })
}

function written(lines: Piece[][], say: (piece: Piece) => string): string {
  const write = (piece: Piece, index: number): string => {
    // A field's own line breaks must not divide its row.
    const text = piece.row ? say(piece).replaceAll('\n', ' ') : say(piece)
    if (index > 0)
      return (piece.line[piece.line.indexOf(piece) - 1]?.isStruck ? ' ' : (piece.joint ?? ' ')) + text.trim()
    return piece.part.around[1]?.keepsBreaks ? text.trimEnd() : text.trim()
  }
  return lines
    .map(line =>
      line
        .filter(({ text, isStruck }) => text.trim() !== '' && !isStruck)
        .map(write)
        .join(''),
    )
    .filter(line => line !== '')
    .join('\n')
}

/** Puts each box on the line of its label. A box that only selects its row comes last, and only if it is ticked. */
function arranged({ pieces, controls }: Display): { lines: Piece[][]; unchecked: Piece[][] } {
  const lines = new Map(
    [...new Set(pieces.map(({ line }) => line))].map(line => [line, line.map(one => setApart(one, pieces))]),
  )
  const denied: { line: Piece[]; box: Piece; label: Piece[] }[] = []
  for (const control of controls) {
    const { piece: box, kind, part } = control
    if (kind !== 'box' || !box) continue
    const isSelector = selectsRow(control, box, pieces)
    const label = isSelector ? [] : subjectOf(control, box, pieces)
    const [own = [], line = []] = [lines.get(box.line), lines.get((label[0] ?? box).line)]
    if (isSelector || own !== line) {
      own.splice(own.indexOf(box), 1)
      if (!isSelector || part.checked === 'true') line.push(box)
    }
    if (part.checked !== 'true' && label.length > 0) denied.push({ line, box, label })
  }
  const unchecked = denied.flatMap(({ line, box, label }) => {
    const isPart = (one: Piece): boolean => one === box || label.includes(one)
    return divided(line)
      .filter(one => one.includes(box))
      .map(one => one.slice(one.findIndex(isPart), one.findLastIndex(isPart) + 1))
  })
  return { lines: [...lines.values()].flatMap(divided), unchecked }
}

const onlyCross = new RegExp(String.raw`^\s*${cross}\s*$`, 'u')

/** A cross says nothing about its neighbours if it is a button, or alone in a column such as Maintenance. */
function setApart(piece: Piece, pieces: Piece[]): Piece {
  if (!onlyCross.test(piece.text)) return piece
  const { owner, cell, line } = piece
  const isAloneIn = (ref: string | undefined): boolean => piecesIn(ref, pieces).length === 1
  const heading = headingOf(piece, pieces)?.find(isWording)?.text
  const isOtherColumn =
    heading && isAloneIn(cell?.ref) && line.length > 2 && !switching.test(heading) && !resultHeading.test(heading)
  const text = `(${piece.text.trim()})`
  return isOtherColumn || isAloneIn(owner?.ref) ? { ...piece, text, styled: text } : piece
}

function divided(line: Piece[]): Piece[][] {
  if (!line.some(({ isBelow }) => isBelow)) return [line]
  const cells = [...Map.groupBy(line, ({ cell }) => cell)].map(([cell, own]) => {
    const entries = own.map(({ part }) =>
      part.around.findLast(({ role, around }) => ['li', 'listitem'].includes(role) && cell && around.includes(cell)),
    )
    const begins = (one: Piece, index: number): boolean =>
      entries[index] ? entries[index] !== entries[index - 1] : one.isBelow === true
    const isMenu = own.every(({ owner }) => owner?.role === 'button')
    const starts = own.flatMap((one, index) => (index === 0 || (begins(one, index) && !isMenu) ? index : []))
    return { items: starts.map((start, index) => own.slice(start, starts[index + 1])), isList: entries.every(Boolean) }
  })
  return linesOfRow(cells, item => written([item], ({ text }) => text)).map(items => items.flat())
}

/** Whether the box is no setting, but chooses its row for an action. */
export function selectsRow({ label, names, part }: Control, box: Piece, pieces: Piece[]): boolean {
  const [first, ...rest] = box.line
  if (first !== box || part.role === 'switch') return false
  // A grid of plain elements has no cells.
  if (!box.row)
    return (
      part.labels?.length === 0 &&
      rest.length > 1 &&
      rest.every(
        one => isWording(one) && one.part.around[1]?.isBlock && !box.part.around.includes(one.part.around[1]),
      ) &&
      !switching.test(rest[0]?.text ?? '')
    )
  if (label.length > 0) return false
  const heading = headingOf(box, pieces)
  if (box.cell?.role === 'columnheader' || names.some(name => selecting.test(name))) return true
  if (heading?.some(({ kind, text }) => kind === 'box' || selecting.test(text))) return true
  return !heading?.length && rest.length > 1 && !switching.test(rest[0]?.text ?? '')
}

/** The texts that a box affirms or denies. */
function subjectOf(control: Control, box: Piece, pieces: Piece[]): Piece[] {
  const { label, names } = control
  if (!isVague(label) || (label.length > 0 && box.part.role === 'radio')) return label
  const others = box.line.filter(isWording)
  if (others.length === 0) {
    const isNamed = (one: Piece): boolean => names.includes(bareName(one.text))
    const item = box.part.around.find(({ ref }) => piecesIn(ref, pieces).some(isWording))
    const near = piecesIn(item?.ref, pieces).filter(isWording)
    const subject = near.find(isNamed) ?? near.find(one => isBeside(one, control, pieces))
    const above = near.length <= 2 ? near[0] : pieces.slice(0, pieces.indexOf(box)).findLast(isWording)
    return [subject ?? above ?? []].flat()
  }
  const heading = headingOf(box, pieces)
    ?.map(({ text }) => text)
    .join(' ')
  // A column such as Maintenance says nothing about the other cells.
  if (heading && !switching.test(heading)) return label
  if (box.line.filter(({ kind }) => kind === 'box').length === 1)
    return box.line[0] === box ? others.slice(0, 1) : others
  const index = box.line.indexOf(box)
  const sides = box.line[0]?.kind === 'box' ? [1] : box.line.at(-1)?.kind === 'box' ? [-1] : [-1, 1]
  return others.filter(one => sides.some(side => box.line[index + side] === one))
}
