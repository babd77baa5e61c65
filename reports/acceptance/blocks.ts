// The pages to sign as plain data, so that the HTML, the PDF and the Word file have the same content.
import type { Markup } from '../html/markup.ts'
import type { Tone } from '../html/words.ts'
import type { Picture } from './picture.ts'
import type { Shot } from './printed-picture.ts'

export type Block =
  | { kind: 'title'; above: string; title: string; logo: Picture | undefined }
  | { kind: 'heading'; text: string; level: 2 | 3; startsPage?: true; closes?: true }
  | { kind: 'text'; lines: Cell; framed?: true }
  | { kind: 'verdict'; tone: Tone; decision: string; lead: string }
  | { kind: 'facts'; columns: 1 | 2; facts: [name: string, value: Cell][] }
  | { kind: 'figures'; figures: { name: string; value: string; more?: string }[] }
  | { kind: 'list'; items: Cell[] }
  | Table
  /** a drawing, which the Word file leaves out */
  | { kind: 'chart'; markup: Markup }
  /** boxes to tick by hand */
  | { kind: 'choices'; choices: string[] }
  | { kind: 'digest' }

export interface Table {
  kind: 'table'
  /** `width` is in percent. A table whose heads are all empty has no head row. */
  columns: [head: string, width: number][]
  /** A row with fewer cells belongs to the row above, and its last cell takes the remaining width. */
  rows: Cell[][]
  look?: 'signing' | 'case'
}

/** Lines below each other. `undefined`, `false` and `''` are left out. */
export type Cell = (Line | string | undefined | false)[]

export interface Line {
  /** in bold, before the text */
  label?: string
  text: string
  /** `blank` is a line to fill in by hand, `box` a box to tick, and `output` what a node printed */
  style?: 'strong' | 'small' | 'mono' | 'blank' | 'box' | 'output'
  /** the text is its caption */
  picture?: Shot
  /** adds the sign of a result */
  tone?: Tone
}

export const box: Cell = [{ text: '', style: 'box' }]

/** Keeps the line breaks of a text that a person wrote. */
export function typedLines(text = ''): string[] {
  return text.trim().split('\n')
}

export function linesIn(cell: Cell): Line[] {
  return cell.flatMap(line => (line ? (typeof line === 'string' ? { text: line } : line) : []))
}

export function small(text: string | undefined): Line | undefined {
  return text ? { text, style: 'small' } : undefined
}

/** A line for each text, or one to fill in by hand. */
export function orBlank(texts: string | string[] | undefined): Cell {
  const lines = [texts ?? []].flat().flatMap(typedLines)
  return lines.some(Boolean) ? lines : [{ text: '', style: 'blank' }]
}

export function heading(text: string): Block {
  return { kind: 'heading', text, level: 2 }
}

export function pageHeading(text: string): Block {
  return { kind: 'heading', text, level: 2, startsPage: true }
}

/** All that follows it stays on one page. Word cannot express that, and starts a new page. */
export function closingHeading(text: string): Block {
  return { kind: 'heading', text, level: 2, startsPage: true, closes: true }
}

export function subheading(text: string): Block {
  return { kind: 'heading', text, level: 3 }
}

export function paragraph(...lines: Cell): Block {
  return { kind: 'text', lines }
}
