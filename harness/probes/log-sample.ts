// Turns the log output of a node into a sample: dated lines, error lines, and the time that each log covers.
import { sinceStart, type RunClock } from '../time/clock.ts'
import { sayMs } from '../time/duration.ts'
import {
  fatalPatternIn,
  errorPriority,
  lineCharacters,
  type LogLine,
  type LogLists,
  type ProductLog,
  type RawLine,
} from '../logs.ts'
import { displayed } from '../text/displayed-text.ts'
import type { ClockOffset } from './clock-offset.ts'
import { rounded } from './samples.ts'
import { unlessSlow } from '../text/user-pattern.ts'

/** The most distinct lines per node in the history. The rest are counted, and kept only in the evidence file. */
const maxErrorLines = 1000

/** The period that one log covers, in ms since the run's start, and its line counts. */
export interface LogSpan {
  /** `journal`, or the file's path */
  log: string
  from: number
  to: number
  lines: number
  /** lines that exceeded the fetch limit, or that journald suppressed */
  dropped: number
  /** lines per second just before the scenario */
  usualPerSecond?: number
  /** why it could not be read */
  error?: string
  /** with `error`: the check is listed as not checked, and is not unknown */
  notFound?: true
}

/** A distinct log line. `t` and `last` are the times of its first and last occurrence. */
export interface ToldLine {
  t: number
  last: number
  log: string
  program: string
  priority: number
  text: string
  times: number
}

export interface LogSample {
  /** the start of the scenario, from which the logs should be complete */
  since: number
  /** when the machine booted; logs kept only in memory start there */
  startedAt: number
  logs: LogSpan[]
  /** lines with priority `err` or worse, and lines that match a fatal pattern */
  told: ToldLine[]
  /** the number of further distinct lines omitted from `told` */
  more: number
  /** it is a witness or a proxy that has none of the product's logs */
  noProductLog?: true
}

export interface Mark {
  wallNs: string
  /** the journal's newest entry, and the node's clocks: together they date lines despite a clock jump */
  cursor?: string | null
  clocks?: { boot: string; bootedMs: number }
  files: Record<string, [inode: number, size: number, checksum?: number] | null>
  /** by log */
  usualPerSecond: Record<string, number>
}

interface Header {
  wallMs: number
  ns: string
  startedNs: string
  logs: { log: string; dropped: number; error?: string; firstWallMs?: number | null; anew?: boolean }[]
}

export interface DatedLine extends LogLine {
  log: string
  /** the time of the previous line if this one has none */
  t: number
}

/** Parses the output of logs.py, and converts each line's time to the run's clock. */
export function readLogs(
  text: string,
  {
    product,
    clock,
    offset,
    since,
    usual,
  }: { product: ProductLog; clock: RunClock; offset: ClockOffset; since: number; usual?: Mark['usualPerSecond'] },
): { sample: LogSample; lines: DatedLine[] } {
  const [header, ...raw] = text
    .trim()
    .split('\n')
    .map(line => JSON.parse(line) as unknown) as [Header, ...RawLine[]]
  const here = (ns: string): number => sinceStart(clock, BigInt(ns) - offset.offsetNs)
  const readAt = here(header.ns)
  const fromWall = (wallMs: number): number => rounded(readAt - (header.wallMs - wallMs))
  const lines = header.logs.flatMap(({ log }) =>
    datedLines(raw.filter(line => line.log === log).flatMap(asDisplayed), product, fromWall, since),
  )
  const logs = header.logs.map(({ log, dropped, firstWallMs, anew, ...read }): LogSpan => {
    const own = lines.filter(line => line.log === log)
    const isCut = raw.some(line => line.log === log && line.text.length >= lineCharacters)
    // Without dates, nothing shows how much is gone. A reboot explains a new file, and the check says so.
    const isLost = anew && own[0]?.wallMs === null && here(header.startedNs) <= since
    const error = read.error ?? (isCut ? unread.cut : isLost ? unread.lost : undefined)
    // A replaced file starts at its first line, and a journal at its oldest entry.
    const begins = anew ? (own[0]?.t ?? readAt) : typeof firstWallMs === 'number' ? fromWall(firstWallMs) : since
    const suppressed = own.reduce((sum, line) => sum + suppressedBy(line), 0)
    return {
      log,
      from: rounded(Math.max(since, begins)),
      to: rounded(readAt),
      lines: own.length,
      dropped: dropped + suppressed,
      // A file that is new may continue one that was rotated.
      ...(usual && { usualPerSecond: usual[log] ?? Math.max(0, ...Object.values(usual)) }),
      ...(error === undefined ? {} : { error }),
    }
  })
  const told = distinctLines(lines.filter(line => isErrorLine(line, product.lists)))
  return {
    sample: {
      since: rounded(since),
      startedAt: rounded(here(header.startedNs)),
      logs,
      told: told.slice(0, maxErrorLines),
      more: Math.max(0, told.length - maxErrorLines),
    },
    lines: lines.toSorted((a, b) => a.t - b.t),
  }
}

const unread = {
  cut: `a line has more than ${lineCharacters} characters`,
  lost: 'it was emptied, compressed or moved away during the scenario',
}

/** What a carriage return overwrites was visible too, so each part is a line. */
function asDisplayed(line: RawLine): RawLine[] {
  return line.text.split(/\r(?=[^\r\n])/).map(part => ({ ...line, text: displayed(part) }))
}

function datedLines(
  raw: RawLine[],
  product: ProductLog,
  fromWall: (wallMs: number) => number,
  since: number,
): DatedLine[] {
  const lines: DatedLine[] = []
  /** open tracebacks by process: each continues until an unindented line, while other processes write in between */
  const tracebacks = new Map<string, DatedLine>()
  for (const line of raw) {
    const read = product.understand(line)
    const before = lines.at(-1)
    if ('goesOn' in read) {
      if (before) before.text += `\n${read.goesOn}`
      continue
    }
    const writer = `${read.program} ${read.pid}`
    const traceback = tracebacks.get(writer)
    if (traceback) {
      traceback.text += `\n${read.text}`
      if (!/^\s/.test(read.text)) tracebacks.delete(writer)
      continue
    }
    const dated = { ...read, log: line.log, t: read.wallMs === null ? (before?.t ?? since) : fromWall(read.wallMs) }
    if (read.text.startsWith('Traceback (most recent call last):')) tracebacks.set(writer, dated)
    lines.push(dated)
  }
  return lines
}

/** Parses journald's message about a unit that exceeded its rate limit (RateLimitBurst=). */
function suppressedBy({ program, text }: LogLine): number {
  return program === 'systemd-journald' ? Number(/^Suppressed (\d+) messages? from /.exec(text)?.[1] ?? 0) : 0
}

/** A line on which a pattern takes too long is left to the check. */
export function isErrorLine(line: LogLine, lists: LogLists): boolean {
  return (
    line.priority <= errorPriority ||
    unlessSlow(
      () => fatalPatternIn(lists, line) !== undefined,
      () => true,
    )
  )
}

function distinctLines(lines: DatedLine[]): ToldLine[] {
  const told = new Map<string, ToldLine>()
  for (const { t, log, program, priority, text } of lines) {
    const known = told.get(`${log} ${program} ${text}`)
    if (known) Object.assign(known, { last: t, times: known.times + 1 })
    else told.set(`${log} ${program} ${text}`, { t, last: t, log, program, priority, text, times: 1 })
  }
  return [...told.values()]
}

export function sayOf({ log, from, to, lines, dropped, error }: LogSpan): string {
  return error === undefined
    ? `${log} ${sayMs(from)} to ${sayMs(to)} (${lines} lines${dropped > 0 ? `, ${dropped} more not kept` : ''})`
    : `${log} could not be read (${error})`
}

const words = ['emergency', 'alert', 'critical', 'error', 'warning', 'notice', 'info', 'debug']

export function lineOf({ t, program, pid, priority, text }: DatedLine): string {
  const writer = pid === null ? program : `${program}[${pid}]`
  return `${(t / 1000).toFixed(3).padStart(10)}  ${words[priority] ?? priority}  ${writer}: ${text}\n`
}
