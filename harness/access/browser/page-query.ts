// Queries a page by what is visible, whatever its markup: text, the value beside a label, and tables by their headers.
import type { Page } from 'playwright-core'
import {
  fields,
  joined,
  phrasesOn,
  pressed,
  sharedHeight,
  ticked,
  type Box,
  type Phrase,
  type Told,
} from './phrases.ts'

/**
 * Text to find on a page. Case, whitespace, a trailing colon and an asterisk are ignored. Use a RegExp for
 * alternatives: `/停用|禁用|Disabled/`.
 */
export type TextPattern = string | RegExp

/** Reads the page as it is now. */
export async function readPage(page: Page, options: { signal: AbortSignal; timeout: number }): Promise<Seen> {
  return new Seen(await phrasesOn(page, options))
}

export class Seen {
  /** in document order */
  readonly phrases: readonly Phrase[]

  constructor(phrases: Phrase[]) {
    this.phrases = phrases
  }

  /** Whether a phrase consists of exactly this text. */
  shows(words: TextPattern): boolean {
    return this.#called(words).length > 0
  }

  /**
   * The value beside or directly below each label, up to the next of these labels. It is '' if the label has no value,
   * and undefined if the label is not visible.
   */
  values<Key extends string>(labels: Record<Key, TextPattern>): Record<Key, string | undefined> {
    const keys = Object.keys(labels) as Key[]
    const places = together(keys.map(key => this.#placesOf(labels[key])))
    const values = keys.map((key, index) => {
      const place = places[index]
      const next = this.phrases.findIndex((_, other) => place !== undefined && other > place && places.includes(other))
      const part = place === undefined ? undefined : this.phrases.slice(place, next < 0 ? undefined : next)
      return [key, part && valueAfter(labels[key], part)]
    })
    return Object.fromEntries(values) as Record<Key, string | undefined>
  }

  /** The rows of the table with these headers (at least two). Undefined if no line of the page has all of them. */
  rows<Key extends string>(heads: Record<Key, TextPattern>): Record<Key, string>[] | undefined {
    const keys = Object.keys(heads) as Key[]
    const [first = [], ...others] = keys.map(key => this.#placesOf(heads[key]).map(place => this.phrases[place]))
    const line = first
      .map(head => [head, ...others.map(places => places.find(other => head && other && onOneLine(other, head)))])
      .map(line => line.filter(head => head !== undefined))
      .find(line => line.length === keys.length)
    return (
      line &&
      tableBelow(line, this.phrases).map(
        cells => Object.fromEntries(keys.map((key, column) => [key, cells[column] ?? ''])) as Record<Key, string>,
      )
    )
  }

  /** The field with this accessible name, or else the one beside or below this text. */
  field(label: TextPattern): Phrase | undefined {
    const all = this.phrases.filter(({ role }) => fields.includes(role))
    const beside = this.#placesOf(label).map(place => {
      const own = this.phrases[place]
      const next = this.phrases.slice(place + 1).find(phrase => all.includes(phrase))
      return own && next && (onOneLine(next, own) || isRightBelow(next, own)) ? next : undefined
    })
    return all.find(({ name = '' }) => restAfter(label, name) === '') ?? beside.find(field => field !== undefined)
  }

  /** Whether an asterisk marks the field as required. */
  isStarred(label: TextPattern): boolean {
    const field = this.field(label)
    return (
      field !== undefined &&
      this.phrases.some(phrase => phrase !== field && /^\*|\*$/.test(phrase.text.trim()) && onOneLine(phrase, field))
    )
  }

  /** The phrases grouped into visual lines, in document order. */
  lines(): Phrase[][] {
    const lines: Phrase[][] = []
    for (const phrase of this.phrases) {
      const line = lines.at(-1)
      if (line?.every(other => onOneLine(phrase, other))) line.push(phrase)
      else lines.push([phrase])
    }
    return lines
  }

  /** Whether both pages have the same text in the same order. */
  says(other: Seen): boolean {
    const words = ({ phrases }: Seen): string => phrases.map(({ text }) => text).join('\n')
    return words(this) === words(other)
  }

  /** The page's alerts or status messages. */
  told(how: Told): string[] {
    return this.phrases.flatMap(({ told, text }) => (told === how && text !== '' ? [text] : []))
  }

  /** The text below `head`. With `beside`, only its column, which ends halfway between the two. */
  below(head: Phrase, beside?: Phrase): string {
    return joined(this.phrasesBelow(head, beside).map(({ text }) => text))
  }

  /** The phrases of that text. */
  phrasesBelow(head: Phrase, beside?: Phrase): Phrase[] {
    const middle = ({ box }: Phrase): number => box.x + box.width / 2
    const edge = beside && (middle(head) + middle(beside)) / 2
    const inColumn = (phrase: Phrase): boolean =>
      edge === undefined || !beside || middle(phrase) < edge === middle(head) < middle(beside)
    return this.phrases.filter(
      phrase => phrase.box.y >= head.box.y + head.box.height / 2 && phrase !== head && inColumn(phrase),
    )
  }

  /**
   * The clickable element with exactly this text; `beside` selects one by its line. Throws if several match and lead to
   * different places.
   */
  button(words: TextPattern, { beside }: { beside?: TextPattern } = {}): Phrase | undefined {
    const lines = beside === undefined ? undefined : this.#called(beside)
    const all = (
      lines ? this.phrases.filter(phrase => lines.some(line => onOneLine(phrase, line))) : this.phrases
    ).filter(
      ({ text, name = text, role, ref }) =>
        ref !== undefined && !fields.includes(role) && restAfter(words, name) === '',
    )
    const proper = all.filter(({ role }) => pressed.includes(role))
    const [first, ...others] = proper.length > 0 ? proper : all
    if (others.some(({ url, ref }) => (url ?? ref) !== (first?.url ?? first?.ref)))
      throw new Error(`the page has ${others.length + 1} buttons or links labelled ${String(words)}`)
    return first
  }

  /** The checkbox or radio button on the line that has this text. */
  tick(beside: TextPattern): Phrase | undefined {
    const lines = this.#called(beside)
    return this.phrases.find(
      phrase => ticked.includes(phrase.role) && phrase.ref !== undefined && lines.some(line => onOneLine(phrase, line)),
    )
  }

  /** A summary of the page for messages. It omits fields and tables, which may hold secrets. */
  headline(): string {
    const heads = this.phrases.filter(({ role }) => ['heading', 'button', 'tab', 'alert'].includes(role))
    const words = heads.map(({ text }) => text).filter(text => text !== '')
    return words.length > 0 ? `a page with ${words.slice(0, 8).join(' · ')}` : 'a page without headings'
  }

  #called(words: TextPattern): Phrase[] {
    return this.phrases.filter(({ text }) => restAfter(words, text) === '')
  }

  /** The indexes of the phrases that equal this text, or if there are none, of those that start with it. */
  #placesOf(words: TextPattern): number[] {
    const rests = this.phrases.map(({ text }, place) => ({ place, rest: restAfter(words, text) }))
    const alone = rests.filter(({ rest }) => rest === '')
    return (alone.length > 0 ? alone : rests.filter(({ rest }) => rest !== undefined)).map(({ place }) => place)
  }
}

/** The rest of `text` after `words`, or undefined if it does not start with them. */
function restAfter(words: TextPattern, text: string): string | undefined {
  const { source, flags } = typeof words === 'string' ? literal(words) : words
  const [said] = new RegExp(`^[\\s*]*(?:${source})`, `${flags.replace(/[giy]/g, '')}i`).exec(text) ?? []
  if (said === undefined) return undefined
  const rest = text.slice(said.length)
  // `Status` does not match `Statuses`, nor `Peer 1` `Peer 10`. It does match `Status: Active` and `StatusActive`.
  const goesOn = /^\p{Ll}/u.test(rest) || /\d\d/.test(said.slice(-1) + rest.slice(0, 1))
  // An asterisk marks a required field, and an arrow a menu.
  return goesOn ? undefined : rest.replace(/^[\s:：*▾▼⌄]+/, '')
}

function literal(words: string): RegExp {
  const escaped = words.trim().replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')
  return new RegExp(escaped.replace(/\s+/g, '\\s+'))
}

/** Picks one occurrence of each label. A menu often repeats the page's words, so the closest group wins. */
function together(places: number[][]): (number | undefined)[] {
  const [rarest = []] = places.filter(({ length }) => length > 0).toSorted((a, b) => a.length - b.length)
  const choices = rarest.map(center => {
    const chosen = places.map(all => all.toSorted((a, b) => Math.abs(a - center) - Math.abs(b - center))[0])
    return { chosen, spread: chosen.reduce<number>((sum, place) => sum + Math.abs((place ?? center) - center), 0) }
  })
  return choices.toSorted((a, b) => a.spread - b.spread)[0]?.chosen ?? places.map(() => undefined)
}

function valueAfter(label: TextPattern, [own, ...following]: readonly Phrase[]): string {
  if (!own) return ''
  const rest = restAfter(label, own.text) ?? ''
  const [first] = following
  const start = rest !== '' ? own : first && (onOneLine(first, own) || isRightBelow(first, own)) ? first : undefined
  const end = following.findIndex(phrase => !start || !onOneLine(phrase, start))
  return joined([rest, ...following.slice(0, end < 0 ? undefined : end).map(({ text }) => text)])
}

/** The cells of each row below a line of headers. */
function tableBelow(heads: Phrase[], page: readonly Phrase[]): string[][] {
  const [first] = heads
  if (!first) return []
  const line = page.filter(phrase => onOneLine(phrase, first))
  const lines: Cell[][] = []
  for (const phrase of page) {
    const column = heads.findIndex(head => head === headAbove(phrase, line))
    if (column < 0 || line.includes(phrase) || phrase.box.y < first.box.y) continue
    const row = lines.find(row => row.some(cell => onOneLine(cell.phrase, phrase)))
    if (row) row.push({ column, phrase })
    else lines.push([{ column, phrase }])
  }
  return rowsAmong(lines).map(row =>
    heads.map((_, column) => joined(row.filter(cell => cell.column === column).map(({ phrase }) => phrase.text))),
  )
}

interface Cell {
  column: number
  phrase: Phrase
}

/** The header of a phrase's column, which may be aligned left, right or centre. */
function headAbove({ box }: Phrase, line: Phrase[]): Phrase | undefined {
  const distance = ({ box: head }: Phrase): number => {
    const [left, right] = [box.x - head.x, box.x + box.width - head.x - head.width]
    return Math.min(Math.abs(left), Math.abs(right), Math.abs(left + right) / 2)
  }
  return line.filter(head => isAbove(head.box, box)).toSorted((a, b) => distance(a) - distance(b))[0]
}

/**
 * Keeps only real table rows, whose paths in the tree differ in just one index. Search boxes and other tables above or
 * below have different paths.
 */
function rowsAmong(lines: Cell[][]): Cell[][] {
  const alike = new Map<string, number>()
  const said = lines.filter(line => line.some(({ phrase }) => phrase.text !== ''))
  for (const line of said.filter(line => new Set(line.map(({ column }) => column)).size > 1))
    for (const pattern of patternsOf(placeOf(line))) alike.set(pattern, (alike.get(pattern) ?? 0) + 1)
  const [pattern] = [...alike].toSorted(([, a], [, b]) => b - a)[0] ?? []
  if (pattern === undefined) return []
  const depth = pattern.split('.').length
  return said.filter(line =>
    line.every(({ phrase: { path } }) => path.length > depth && patternsOf(path.slice(0, depth)).includes(pattern)),
  )
}

/** The path with each index in turn replaced by a wildcard, such as `1.*.0`. */
function patternsOf(place: number[]): string[] {
  return place.map((_, open) => place.map((number, index) => (index === open ? '*' : number)).join('.'))
}

/** The path of the nearest element that contains the entire line. */
function placeOf(line: Cell[]): number[] {
  const [first = [], ...others] = line.map(({ phrase }) => phrase.path)
  const end = first.findIndex((number, index) => others.some(path => path[index] !== number))
  return first.slice(0, end < 0 ? undefined : end)
}

function onOneLine({ box: a }: Phrase, { box: b }: Phrase): boolean {
  const shared = sharedHeight(a, b)
  return shared > 0 && shared >= Math.min(a.height, b.height) / 2
}

function isRightBelow({ box }: Phrase, { box: label }: Phrase): boolean {
  const gap = box.y - label.y - label.height
  return isAbove(label, box) && gap > -label.height / 2 && gap <= label.height
}

/** Whether `upper` starts no lower than `lower`, and they overlap horizontally. */
function isAbove(upper: Box, lower: Box): boolean {
  return upper.x < lower.x + lower.width && lower.x < upper.x + upper.width && upper.y <= lower.y
}
