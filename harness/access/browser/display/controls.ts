// Lists a page's fields, boxes, buttons and links under their whole names.
import { declaredLabelOf, isWording, labelBefore, labelNextTo, isPlain, type Spot } from './labels.ts'
import { hasClass, isButton, widgetOf, type Part } from './parts.ts'
import { headingOf, piecesIn, type Piece } from './pieces.ts'
import { namesOfRow } from './row-names.ts'

export interface Control extends Spot {
  /** a `select` is a drop-down list that a script draws, and that has no visible field */
  kind: 'field' | 'select' | 'box' | 'button' | 'clickable'
  /** the displayed name comes first */
  names: string[]
  /** the field or box itself, or a button's first text */
  piece: Piece | undefined
  /** the displayed label of a field or box */
  label: Piece[]
  /** the element that takes the click */
  target: Part
}

export function controlsOf(parts: Part[], pieces: Piece[]): Control[] {
  const byOwner = Map.groupBy(
    pieces.filter(({ kind }) => kind === 'text' || kind === 'image'),
    ({ owner }) => owner,
  )
  const children = Map.groupBy(parts, ({ around }) => around[1])
  const labels = new Map(parts.filter(({ role, isUnseen }) => role === 'label' && !isUnseen).map(one => [one.ref, one]))
  const rows = new Set(pieces.map(({ row }) => row))
  const inputs = pieces.filter(({ kind, isUnseen }) => (kind === 'field' || kind === 'box') && !isUnseen)
  const buttons = parts.flatMap((part): Control[] => {
    const own = byOwner.get(part) ?? []
    const row = part.around.findLast(outer => rows.has(outer))
    const cell = own[0]?.cell ?? (row && part.around[part.around.indexOf(row) - 1])
    const control = { part, target: part, box: part.box, row, cell, label: [], piece: own.find(isWording) }
    const { names = [] } = part
    if (part.box.width === 0 && own.length === 0) return []
    if (isButton(part)) {
      const texts = [own.filter(isWording), own.filter(({ kind }) => kind === 'text')].map(textOf)
      // An icon names only a button without text.
      const icons = control.piece ? [] : [textOf(own), ...(children.get(part) ?? []).flatMap(one => one.names ?? [])]
      const all = control.piece ? texts : [...names, ...texts, ...icons]
      // Ant Design puts a space into a name of two Chinese characters.
      const closed = all.flatMap(name => (/^\p{sc=Han} \p{sc=Han}$/u.test(name) ? name.replace(' ', '') : []))
      return [{ ...control, kind: 'button', names: [...closed, ...all].filter(name => name !== '') }]
    }
    const isIcon =
      part.hasHand &&
      names.length > 0 &&
      own.length === 0 &&
      part.text === undefined &&
      !part.checked &&
      !part.around.some(isButton)
    return isIcon ? [{ ...control, kind: 'clickable', names }] : own.map(clickable)
  })
  const selects = parts.filter(opensOptions).flatMap(part => select(part, pieces) ?? [])
  return [...inputs.map(piece => input(piece, labels, pieces)), ...buttons, ...selects]
}

/** Without what only decorates it: a colon, an asterisk, or a symbol that stands alone, such as an arrow. */
export function bareName(name: string): string {
  const spaced = name.replaceAll(/\s+/g, ' ').trim()
  return spaced.replaceAll(/^(?:[^\p{L}\p{N}]+ |\*+)|[:：*†▾▼⌄]*(?: [^\p{L}\p{N}]+)?$/gu, '') || spaced
}

/** Like `bareName`, but it keeps what may be a wildcard or a negation: `demo*` and `! demo` are not `demo`. */
export function exactName(name: string): string {
  return /[*!]/.test(name) ? name.replaceAll(/\s+/g, ' ').trim() : bareName(name)
}

/** Its text, with the neighbours that continue it: a link `demo` that is followed by `-production` is not `demo`. */
export function wholeName(piece: Piece): string {
  const { line } = piece
  const [before, after] = [line[line.indexOf(piece) - 1], line[line.indexOf(piece) + 1]]
  // In `demo Delete`, the link is no part of the name.
  const goesOn = (other: Piece, { joint }: Piece): boolean =>
    joint !== undefined &&
    (isWording(other) || /[*!]/.test(other.text)) &&
    (!other.owner || (joint === '' && /[-_]/.test(piece.text + other.text)))
  const start = before && goesOn(before, piece) && !/[:：]\s*$/.test(before.text) ? before.text : ''
  return start + piece.text + (after && goesOn(after, after) ? after.text : '')
}

/** The hidden field of a drop-down list, or a button that opens one. */
function opensOptions({ role, isUnseen, marks, labels = [], around }: Part): boolean {
  const { role: declared, 'aria-haspopup': popup = '' } = marks?.attributes ?? {}
  if (isUnseen) return role === 'field' && declared === 'combobox'
  const isInput = labels.length > 0 || around.some(outer => outer.role === 'form')
  return role === 'button' && (popup === 'listbox' || (popup === 'menu' && isInput))
}

function select(part: Part, pieces: Piece[]): Control | undefined {
  const target = widgetOf(part)
  if (!target) return undefined
  const inside = piecesIn(target.ref, pieces)
  const declared = (part.labels ?? [])
    .flatMap(ref => piecesIn(ref, pieces))
    .filter(one => isWording(one) && !inside.includes(one))
  const first = inside.find(({ isUnseen }) => !isUnseen)
  const before = declared.length === 0 && first ? fieldLabelOf(first, pieces) : undefined
  const label = before && !before.owner ? [before] : declared
  const names = [textOf(label), ...(part.names ?? [])].filter(name => name !== '')
  return {
    kind: 'select',
    names,
    part,
    target,
    box: target.box,
    row: first?.row,
    cell: first?.cell,
    piece: undefined,
    label,
  }
}

function clickable(piece: Piece): Control {
  const target = piece.part.around.find(({ ref }) => ref) ?? piece.part
  const names = [...((!isWording(piece) && target.names) || []), piece.text]
  return { ...piece, kind: 'clickable', names, piece, label: [], part: target, target }
}

function input(piece: Piece, labels: Map<string | undefined, Part>, pieces: Piece[]): Control {
  const { part, line } = piece
  const kind = piece.kind === 'box' ? 'box' : 'field'
  const declared = declaredLabelOf(piece, pieces)
  const shown = part.role === 'radio' || kind === 'field' || declared.some(isPlain) ? declared.filter(isWording) : []
  const label =
    shown.length > 0 ? shown : [(kind === 'box' ? labelNextTo(piece) : fieldLabelOf(piece, pieces)) ?? []].flat()
  // A help text or a unit may be between the name of a row and its only field.
  const isOnlyField =
    kind === 'field' && piece.row && shown.length === 0 && line.every(one => one === piece || one.kind !== 'field')
  const rowName =
    isOnlyField && !headingOf(piece, pieces)?.length ? line.slice(0, line.indexOf(piece)).find(isWording) : undefined
  // A label may go on with a description on its next line, or with a unit after the field.
  const isAfter = (one: Piece): boolean => line.indexOf(one) > line.indexOf(piece)
  const title = label.filter(one => label[0] && one.line === label[0].line && isAfter(one) === isAfter(label[0]))
  // PatternFly hides the label of a switch from screen readers.
  const hidden = [...new Set(part.labels?.flatMap(ref => piecesIn(ref, pieces)))].filter(
    one => one.kind === 'image' && one.part.role === 'text',
  )
  const names = [textOf(label), textOf(title), rowName?.text, textOf(declared), ...(part.names ?? []), textOf(hidden)]
  const isStyled = kind === 'box' && (part.isUnseen || part.box.width <= 1)
  // The switch of Element Plus would take a click on its label twice.
  const frame = part.around.slice(1, 2).find(outer => hasClass(outer, /-switch$/))
  const target = (isStyled && (frame ?? labels.get(part.labels?.[0]))) || part
  return { ...piece, kind, names: names.flatMap(name => name || []), piece, label, target }
}

/** Under headings, the cell before a field is just another column. */
function fieldLabelOf(field: Piece, pieces: Piece[]): Piece | undefined {
  const before = labelBefore(field, pieces)
  const isColumn = before?.line === field.line && before.cell !== field.cell && headingOf(field, pieces)?.length
  return isColumn ? namesOfRow(field, pieces)[0] : before
}

function textOf(pieces: Piece[]): string {
  return pieces.map(({ text }) => text.trim()).join(' ')
}
