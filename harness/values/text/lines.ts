// The lines of an output, with the place of each word on a terminal.
import { library } from '../libraries.ts'

/** Terminal columns from `start` up to, but without, `end`. */
export interface Span {
  start: number
  end: number
}

export interface Word extends Span {
  text: string
}

export interface Line {
  text: string
  words: Word[]
  /** the runs of words that only single spaces separate */
  phrases: Word[]
  /** whether it is only drawn: dashes, or the border of a box */
  isRule: boolean
}

const tabStop = 8

export function lineOf(text: string): Line {
  const words: Word[] = []
  let column = 0
  for (const [part] of text.matchAll(/\t|[^\S\t]+|\S+/g)) {
    const start = column
    column += part === '\t' ? tabStop - (column % tabStop) : widthOf(part)
    if (part.trim() !== '') words.push({ text: part, start, end: column })
  }
  const isRule = /^[-=_~*+|:\s\u2500-\u257F]*$/.test(text) && /[-=_~*─━═]{3}/.test(text)
  return { text, words, phrases: phrasesOf(words), isRule }
}

/** The words in groups that only single spaces separate. */
export function runsOf(words: Word[]): Word[][] {
  const runs: Word[][] = []
  for (const [at, word] of words.entries()) {
    if (words[at - 1]?.end === word.start - 1) runs.at(-1)!.push(word)
    else runs.push([word])
  }
  return runs
}

export const phrasesOf = (words: Word[]): Word[] =>
  runsOf(words).map(run => ({ text: run.map(word => word.text).join(' '), start: run[0]!.start, end: run.at(-1)!.end }))

export const textsOf = (line: Line): string[] => line.phrases.map(phrase => phrase.text)

export function widthOf(text: string): number {
  if (/^[ -~]*$/.test(text)) return text.length
  // Splitting a long text into characters takes more than linear time.
  return (text.match(/.{1,200}/gsu) ?? []).reduce((sum, piece) => sum + library('string-width').default(piece), 0)
}

export const isBlank = (line: Line | undefined): boolean => line === undefined || line.words.length === 0

export const isText = (line: Line | undefined): line is Line & { isRule: false } =>
  line !== undefined && !isBlank(line) && !line.isRule

export const indentOf = (line: Line): number => line.words[0]?.start ?? 0

export const endsWithColon = (line: Line | undefined): boolean =>
  /[:：]$/.test(line?.words.at(-1)?.text.slice(-1) ?? '')

/** Whether it has a colon or an equals sign as a label has it. */
export const hasLabel = (line: Line): boolean => /[:：=](?:\s|$)/.test(line.text)

export const tidy = (text: string): string => text.trim().replaceAll(/\s+/g, ' ')

export const joined = (parts: { text: string }[]): string => tidy(parts.map(part => part.text).join(' '))

export const hasLetterOrDigit = (text: string): boolean => /[\p{L}\p{N}]/u.test(text)

export const overlap = (a: Span, b: Span): boolean => a.start < b.end && b.start < a.end

/** Of spans in their order, the first that ends after a column, or their number if none does. */
export function firstEndingAfter(spans: Span[], column: number): number {
  let [low, high] = [0, spans.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (spans[middle]!.end > column) high = middle
    else low = middle + 1
  }
  return low
}

/** The index of the first line from `start` on that does not pass the test. */
export function endOfRun(lines: Line[], start: number, test: (line: Line, index: number) => boolean): number {
  let end = start
  while (end < lines.length && test(lines[end]!, end)) end++
  return end
}

/** A heading without what is drawn around it, as in `*** 1. row ***`, `[server]`, `# Replication` or `Nodes:`. */
export function undecorated(text: string): string {
  const drawn = /[-=_~*+|#<>\s●•\u2500-\u257F]/
  let [start, end] = [0, text.length]
  while (start < end && drawn.test(text[start]!)) start++
  while (end > start && drawn.test(text[end - 1]!)) end--
  return tidy(
    text
      .slice(start, end)
      .replace(/^\[([^\]]*)\]$/, '$1')
      .replace(/[:：]$/, ''),
  )
}
