// Recognizes the displayed values that are secrets: by their label, by the heading of their column, or by their looks.
import { isSecretLabel } from '../../../text/secret-labels.ts'
import { isSecret, withoutSecrets } from '../../../text/secrets-in-text.ts'
import { bareName } from './controls.ts'
import type { Display } from './display.ts'
import { isWording } from './labels.ts'
import { headingOf, type Piece } from './pieces.ts'

const known = new WeakMap<Display, Set<Piece>>()

/** The pieces that are a secret as a whole. */
function secretPiecesOf(display: Display): Set<Piece> {
  const secrets = known.get(display) ?? new Set(findSecrets(display))
  known.set(display, secrets)
  return secrets
}

/** Masks a text of the page, and keeps its lines. */
export function maskerFor(display: Display): (text: string, from: Piece | undefined) => string {
  const secrets = secretPiecesOf(display)
  return (text, from) =>
    from && secrets.has(from)
      ? text.replaceAll(/\S.*/g, '…')
      : text.replaceAll(/.+/g, line => withoutSecrets(line).replaceAll(/\S+/g, word => (isSecret(word) ? '…' : word)))
}

function* findSecrets({ pieces, controls }: Display): Generator<Piece> {
  const namesSecret = (name: string): boolean => isSecretLabel(bareName(name))
  for (const { piece, part, names } of controls)
    if (piece && part.role === 'field' && (names.some(namesSecret) || piece.text.includes('PRIVATE KEY'))) yield piece
  const shown = pieces.filter(one => isWording(one) || one.kind === 'field' || one.kind === 'box')
  const labels = new Set(
    shown.filter(({ kind, text, owner }) => kind === 'text' && owner?.role !== 'link' && namesSecret(text)),
  )
  if (labels.size === 0) return
  for (const [index, piece] of shown.entries()) {
    const before = shown[index - 1]
    if (piece.kind !== 'text' || piece.owner?.role === 'button' || piece.cell?.role === 'columnheader') continue
    const follows =
      before && labels.has(before) && (before.line === piece.line || (!before.row && !/\S\s+\S/.test(piece.text)))
    if (follows || headingOf(piece, pieces)?.some(one => labels.has(one) && !/^key$/i.test(one.text.trim())))
      yield piece
  }
}
