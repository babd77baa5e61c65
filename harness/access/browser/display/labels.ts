// Decides which texts of a page belong to a control: its label, and the names beside it.
import { switchState, vagueLabel } from '../../../text/word-lists.ts'
import { sharedHeight } from '../phrases.ts'
import { isButton } from './parts.ts'
import { piecesIn, type Piece } from './pieces.ts'

export type Spot = Pick<Piece, 'part' | 'box' | 'row' | 'cell'>

/** Whether it is visible text, and more than a symbol. */
export function isWording({ kind, text, isUnseen }: Piece): boolean {
  return kind === 'text' && !isUnseen && /[\p{L}\p{N}]/u.test(text)
}

/** The texts that the markup declares as the label of a field or box. */
export function declaredLabelOf({ part }: Piece, pieces: Piece[]): Piece[] {
  const { labels = [] } = part
  return [...new Set([part.ref, ...labels].flatMap(ref => piecesIn(ref, pieces)))].filter(({ kind }) => kind === 'text')
}

/** The text that precedes a field on its line, or directly above it. */
export function labelBefore(field: Piece, pieces: Piece[]): Piece | undefined {
  const { line, box } = field
  const onLine = line.slice(0, line.indexOf(field)).findLast(isWording)
  if (onLine) return onLine
  const above = pieces.slice(0, pieces.indexOf(field)).findLast(one => isWording(one) || one.kind === 'field')
  if (above?.kind !== 'text') return undefined
  const { x, y, width, height } = above.end
  return x < box.x + box.width && box.x < x + width && y < box.y && box.y - y <= 2.5 * height ? above : undefined
}

/** The text next to a box, on the side where all boxes of its line or cell have theirs. */
export function labelNextTo(box: Piece): Piece | undefined {
  const near = box.line.filter(one => one.cell === box.cell && (one.kind === 'box' || isPlain(one)))
  const [before, after] = [near[near.indexOf(box) - 1], near[near.indexOf(box) + 1]]
  const isChoice =
    box.part.role === 'radio' || (/[:：]\s*$/.test(near[0]?.text ?? '') && !/[:：]\s*$/.test(near[2]?.text ?? ''))
  const label = near.at(-1)?.kind === 'box' ? before : near[0]?.kind === 'box' || isChoice ? after : undefined
  return label?.kind === 'text' ? label : undefined
}

/** Whether the name is in the control's row. Outside a table, it must be level with it, and in the same item. */
export function isBeside(name: Piece, control: Spot, pieces: Piece[]): boolean {
  if (name.part.frame !== control.part.frame) return false
  if ((name.row?.rowKey ?? name.row) !== (control.row?.rowKey ?? control.row)) return false
  const menu = name.part.around.find(({ role }) => ['nav', 'navigation', 'aside'].includes(role))
  if (menu && !control.part.around.includes(menu)) return false
  if (name.cell !== control.cell) return true
  if (![name.box, name.end].some(box => sharedHeight(box, control.box) > 2)) return false
  // In `demo Edit sales Delete`, another item begins after the first one's buttons.
  const ends = [name, piecesIn(control.part.ref, pieces)[0] ?? name].map(piece => pieces.indexOf(piece))
  const between = pieces.slice(Math.min(...ends) + 1, Math.max(...ends)).filter(isWording)
  if (between.some(isPlain) && !between.every(isPlain)) return false
  const branch = control.part.around.findLast(outer => !name.part.around.includes(outer))
  const others = piecesIn(branch?.ref, pieces).filter(({ part }) => !part.around.includes(control.part))
  return !others.some(one => isPlain(one) || (isWording(one) && sharedHeight(one.box, control.box) <= 0))
}

/** Whether it says more than a switch's state, and is no button or link. */
export function isPlain(piece: Piece): boolean {
  const isState = switchState.test(piece.text) && !piece.line.some(({ part }) => part.role === 'radio')
  return isWording(piece) && !isState && !(piece.owner && isButton(piece.owner))
}

/** Whether a box's label does not say what it is about, as in `Sync [ ] Enabled`. */
export function isVague(label: Piece[]): boolean {
  return label.every(({ text }) => vagueLabel.test(text))
}
