// Gives access to a history of any length: its outline stays in memory, and samples and operations are read on demand.
import { setFlagsFromString } from 'node:v8'
import { byTime, eventsOf, HistoryError, type History, type HistoryEvent } from './history.ts'
import { blocksOf } from './lines.ts'
import { isInOutline, outlineOf, type Outline, type OutlineEvent } from './outline.ts'
import { registerLineReader } from './register-lines.ts'

/**
 * A history that may not fit in memory. Read one scenario at a time with `between`, keep only what you derive from its
 * events, and do not keep the events.
 */
export interface HistoryReader {
  /** all events except samples and operations, sorted by time */
  readonly outline: Outline
  /** the number of all events */
  readonly length: number
  /** the time of the last event; 0 if there is none */
  readonly lastT: number
  /** All events from `from` to `to` inclusive, sorted by time. Those of the outline are the same objects as there. */
  between(from: number, to: number): History
  /** All events in order of time, in parts of a few megabytes. */
  parts(): Iterable<History>
}

/** Whatever reads a whole run also takes its events as a list. */
export type HistorySource = History | HistoryReader

export function readerOf(source: HistorySource): HistoryReader {
  if ('outline' in source) return source
  return {
    outline: outlineOf(source),
    length: source.length,
    lastT: source.at(-1)?.t ?? 0,
    between: (from, to) => source.filter(({ t }) => t >= from && t <= to),
    parts: () => [source],
  }
}

/** Up to this many characters, a file's events stay in memory, so that it is parsed only once. */
const usualKeptLength = 16_000_000
/** A part has about this many blocks of 64 KiB. */
const blocksInPart = 32

/** A stretch of the file. Its times may overlap those of others, because flight records are appended late. */
interface IndexedBlock {
  from: number
  to: number
  length: number
  outline: OutlineEvent[]
  /** its events, while they are in memory */
  events: HistoryEvent[] | undefined
  read: () => HistoryEvent[]
}

/** A history file, which may be gzipped. It has the same events as `readHistory` gives, and throws the same errors. */
export class HistoryFile implements HistoryReader {
  outline: Outline = []
  length = 0
  lastT = 0
  readonly #path: string
  readonly #blocks: IndexedBlock[] = []
  /** A short history, or one with a single scenario, gains nothing from being read again. */
  #keepsAll = true

  constructor(path: string, { keptLength = usualKeptLength } = {}) {
    this.#path = path
    const readRegisterLine = registerLineReader()
    let [lineCount, textLength, scenarios] = [0, 0, 0]
    for (const { text, reread } of blocksOf(path)) {
      const lines = text.split('\n')
      const source = { path, linesBefore: lineCount, readRegisterLine }
      const block = indexed(eventsOf(lines, source), () => eventsOf(reread().split('\n'), source))
      this.#blocks.push(block)
      lineCount += lines.length - 1
      textLength += text.length
      scenarios += block.outline.filter(event => event.type === 'scenario' && event.phase === 'begin').length
      if (!this.#keepsAll) block.events = undefined
      else if (scenarios > 1 && textLength > keptLength) this.#keepNothing()
    }
    this.#summarize()
  }

  between(from: number, to: number): History {
    return this.#select(from, to, ({ t }) => t >= from && t <= to)
  }

  *parts(): Generator<History> {
    const starts = this.#blocks.map(({ from }) => from).sort((a, b) => a - b)
    let from = -Infinity
    for (let next = blocksInPart; from < Infinity; next += blocksInPart) {
      const until = starts[next] ?? Infinity
      yield this.#select(from, until, ({ t }) => t >= from && t < until)
      from = until
    }
  }

  /** Adds events that the caller has appended to the file since it was opened. */
  add(...events: OutlineEvent[]): void {
    this.#blocks.push(indexed(events, () => events))
    this.#summarize()
  }

  #keepNothing(): void {
    this.#keepsAll = false
    for (const block of this.#blocks) block.events = undefined
    // Otherwise V8 lets the events of finished scenarios pile up to four times the memory that is in use.
    setFlagsFromString('--heap-growing-percent=30')
  }

  #summarize(): void {
    this.outline = this.#blocks.flatMap(({ outline }) => outline).sort(byTime)
    this.length = this.#blocks.reduce((sum, { length }) => sum + length, 0)
    this.lastT = this.length === 0 ? 0 : this.#blocks.reduce((last, { to }) => Math.max(last, to), -Infinity)
  }

  /** The blocks of one call stay in memory until the next, which often needs some of them again. */
  #select(from: number, to: number, isWanted: (event: HistoryEvent) => boolean): History {
    const selected: HistoryEvent[] = []
    for (const block of this.#blocks) {
      if (block.to >= from && block.from <= to) {
        block.events ??= this.#readAgain(block)
        for (const event of block.events) if (isWanted(event)) selected.push(event)
      } else if (!this.#keepsAll) block.events = undefined
    }
    return selected.sort(byTime)
  }

  #readAgain({ read, length, outline }: IndexedBlock): HistoryEvent[] {
    const events = read()
    if (events.length !== length) throw new HistoryError(`${this.#path} changed while it was being read`)
    let next = 0
    return events.map(event => (isInOutline(event) ? (outline[next++] ?? event) : event))
  }
}

function indexed(events: HistoryEvent[], read: IndexedBlock['read']): IndexedBlock {
  return {
    from: events.reduce((first, { t }) => Math.min(first, t), Infinity),
    to: events.reduce((last, { t }) => Math.max(last, t), -Infinity),
    length: events.length,
    outline: events.filter(isInOutline),
    events,
    read,
  }
}
