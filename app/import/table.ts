// A document's tables as a reader sees them, whatever the file format.
import { oneLine, plain } from '../../reports/redact.ts'

export interface Cell {
  /** as it is displayed, without `removed` */
  text: string
  /** text that is struck out, or formatted as hidden */
  removed?: string
  /** why its text is unknown */
  unreadable?: string
  /** what it has besides its text, such as "a picture" */
  extra?: string
  isDate?: boolean
}

export interface Row {
  /** `sheet "Tests", row 4` */
  place: string
  /** A merged cell is the same object in each position that it covers. */
  cells: Cell[]
  omitted?: 'hidden' | 'deleted'
  followsEmptyRow?: boolean
}

export interface Table {
  /** `sheet "Tests"` */
  place: string
  /** what `--table` calls it */
  name: string
  rows: Row[]
  isHidden?: boolean
  /** in Word, the heading above it, and the paragraphs in between */
  heading?: string | undefined
  paragraphs?: string[]
}

/** Tells the user what was left out, changed or assumed, and where. */
export type Note = (what: string, where?: string) => void

/** Its message says what the user can do about it. */
export class NotImportable extends Error {
  override name = 'NotImportable'
}

export const mostRows = 10_000
/** Jira exports a column for each field of each project. */
export const mostColumns = 1000
export const mostCells = 1_000_000
export const tooManyCells =
  `has more than ${mostRows} rows, ${mostColumns} columns or ${mostCells} cells. ` + 'Copy the cases to a new file'

export function isTooLarge(rows: number, columns: number): boolean {
  return rows > mostRows || columns > mostColumns || rows * columns > mostCells
}

/** Without control characters, blank lines and the spaces around lines. */
export function tidied(text: string): string {
  return plain(text.replace(/[\v\f\u0085\u2028\u2029]/g, '\n'))
    .replace(/[\u00ad\u200b\u2060\ufffe\uffff]/g, '')
    .replace(/[^\S\n]/g, ' ')
    .normalize()
    .split('\n')
    .flatMap(line => line.trim() || [])
    .join('\n')
}

/** 10³ must not become 103. */
export function asSuperscript(text: string): string {
  return /^-?\d/.test(text) ? `^${text}` : text
}

/** Each merged cell once. */
export function filled(cells: Cell[]): Cell[] {
  return [...new Set(cells)].filter(({ text, removed, unreadable, extra }) => text || removed || unreadable || extra)
}

export function textOf(cells: Cell[] = []): string {
  return [...new Set(cells)].flatMap(({ text }) => text || []).join('\n')
}

/** The same for a header and its repetitions. */
export function wordsOf({ cells }: Row): string {
  return cells.map(({ text }) => text.toLowerCase()).join()
}

/** `A` for 0, `AA` for 26. */
export function letterOf(column: number): string {
  return (column < 26 ? '' : letterOf(Math.floor(column / 26) - 1)) + String.fromCodePoint(65 + (column % 26))
}

export function quoted(text: string): string {
  return `"${oneLine(text).replace(/^(.{40}).+/u, '$1…')}"`
}
