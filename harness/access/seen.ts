// A page as a person sees it: its words, what stands beside a label, and tables by their heads, whatever they are made
// of.
import type { Page } from 'playwright-core'
import { fields, joined, phrasesOn, pressed, ticked, type Box, type Phrase, type Told } from './phrases.ts'

/**
 * Words on a page. Letter case and blanks do not matter, nor does a colon behind a label or a star beside it. An expression
 * stands for several ways to say it: `/停用|禁用|Disabled/`.
 */
export type TextPattern = string | RegExp

/** The page as it is now. */
export async function readPage(page: Page, options: { signal: AbortSignal; timeout: number }): Promise<Seen> {
  return new Seen(await phrasesOn(page, options))
}

export class Seen {
  /** in the order of the page */
  readonly phrases: readonly Phrase[]

  constructor(phrases: Phrase[]) {
    this.phrases = phrases
  }

  /** Whether these words stand somewhere by themselves. */
  shows(words: TextPattern): boolean {
    return this.phrases.some(({ text }) => restAfter(words, text) === '')
  }

  /**
   * What stands beside each label, or else right below it, up to the next of these labels. '' where nothing does,
   * undefined where the label itself is not to be seen.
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

  /** The rows below two heads or more, by column. Undefined where no line of the page has all of these heads. */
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

  /** The field of this name, or else the one that stands beside or below these words. */
  field(label: TextPattern): Phrase | undefined {
    const all = this.phrases.filter(({ role }) => fields.includes(role))
    const beside = this.#placesOf(label).map(place => {
      const own = this.phrases[place]
      const next = this.phrases.slice(place + 1).find(phrase => all.includes(phrase))
      return own && next && (onOneLine(next, own) || isRightBelow(next, own)) ? next : undefined
    })
    return all.find(({ name = '' }) => restAfter(label, name) === '') ?? beside.find(field => field !== undefined)
  }

  /** Whether a star beside that field says that it has to be filled in. */
  isStarred(label: TextPattern): boolean {
    const field = this.field(label)
    return (
      field !== undefined &&
      this.phrases.some(phrase => phrase !== field && /^\*|\*$/.test(phrase.text.trim()) && onOneLine(phrase, field))
    )
  }

  /** What stands beside each other, in the order of the page. */
  lines(): Phrase[][] {
    const lines: Phrase[][] = []
    for (const phrase of this.phrases) {
      const line = lines.at(-1)
      if (line?.[0] && onOneLine(phrase, line[0])) line.push(phrase)
      else lines.push([phrase])
    }
    return lines
  }

  /** Whether it has the same words as that one, in the same order. */
  says(other: Seen): boolean {
    const words = ({ phrases }: Seen): string => phrases.map(({ text }) => text).join('\n')
    return words(this) === words(other)
  }

  /** What the page says by itself: its complaints, or what it says is done. */
  told(how: Told): string[] {
    return this.phrases.flatMap(({ told, text }) => (told === how && text !== '' ? [text] : []))
  }

  /** What stands below a word, down to the end of the page or of its column: up to half way to the word beside it. */
  below(head: Phrase, beside?: Phrase): string {
    const middle = ({ box }: Phrase): number => box.x + box.width / 2
    const edge = beside && (middle(head) + middle(beside)) / 2
    const inColumn = (phrase: Phrase): boolean =>
      edge === undefined || !beside || middle(phrase) < edge === middle(head) < middle(beside)
    return joined(
      this.phrases
        .filter(phrase => phrase.box.y >= head.box.y + head.box.height / 2 && phrase !== head && inColumn(phrase))
        .map(({ text }) => text),
    )
  }

  /**
   * What bears just these words and can be pressed; of several, the one on a line with `beside`. Throws where several
   * things do that lead to different places.
   */
  button(words: TextPattern, { beside }: { beside?: TextPattern } = {}): Phrase | undefined {
    const lines = beside === undefined ? undefined : this.#placesOf(beside).flatMap(place => this.phrases[place] ?? [])
    const all = (
      lines ? this.phrases.filter(phrase => lines.some(line => onOneLine(phrase, line))) : this.phrases
    ).filter(
      ({ text, name = text, role, ref }) =>
        ref !== undefined && !fields.includes(role) && restAfter(words, name) === '',
    )
    const proper = all.filter(({ role }) => pressed.includes(role))
    const [first, ...others] = proper.length > 0 ? proper : all
    if (others.some(({ url, ref }) => (url ?? ref) !== (first?.url ?? first?.ref)))
      throw new Error(`the page has ${others.length + 1} things to press that say ${String(words)}`)
    return first
  }

  /** What is ticked to choose the line that these words stand on. */
  tick(beside: TextPattern): Phrase | undefined {
    const lines = this.#placesOf(beside).flatMap(place => this.phrases[place] ?? [])
    return this.phrases.find(
      phrase => ticked.includes(phrase.role) && phrase.ref !== undefined && lines.some(line => onOneLine(phrase, line)),
    )
  }

  /** What the page is about, for messages. Never what stands in its fields and tables: that may be secret. */
  headline(): string {
    const heads = this.phrases.filter(({ role }) => ['heading', 'button', 'tab', 'alert'].includes(role))
    const words = heads.map(({ text }) => text).filter(text => text !== '')
    return words.length > 0 ? `a page with ${words.slice(0, 8).join(' · ')}` : 'a page without headings'
  }

  /** The places of these words by themselves; where there is none, those of lines that begin with them. */
  #placesOf(words: TextPattern): number[] {
    const rests = this.phrases.map(({ text }, place) => ({ place, rest: restAfter(words, text) }))
    const alone = rests.filter(({ rest }) => rest === '')
    return (alone.length > 0 ? alone : rests.filter(({ rest }) => rest !== undefined)).map(({ place }) => place)
  }
}

/** What follows the words at the beginning of a text; undefined where it does not begin with them. */
function restAfter(words: TextPattern, text: string): string | undefined {
  const { source, flags } = typeof words === 'string' ? literal(words) : words
  const [said] = new RegExp(`^[\\s*]*(?:${source})`, `${flags.replace(/[giy]/g, '')}i`).exec(text) ?? []
  if (said === undefined) return undefined
  const rest = text.slice(said.length)
  // `Status` is no label in `Statuses`, nor `Peer 1` in `Peer 10`; it is one in `Status: Active` and in `StatusActive`.
  const goesOn = /^\p{Ll}/u.test(rest) || /\d\d/.test(said.slice(-1) + rest.slice(0, 1))
  // A star marks what has to be filled in, an arrow what opens a menu.
  return goesOn ? undefined : rest.replace(/^[\s:：*▾▼⌄]+/, '')
}

function literal(words: string): RegExp {
  const escaped = words.trim().replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&')
  return new RegExp(escaped.replace(/\s+/g, '\\s+'))
}

/**
 * One place for each label. A menu often has the same words as the page below it: those places count that stand closest
 * together.
 */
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

/** By column, the text of each row below a line of heads. */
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

/** A column's texts may begin, end or be centred with its head. */
function headAbove({ box }: Phrase, line: Phrase[]): Phrase | undefined {
  const distance = ({ box: head }: Phrase): number => {
    const [left, right] = [box.x - head.x, box.x + box.width - head.x - head.width]
    return Math.min(Math.abs(left), Math.abs(right), Math.abs(left + right) / 2)
  }
  return line.filter(head => isAbove(head.box, box)).toSorted((a, b) => distance(a) - distance(b))[0]
}

/**
 * The rows of a table are built alike: only one number tells their places in the page apart. What stands above or below
 * them, as boxes for a search or another table, is placed otherwise.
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

/** `1.*.0` and the like: the place with each of its numbers left open. */
function patternsOf(place: number[]): string[] {
  return place.map((_, open) => place.map((number, index) => (index === open ? '*' : number)).join('.'))
}

/** Of what holds all of a line. */
function placeOf(line: Cell[]): number[] {
  const [first = [], ...others] = line.map(({ phrase }) => phrase.path)
  const end = first.findIndex((number, index) => others.some(path => path[index] !== number))
  return first.slice(0, end < 0 ? undefined : end)
}

function onOneLine({ box: a }: Phrase, { box: b }: Phrase): boolean {
  const shared = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return shared > 0 && shared >= Math.min(a.height, b.height) / 2
}

function isRightBelow({ box }: Phrase, { box: label }: Phrase): boolean {
  const gap = box.y - label.y - label.height
  return isAbove(label, box) && gap > -label.height / 2 && gap <= label.height
}

/** They share a part of the page's width. */
function isAbove(upper: Box, lower: Box): boolean {
  return upper.x < lower.x + lower.width && lower.x < upper.x + upper.width && upper.y <= lower.y
}
