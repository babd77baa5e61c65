// Replaces the words of an output that no source has judged, because any of them may be a secret.
//
// Labels and headings stay, so that the output still parses. A word gets the same stand-in everywhere, of its own width,
// so that columns keep their places and equal copies stay equal.
import { textsIn } from '../../../harness/access/secrets.ts'
import { judgedOutput, namedHeadings } from '../../../harness/sources/judged-lines.ts'
import type { JudgedRead } from '../../../harness/sources/judge.ts'
import type { Unread } from '../../../harness/tape.ts'
import { displayed, escapeSequence } from '../../../harness/text/displayed-text.ts'
import { tablesByNumber, textLayout } from '../../../harness/values/text/layout.ts'
import { widthOf } from '../../../harness/values/text/lines.ts'
import { redacted } from '../../../reports/redact.ts'

export class UnjudgedWords {
  /** the words of each output */
  readonly #outputs: Set<string>[]
  readonly #kept: Set<string>
  readonly #numbers = new Map<string, number>()

  /** `known` is what the file has anyway, such as the target. `bodies` are outputs that have no source. */
  constructor(reads: JudgedRead[], bodies: string[], known: unknown) {
    const texts = [...reads.map(({ result: { output } }) => `${output.text}\n${output.errors ?? ''}`), ...bodies]
    this.#outputs = [...new Set(texts)].map(wordsIn)
    this.#kept = wordsIn([known, redacted, reads.map(judgedIn)])
  }

  /** The masking for an answer, which hides the words of every output that it contains, and what was left unread. */
  in(answer: unknown, unread: Unread[] = []): (text: string) => string {
    const own = wordsIn(answer)
    const unjudged = [
      ...this.#outputs.filter(words => words.isSubsetOf(own)),
      ...unread.map(({ texts, except }) => wordsIn(texts).difference(wordsIn(except))),
    ]
    const hidden = new Set(unjudged.flatMap(words => [...words.difference(this.#kept)]))
    return text => replaceWords(text, word => (hidden.has(word) ? this.#standIn(word) : word))
  }

  /** A number stays one. */
  #standIn(word: string): string {
    const number = this.#numbers.getOrInsert(word, this.#numbers.size + 1)
    const [digits, filler] = /^\d+$/.test(word) ? [String(number), '9'] : [number.toString(36), 'x']
    return digits.padStart(widthOf(word), filler)
  }
}

function judgedIn({ source, place, result: { output, exact } }: JudgedRead): unknown {
  const { tables, fields } = output.layout ?? {
    tables: tablesByNumber(output.text),
    fields: textLayout(output.text).fields,
  }
  const lines = displayed(output.text).split('\n')
  const rows = new Set(exact?.values.flatMap(value => value.lines ?? []).map(line => line.trim()))
  const { isJudged } = judgedOutput(source, output, {
    place,
    redacted: String,
    exact: exact && { ...exact, values: [] },
  })
  return [
    tables.map(({ columns }) => columns),
    fields.map(({ label }) => label),
    exact?.values.map(({ place, text, whole }) => [place, text, whole]),
    namedHeadings(source, lines, rows),
    lines.filter(line => isJudged?.(line)),
  ]
}

function wordsIn(data: unknown): Set<string> {
  const words = new Set<string>()
  for (const text of textsIn(data)) replaceWords(text, word => (words.add(word), word))
  return words
}

/** Chinese has no spaces between its words. */
const word = String.raw`(?<word>\p{sc=Han}|(?:(?!\p{sc=Han})[\p{L}\p{M}\d]){3,})`
/** Escapes, entities, and the keys and literals of JSON. */
const syntax = String.raw`${escapeSequence}|\\u[\da-fA-F]{4}|\\[bfnrt]|&#?\w+;|"[^"\n]{0,99}"(?=:)|\b(?:true|false|null|\d+[eE]\d*)\b`
const inText = new RegExp(`${syntax}|${word}`, 'gu')
/** Also the names of tags and attributes, and the attributes that lay out a page. */
const inMarkup = new RegExp(
  String.raw`<[/!?]?[\w:-]+|\b(?:class|style|role|type|id|for)="[^"]*"|[\w:-]+=(?=["'\w])|${syntax}|${word}`,
  'gu',
)

function replaceWords(text: string, replace: (word: string) => string): string {
  return text.replace(/^\s*</.test(text) ? inMarkup : inText, (found, ...rest: unknown[]) =>
    (rest.at(-1) as { word?: string }).word === undefined ? found : replace(found),
  )
}
