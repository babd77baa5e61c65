// Recognizes the labels in an output. A label that resembles an `absent` text reports nothing if its value is empty.
import { afterLabel } from '../text/words.ts'

const zero = String.raw`0(?:\.0+)?`
/** A label has no digit and no gap, or else it may be a row with a name and a state. */
const field = new RegExp(String.raw`^([\s*-]*)(\p{L}(?:[\p{L}_/()%-]| (?! )){0,79}?)\s{0,80}${afterLabel}(.*)$`, 'u')

/** `errors=0 drops=0`, `"errors": []`, a metric, and the counts in `3 passed, 0 failed`. */
const emptyInline = new RegExp(
  [
    String.raw`(?<![\w.-])[\w.-]{1,80}["']?(?:=${zero}(?!\S)|[:=] ?(?:${zero}|""|''|\[\]|\{\})(?=$|[,;}]|\s\s))`,
    String.raw`"[^"]{1,80}": ?(?:null|false)\b`,
    String.raw`^[a-z\d]+_\w+(?=(?:\{.*\})? ${zero}$)`,
    String.raw`(?<=\b\d+(?: \p{L}+){1,2}, )0(?: \p{L}+){1,2}(?=$|[,.)])|(?<=^\s*|[:(] ?)0(?: \p{L}+){1,2}(?=, \d+ \p{L})`,
  ].join('|'),
  'gu',
)

/** The text without the labels whose value is empty or zero, as in `Last_Error:` and `Failed: 0 units`. */
export function withoutEmptyFields(text: string): string {
  const lines = text.split('\n').flatMap(line => line.trimEnd() || [])
  return lines
    .map((line, index) => {
      const [, , label, value = ''] = field.exec(line) ?? []
      const neighbours = [lines[index - 1] ?? [], lines[index + 1] ?? []].flat()
      const isEmpty = value === '' ? isAligned(line, neighbours) : isZero(value)
      return label !== undefined && isEmpty && !mayHaveState(label) ? '' : line.replaceAll(emptyInline, ' ')
    })
    .join('\n')
}

/** The pattern for `ignore` that drops the field whose label has this word, if it is in one. */
export function patternOfLabel(word: string, line: string): string | undefined {
  const [, start = '', label = ''] = field.exec(line) ?? []
  if (!label.includes(word) || mayHaveState(label)) return undefined
  return `^${start === '' ? '' : String.raw`\W*`}${label.replaceAll(/[()]/g, String.raw`\$&`)}`
}

/** One word may be its unit. In `Error: 0 of 3 nodes answer`, the rest is a message. */
function isZero(value: string): boolean {
  return new RegExp(String.raw`^${zero}(?: ?(?:%|[a-z]+))?$`).test(value) && !value.startsWith('0x')
}

/** Otherwise it may be the heading of a list, as `Failed Resource Actions:` is. */
function isAligned(line: string, neighbours: string[]): boolean {
  return neighbours.length > 0 && neighbours.every(other => other.search(/[:=]/) === line.search(/[:=]/))
}

/** As in `Peer DOWN retries: 0`. */
function mayHaveState(label: string): boolean {
  return / \p{Lu}{4,}\b|\b\p{Lu}{4,} /u.test(label) && /\p{Ll}/u.test(label)
}
