// Prepares evidence for a report: only the lines and pixels that were judged, and links to the whole files.
import { closeSync, openSync, readFileSync, readSync, realpathSync, statSync } from 'node:fs'
import { resolve, sep } from 'node:path'
import type { Evidence } from '../harness/history/history.ts'
import { headingsAbove } from '../harness/values/text/headings-above.ts'
import { croppedPng } from './cropped-png.ts'

export type Exhibit = { title: string; path: string; bytes: number } & (
  | { kind: 'lines'; lines: NumberedLine[] }
  /** a text that was judged as a whole */
  | { kind: 'text'; head: string; tail: string; leftOutBytes: number }
  | { kind: 'picture'; dataUri: string; isCropped: boolean }
  /** listed by name; `linked` unless a browser might run its content */
  | { kind: 'file'; linked: boolean; why: string }
)

/** A line that an assertion judged, or its heading. */
export interface NumberedLine {
  /** from 1 */
  number: number
  text: string
  judged: boolean
}

const shownHeadBytes = 14_000
const shownTailBytes = 6000
/** The budget for all pictures of a report, so that it fits in an email. */
const picturesBytes = 6_000_000

const pictureTypes = new Set(['image/png', 'image/jpeg', 'image/webp'])
/** What a browser opens as text, picture or download, and never runs. */
const harmless = /\.(txt|log|json|jsonl|csv|png|jpe?g|webp|pcap|pcapng|zip|gz)$/i

/** Reads evidence from one run's folder. Pictures are embedded until their budget is used up. */
export class Exhibits {
  readonly folder: string
  #leftBytes: number

  constructor(folder: string, budgetBytes: number = picturesBytes) {
    this.#leftBytes = budgetBytes
    this.folder = realpathSync(folder)
  }

  read(evidence: Evidence): Exhibit {
    const { title, path, contentType } = evidence
    const file = this.resolve(path)
    if (file === undefined) return this.link(evidence)
    const bytes = statSync(file).size
    if (pictureTypes.has(contentType)) return this.#picture(file, evidence)
    if (evidence.isJudgedWhole) return { title, path, bytes, kind: 'text', ...excerpt(file, bytes) }
    const lines = judgedIn(file, evidence)
    return lines.length > 0 ? { title, path, bytes, kind: 'lines', lines } : this.link(evidence)
  }

  /** Lists the file without its content. */
  link({ title, path }: Evidence): Exhibit {
    const file = this.resolve(path)
    if (file === undefined) return { title, path, bytes: 0, kind: 'file', linked: false, why: 'this file is missing' }
    const linked = harmless.test(path)
    const why = linked ? '' : 'not linked, because a browser might run it'
    return { title, path, bytes: statSync(file).size, kind: 'file', linked, why }
  }

  #picture(file: string, evidence: Evidence): Exhibit {
    const { title, path, contentType, crops } = evidence
    const whole = readFileSync(file)
    const shown = crops ? croppedPng(whole, crops) : whole
    const listed = { title, path, bytes: whole.length, kind: 'file', linked: harmless.test(path) } as const
    if (!shown) return { ...listed, why: '' }
    if (shown.length > this.#leftBytes) return { ...listed, why: 'not embedded, to keep the report small' }
    this.#leftBytes -= shown.length
    const dataUri = `data:${contentType};base64,${shown.toString('base64')}`
    return { title, path, bytes: whole.length, kind: 'picture', dataUri, isCropped: crops !== undefined }
  }

  /** The real path of the file, or undefined if it is missing or outside the run's folder. */
  resolve(path: string): string | undefined {
    try {
      const file = realpathSync(resolve(this.folder, path))
      return file.startsWith(this.folder + sep) && statSync(file).isFile() ? file : undefined
    } catch {
      return undefined
    }
  }
}

export function pictureDataOf({ dataUri }: { dataUri: string }): Buffer {
  return Buffer.from(dataUri.slice(dataUri.indexOf(',') + 1), 'base64')
}

export function textIn({ head, tail }: Exhibit & { kind: 'text' }): string {
  return [head, tail].filter(Boolean).join('\n…\n')
}

/** Only the judged lines, each after its number. */
export function judgedLinesOf(exhibit: Exhibit): string[] {
  const lines = exhibit.kind === 'lines' ? exhibit.lines : []
  return lines.filter(({ judged }) => judged).map(sayLine)
}

export function sayLine({ number, text }: NumberedLine): string {
  return `${String(number).padStart(3)}  ${text}`
}

/** For outputs without pictures: the path of each file, followed by its judged lines. */
export function quotedEvidence(evidence: Evidence[], folder: string): string[] {
  return evidence.flatMap(one => [one.path, ...(one.judgedLines ? judgedLinesOf(new Exhibits(folder).read(one)) : [])])
}

const mostJudgedLines = 40
const longestLine = 2000

function judgedIn(file: string, { judgedLines = [] }: Evidence): NumberedLine[] {
  if (judgedLines.length === 0) return []
  const lines = readFileSync(file, 'utf8').trimEnd().split(/\r*\n/)
  const judged = judgedLines.slice(0, mostJudgedLines).map(number => number - 1)
  const shown = new Set([...judged, ...headingsAbove(lines, judged)])
  return lines.flatMap((line, index) => {
    if (!shown.has(index)) return []
    const text = line.length > longestLine ? `${line.slice(0, longestLine)}…` : line
    return { number: index + 1, text, judged: judgedLines.includes(index + 1) }
  })
}

function excerpt(file: string, bytes: number): { head: string; tail: string; leftOutBytes: number } {
  const leftOutBytes = bytes - shownHeadBytes - shownTailBytes
  if (leftOutBytes <= 0) return { head: readFileSync(file, 'utf8'), tail: '', leftOutBytes: 0 }
  const descriptor = openSync(file, 'r')
  try {
    const part = (position: number, length: number): string => {
      const buffer = Buffer.alloc(length)
      readSync(descriptor, buffer, 0, length, position)
      return buffer.toString('utf8')
    }
    return { head: part(0, shownHeadBytes), tail: part(bytes - shownTailBytes, shownTailBytes), leftOutBytes }
  } finally {
    closeSync(descriptor)
  }
}
