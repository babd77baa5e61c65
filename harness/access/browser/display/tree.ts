// Turns a displayed page into the tree in which its tables and fields are found.
import { addTo, allIn, type Shown } from '../../../values/html/shown.ts'
import { sharedHeight } from '../phrases.ts'
import { colourOfBackground, colourOfText, coloursOfShapes, isDot, isPale } from './colours.ts'
import { bareName } from './controls.ts'
import type { Display } from './display.ts'
import { isBox, type Part } from './parts.ts'
import type { Piece } from './pieces.ts'
import { maskerFor } from './secrets.ts'
import { linesByPart } from './text.ts'

export interface Tree {
  root: Shown
  parts: Map<Shown, Part>
}

export function treeOf(display: Display): Tree {
  const root: Shown = { role: 'body', parent: undefined, children: [], attributes: {}, isBlock: true }
  const tree: Tree = { root, parts: new Map() }
  const nodes = new Map<Part | undefined, Shown | undefined>()
  const pieces = new Map(display.pieces.map(piece => [piece.part, piece]))
  const labels = new Map(
    display.controls.filter(({ kind }) => kind !== 'select').map(({ part, names }) => [part, names[0]]),
  )
  const [lines, masked] = [linesByPart(display), maskerFor(display)]
  const cells = new Set<string | undefined>()
  let piece: Piece | undefined
  let lastText: Part | undefined
  for (const part of display.parts ?? []) {
    const own = pieces.get(part)
    piece = own ?? piece
    const parent = part.around[1] ? nodes.get(part.around[1]) : root
    if (parent && part.around.some(({ isStruck }) => isStruck)) parent.hasStruck = true
    // A cell that spans several rows is drawn in each.
    const isRepeated = part.around[1]?.role === 'row' && part.ref && cells.size === cells.add(part.ref).size
    if (!parent || parent.text !== undefined || isRepeated || (part.isStruck && part.role !== 'row' && !isCell(part)))
      continue
    if (!isSeen(part, own)) {
      nodes.set(
        part,
        isCell(part) && !part.around[1]?.isUnseen ? addTo(parent, { ...elementOf(part), role: 'cell' }) : parent,
      )
      continue
    }
    const node = addTo(parent, part.ref ? elementOf(part, own) : textOf(part, lastText))
    nodes.set(part, node)
    tree.parts.set(node, part)
    if (node.role === 'text') lastText = part
    if (node.text === undefined || (node.text.trim() === '' && !own)) continue
    node.lines = lines.get(piece?.part)
    node.isSecret = piece !== undefined && masked(piece.text, piece) !== piece.text
    const label = labels.get(part)
    if (label) node.label = bareName(label)
  }
  for (const [node, part] of tree.parts) refine(node, part)
  return tree
}

function isCell({ marks }: Part): boolean {
  return marks?.tag === 'td' || marks?.tag === 'th'
}

/** A styled checkbox is hidden, and the element around it draws it. */
function isSeen(part: Part, own: Piece | undefined): boolean {
  if (isBox(part)) return own?.isUnseen === false
  return part.ref ? !part.isUnseen : !part.around[1]?.isUnseen && !part.around.some(({ isStruck }) => isStruck)
}

function elementOf(part: Part, piece?: Piece): Omit<Shown, 'parent' | 'children'> {
  const { role, marks, isBlock = false, isDisabled = false } = part
  const { attributes = {}, isInline, submits = false, options } = marks ?? {}
  const isIcon =
    piece?.text === '✘' || (part.isDecoration && part.icon?.ligature && /\bmaterial-/.test(part.icon.marks))
  const text = isBox(part) ? piece?.text : isIcon ? (piece?.text ?? part.icon?.ligature) : part.text
  return {
    role: isIcon ? 'image' : role,
    attributes,
    isBlock: role === 'break' || (isBlock && !isInline),
    isDisabled,
    submits,
    options,
    colours: [colourOfBackground(part) ?? [], coloursOfShapes(part)].flat(),
    ...(text !== undefined && { text }),
  }
}

function textOf(part: Part, before: Part | undefined): Omit<Shown, 'parent' | 'children'> {
  // Icon fonts use private characters.
  const text = (part.text ?? '').replaceAll(/[\p{Co}\u00ad\u200b]/gu, '')
  const colour = part.text?.trim() ? colourOfText(part) : undefined
  const colours = colour ? [colour] : []
  if (text.trim() === '' && /\p{Co}/u.test(part.text ?? '')) return { role: 'image', text: '', attributes: {}, colours }
  const { end } = before ?? {}
  const isApart =
    end && !part.around[1]?.keepsBreaks && sharedHeight(end, part.box) > 0 && part.box.x - end.x - end.width >= 1
  return {
    role: 'text',
    text: isApart && !/^[:：]/.test(text) ? ` ${text}` : text,
    attributes: {},
    isBold: part.around[1]?.marks?.isBold ?? false,
    colours,
  }
}

/** What only shows once an element's content is known. */
function refine(node: Shown, part: Part): void {
  if (!part.ref || ['row', 'cell', 'columnheader'].includes(node.role)) return
  const isDrawn = node.colours?.length || part.marks?.hasImage
  if (node.children.length === 0 && node.text === undefined && node.role !== 'button' && isDrawn && isDot(part))
    Object.assign(node, { role: 'image', text: '' })
  // A tag lays out its icon and its text as blocks, but is a part of its line.
  const inside = part.marks?.isInline && part.isBlock ? allIn(node.children) : []
  if (inside.filter(({ text }) => text?.trim()).length <= 1) for (const one of inside) one.isBlock = false
  // A tag is named after its text, and not after the tint behind it.
  const { background } = part.marks ?? {}
  if (node.colours?.length && background && isPale(background) && allIn(node.children).some(one => one.colours?.length))
    node.colours = []
}
