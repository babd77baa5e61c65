// Follows a history that is still being written, whole line by whole line.
import { closeSync, fstatSync, openSync, readSync } from 'node:fs'
import { parseHistory, type HistoryEvent } from './history.ts'

export class HistoryTail {
  readonly #file: number
  #position: number
  /** what began a line that has not ended */
  #rest: Buffer = Buffer.alloc(0)
  /** until the first line ends: it may be the end of one */
  #torn: boolean

  /** From the first line on, or of what is there now only the last so many bytes. */
  constructor(path: string, { last = Infinity } = {}) {
    this.#file = openSync(path, 'r')
    this.#position = Math.max(0, fstatSync(this.#file).size - last)
    this.#torn = this.#position > 0
  }

  /** How many bytes have come since the last call. */
  get unread(): number {
    return Math.max(0, fstatSync(this.#file).size - this.#position)
  }

  /**
   * The events that have come since the last call, or of many only those in the next so many bytes. A line that is no
   * event is left out: judging says what is wrong.
   */
  read(most = Infinity): HistoryEvent[] {
    const part = Buffer.allocUnsafe(Math.min(this.unread, most))
    const length = readSync(this.#file, part, 0, part.length, this.#position)
    this.#position += length
    const bytes = Buffer.concat([this.#rest, part.subarray(0, length)])
    const end = bytes.lastIndexOf('\n') + 1
    this.#rest = bytes.subarray(end)
    if (end === 0) return []
    const begin = this.#torn ? bytes.indexOf('\n') + 1 : 0
    this.#torn = false
    return eventsIn(bytes.toString('utf8', begin, end))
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
