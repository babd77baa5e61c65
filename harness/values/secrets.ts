// Recognizes a selected secret by its label, or by the text around it, which the selector has left behind.
import { withoutSecrets } from '../text/secrets-in-text.ts'
import { inOneLine } from '../text/words.ts'
import type { Value } from './selection.ts'

/** `masked` is the text with the secrets that a page has masked. */
export function secretsIn({ text, masked = text }: { text: string; masked?: string }): (value: Value) => boolean {
  let forms: { plain: string; safe: string } | undefined
  return value => {
    if (value.isSecret) return true
    forms ??= { plain: inOneLine(text), safe: inOneLine(withoutSecrets(masked)) }
    const [own, labelled] = [inOneLine(value.text), `${value.label}: x`]
    const { plain, safe } = forms
    return withoutSecrets(labelled) !== labelled || (plain !== safe && plain.includes(own) && !safe.includes(own))
  }
}
