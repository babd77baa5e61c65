// Masks the secrets that only an output's structure gives away, such as a column of passwords.
import { displayed } from '../text/displayed-text.ts'
import { isSecretLabel, secretLabel } from '../text/secret-labels.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'
import { offersIn } from './offers.ts'
import type { Readable, Value } from './selection.ts'
import { tidy } from './text/lines.ts'

const mayHaveSecret = new RegExp(`${secretLabel}|auth|_pass`, 'i')
/** A shorter value says whether there is a secret, as `yes` does. */
export const leastCharacters = 4

/** Undefined if it has no such secret. Every line keeps its number. */
export function maskedByStructure(
  { text: output, layout }: Readable,
  mask = (_secret: string): string => '…',
): string | undefined {
  if (!mayHaveSecret.test(output)) return undefined
  const text = displayed(output)
  // A page can have a table of plain text too, as in `pre`.
  const secrets = [...secretValuesIn({ text }), ...(layout ? secretValuesIn({ text, layout }) : [])]
  if (secrets.length === 0) return undefined
  const inLines = Map.groupBy(
    secrets.flatMap(value => value.lines?.map(line => ({ line: tidy(line), value })) ?? []),
    ({ line }) => line,
  )
  const inJson = new Set(secrets.flatMap(({ lines, text }) => (lines ? [] : JSON.stringify(text))))
  const masked = (line: string): string =>
    (inLines.get(tidy(line)) ?? [])
      .reduce((rest, { value }) => rest.replaceAll(value.text, mask), line)
      .replaceAll(/"(?:[^"\\]|\\.)*"?/g, string => (inJson.has(string) ? '"…"' : string))
  return text.split('\n').map(masked).join('\n')
}

export function secretValuesIn(output: Readable): Value[] {
  return mayHaveSecret.test(output.text) ? offersIn(output).flatMap(({ value }) => (isSecret(value) ? value : [])) : []
}

/** In a list of settings, the name of the row is the label of its value. A column `Key` has such names. */
function isSecret({ label, place, text }: Value): boolean {
  const name = /^value of (.+)/i.exec(place)?.[1] ?? label
  const hides = (setting: string): boolean => withoutSecrets(setting) !== setting
  const isNamed = (): boolean =>
    isSecretLabel(name) || hides(`${name}=x`) || (/^[\w-]+$/.test(name) && hides(`${name} x`))
  return text.length >= leastCharacters && mayHaveSecret.test(name) && !/^key$/i.test(name) && isNamed()
}
