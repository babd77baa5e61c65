// Follows a history that is still being written, one complete line at a time.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { parseHistory, type HistoryEvent } from './history.ts'

export class HistoryTail {
  readonly #file: number
  readonly #marks: string[] | undefined
  #position: number
  /** the start of a line that is not complete yet */
  #rest: Buffer = Buffer.alloc(0)
  /** true while the position may be in the middle of a line */
  #torn: boolean

  /**
   * Starts at the first line, or with `last`, that many bytes before the current end. With `types` or `probes`, lines
   * that name none of them are not even parsed.
   */
  constructor(
    path: string,
    { last = Infinity, types, probes }: { last?: number; types?: HistoryEvent['type'][]; probes?: string[] } = {},
  ) {
    const marks = [types?.map(type => `"type":"${type}"`), probes?.map(probe => `"probe":"${probe}"`)]
    this.#marks = types || probes ? marks.flatMap(some => some ?? []) : undefined
    this.#file = openSync(path, 'r')
    this.#position = Math.max(0, fstatSync(this.#file).size - last)
    this.#torn = this.#position > 0
  }

  /** The number of bytes written since the last `read()`. */
  get unread(): number {
    return Math.max(0, fstatSync(this.#file).size - this.#position)
  }

  /**
   * The events written since the last call, reading at most `most` bytes. Malformed lines are skipped here, and
   * reported when the history is judged.
   */
  read(most = Infinity): HistoryEvent[] {
    const { unread } = this
    if (unread === 0) return []
    const part = Buffer.allocUnsafe(Math.min(unread, most))
    const length = readSync(this.#file, part, 0, part.length, this.#position)
    this.#position += length
    const bytes = Buffer.concat([this.#rest, part.subarray(0, length)])
    const end = bytes.lastIndexOf('\n') + 1
    this.#rest = bytes.subarray(end)
    if (end === 0) return []
    const begin = this.#torn ? bytes.indexOf('\n') + 1 : 0
    this.#torn = false
    const lines = bytes.toString('utf8', begin, end)
    const marks = this.#marks
    if (!marks) return eventsIn(lines)
    return lines.split('\n').flatMap(line => (marks.some(mark => line.includes(mark)) ? eventsIn(`${line}\n`) : []))
  }

  close(): void {
    closeSync(this.#file)
  }
}

function eventsIn(lines: string): HistoryEvent[] {
  try {
    return parseHistory(lines)
  } catch {
    return lines.split('\n').flatMap(line => {
      try {
        return parseHistory(`${line}\n`)
      } catch {
        return []
      }
    })
  }
}
