// Collects what the product logged on each node during a scenario, with times on the run's clock and the period that
// each log covers.
import type { Access, Shell } from '../access.ts'
import { now, sinceStart, type RunClock } from '../time/clock.ts'
import { sayMs } from '../time/duration.ts'
import type { Evidence, HistoryWriter } from '../history/history.ts'
import {
  fatalPatternIn,
  errorPriority,
  lineCharacters,
  type LogLine,
  type LogLists,
  type ProductLog,
  type RawLine,
} from '../logs.ts'
import type { Target } from '../target/target.ts'
import { displayed } from '../text/displayed-text.ts'
import { measureClock, sharedClock, type ClockOffset } from './clock-offset.ts'
import { containerRoot, withOutput } from './container-output.ts'
import { shortly } from './sampling.ts'
import { runFromStdin, scriptOnNode } from './on-node.ts'
import { withOwnConnectionsFolded } from './own-connections.ts'
import { rounded } from './samples.ts'

/** Reading takes 0.1 s, but many seconds on a busy emulated machine. This timeout is for a node that hangs. */
const limitMs = 60_000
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
}

interface Mark {
  wallNs: string
  /** the journal's newest entry, and the node's clocks: together they date lines despite a clock jump */
  cursor?: string | null
  clocks?: { boot: string; bootedMs: number }
  files: Record<string, [inode: number, size: number] | null>
  /** by log */
  usualPerSecond: Record<string, number>
}

export class ProductLogs {
  readonly #access: Access
  readonly #history: HistoryWriter
  readonly #target: Target
  readonly #product: ProductLog
  /** by node; an error if the node could not be read */
  readonly #marks = new Map<string, { t: number; mark: Mark } | { error: string }>()

  constructor({
    access,
    history,
    target,
    product,
  }: {
    access: Access
    history: HistoryWriter
    target: Target
    product: ProductLog
  }) {
    this.#access = access
    this.#history = history
    this.#target = target
    this.#product = product
  }

  /** Marks the current end of each log, where `collect()` will start. If that fails, the node's logs are unreadable. */
  async mark(signal: AbortSignal): Promise<void> {
    await this.#onEach(async node => {
      const t = now(this.#history.clock)
      this.#marks.set(
        node,
        await this.#read(node, {}, signal).then(
          said => ({ t, mark: JSON.parse(said) as Mark }),
          (error: unknown) => ({ error: shortly(error) }),
        ),
      )
    })
  }

  /**
   * Records one sample per node, or an error if its logs could not be read. Passes the lines to `keep` as evidence. Of
   * a log that is too long, it keeps the lines around the `moments`, which are times on the run's clock.
   */
  async collect(
    signal: AbortSignal,
    keep: (title: string, text: string) => Evidence,
    moments: number[] = [],
  ): Promise<{ observed: string; evidence: Evidence[] }> {
    const kept = await this.#onEach(async node => {
      const t = now(this.#history.clock)
      const seen = await this.#sample(node, moments, signal).catch((error: unknown) => ({ error: shortly(error) }))
      const [value, lines] = 'error' in seen ? [undefined, []] : [seen.sample, seen.lines]
      this.#history.append({
        type: 'sample',
        t,
        probe: 'logs',
        node,
        tookMs: rounded(now(this.#history.clock) - t),
        ...('error' in seen ? { error: seen.error } : { value }),
      })
      if (!value) return { observed: `${node}: ${'error' in seen ? seen.error : 'nothing'}`, evidence: [] }
      const spans = value.logs.map(sayOf)
      const shown = withOwnConnectionsFolded(lines, {
        peers: this.#target.nodes.flatMap(({ name, addresses }) => (name === node ? [] : Object.values(addresses))),
        mustStay: line => isErrorLine(line, this.#product.lists),
      })
      return {
        observed: `${node}: ${spans.join(', ')}`,
        evidence: [keep(`product's logs of ${node}`, `${spans.join('\n')}\n\n${shown.map(lineOf).join('')}`)],
      }
    })
    return {
      observed: kept.map(({ observed }) => observed).join('; '),
      evidence: kept.flatMap(({ evidence }) => evidence),
    }
  }

  async #sample(
    node: string,
    moments: number[],
    signal: AbortSignal,
  ): Promise<{ sample: LogSample; lines: DatedLine[] }> {
    const since = this.#marks.get(node)
    if (!since || 'error' in since)
      throw new Error(`their position at the start of the scenario is unknown: ${since?.error ?? 'it was never read'}`)
    const offset = this.#target.twin ? sharedClock : await measureClock(this.#access.root(node), signal)
    const agesMs = moments.map(t => Math.round(now(this.#history.clock) - t))
    return readLogs(await this.#read(node, { since: since.mark, agesMs }, signal), {
      product: this.#product,
      clock: this.#history.clock,
      offset,
      since: since.t,
      usual: since.mark.usualPerSecond,
    })
  }

  async #read(node: string, more: { since?: Mark; agesMs?: number[] }, signal: AbortSignal): Promise<string> {
    const { units, identifiers } = this.#product
    const container = this.#access.container?.(node)
    const files = this.#product.files.map(path => (container ? `${containerRoot}${path}` : path))
    const script = scriptOnNode('logs.py')
    const shell: Shell = this.#access.root(node)
    const { code, stdout, stderr } = await shell.run(
      runFromStdin(script, 'logs.py', { units, identifiers, files, ...more }),
      { stdin: script, signal, timeoutMs: limitMs },
    )
    if (code !== 0) throw new Error(stderr.trim().split('\n').at(-1) ?? `exit code ${code}`)
    return container ? withOutput(stdout, container, more.since, more.agesMs) : stdout
  }

  #onEach<T>(work: (node: string) => Promise<T>): Promise<T[]> {
    return Promise.all(this.#target.nodes.map(({ name }) => work(name)))
  }
}

interface Header {
  wallMs: number
  ns: string
  startedNs: string
  logs: { log: string; dropped: number; error?: string; firstWallMs?: number | null; anew?: boolean }[]
}

interface DatedLine extends LogLine {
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

function isErrorLine(line: LogLine, lists: LogLists): boolean {
  return line.priority <= errorPriority || fatalPatternIn(lists, line) !== undefined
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

function sayOf({ log, from, to, lines, dropped, error }: LogSpan): string {
  return error === undefined
    ? `${log} ${sayMs(from)} to ${sayMs(to)} (${lines} lines${dropped > 0 ? `, ${dropped} more not kept` : ''})`
    : `${log} could not be read (${error})`
}

const words = ['emergency', 'alert', 'critical', 'error', 'warning', 'notice', 'info', 'debug']

function lineOf({ t, program, pid, priority, text }: DatedLine): string {
  const writer = pid === null ? program : `${program}[${pid}]`
  return `${(t / 1000).toFixed(3).padStart(10)}  ${words[priority] ?? priority}  ${writer}: ${text}\n`
}
