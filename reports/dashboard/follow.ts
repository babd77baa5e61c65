// Feeds the dashboard from a run's folder, either while the history is written or after the run has ended.
import { closeSync, existsSync, fstatSync, openSync, readFileSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate as others, setTimeout as pause } from 'node:timers/promises'
import { messageOf } from '../../harness/text/error-text.ts'
import { HistoryWriter, type HistoryEvent, type NewEvent } from '../../harness/history/history.ts'
import { HistoryTail } from '../../harness/history/tail.ts'
import { now, type RunClock } from '../../harness/time/clock.ts'
import { oneLine, plain, redactor } from '../redact.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { Exhibits, textIn } from '../evidence.ts'
import { wordsOf } from '../acceptance/report.ts'
import type { Glossary } from '../glossary.ts'
import type { Language } from '../language/language.ts'
import { Translator } from '../language/translator.ts'
import type { Change } from './change.ts'
import { RunEnd } from './ending.ts'
import type { Feed } from './feed.ts'
import { inWords } from './in-words.ts'
import { ChangeBuilder, type LiveMeasures } from './change-builder.ts'

/** Polling more often would not be noticeable, and would take CPU time from the probes. */
const pollEveryMs = 200
/** A long history is read in chunks, so that the first scenario is drawn while the rest is read. */
const bytesAtOnce = 2_000_000

export interface ShownRun {
  runDir: string
  clock: RunClock
  /** redacted from everything that is sent */
  secrets: string[]
  /** whether it is still running */
  lasts: boolean
}

export class Follower {
  readonly #run: ShownRun
  readonly #feed: Feed
  readonly #story: ChangeBuilder
  readonly #history: HistoryTail
  readonly #writer: HistoryWriter
  readonly #clean: (text: string) => string
  readonly #translator: Translator
  readonly #glossary: Glossary
  readonly #over = new AbortController()
  readonly #following: Promise<void>
  readonly #number: number
  /** the evidence with judged lines, which is served whole so that their numbers hold */
  readonly #judged = new Set<string>()
  #lasts: boolean
  #trouble = ''
  #end: RunEnd | undefined
  #endIsTold = false

  constructor(
    run: ShownRun,
    {
      feed,
      glossary,
      measured,
      language,
    }: {
      feed: Feed
      glossary: Glossary
      measured: LiveMeasures
      language: Language
    },
  ) {
    this.#run = run
    this.#feed = feed
    this.#translator = new Translator(language, glossary)
    this.#lasts = run.lasts
    this.#glossary = glossary
    this.#end = run.lasts ? undefined : new RunEnd(run.runDir, glossary, {})
    const { systems } = glossary
    this.#story = new ChangeBuilder(
      system => (Object.hasOwn(systems, system) ? systems[system] : undefined),
      this.#end ? measuredBefore(this.#end.own) : measured,
    )
    const path = join(run.runDir, 'history.jsonl')
    this.#history = new HistoryTail(path)
    this.#writer = new HistoryWriter(path, run.clock)
    const redact = redactor(run.secrets)
    this.#clean = text => redact(plain(text))
    this.#number = feed.beginRun()
    // An error in the dashboard must not stop the run.
    this.#following = (run.lasts ? this.#follow() : this.#readAll()).catch((error: unknown) => {
      this.#trouble = `the dashboard cannot read the run: ${messageOf(error)}`
      this.#lasts = false
    })
  }

  /** Whether the run is still going, and its current time. */
  get state(): { lasts: boolean; t: number; trouble: string } {
    return { lasts: this.#lasts, t: this.#lasts ? now(this.#run.clock) : this.#story.t, trouble: this.#trouble }
  }

  /** Adds an event to the history. After the run has ended, it is dated `t`, the time that its author was viewing. */
  note(event: NewEvent, t: number): void {
    if (this.#lasts) {
      this.#writer.append(event)
      return
    }
    const path = join(this.#run.runDir, 'history.jsonl')
    if (!endsWithNewline(path))
      throw new Error('nothing can be added to this run, because its history ends in the middle of a line')
    const dated = { ...event, t: Math.min(Math.max(0, t), this.#story.t) } as HistoryEvent
    this.#writer.append(dated)
    this.#tell([dated])
    if (dated.type !== 'remark') return
    this.#end?.add(dated)
    if (this.#endIsTold) this.#tellEnd()
  }

  /** Reads a file below `evidence/`. No other file of the run is served. */
  evidence(path: string): { text: string } | { picture: string } | undefined {
    const folder = join(this.#run.runDir, 'evidence')
    if (!path.startsWith('evidence/') || !existsSync(folder)) return undefined
    const exhibits = new Exhibits(folder)
    const inside = path.slice('evidence/'.length)
    const file = exhibits.resolve(inside)
    if (file === undefined) return undefined
    if (/\.(png|jpe?g|webp)$/.test(file)) return { picture: file }
    if (this.#judged.has(path)) return { text: this.#clean(readFileSync(file, 'utf8').replaceAll('\r', '')) }
    const shown = exhibits.read({ title: '', path: inside, contentType: 'text/plain', isJudgedWhole: true })
    if (shown.kind !== 'text') return undefined
    return { text: this.#clean(textIn(shown)) }
  }

  /** Call this when the run is over: sends the remaining events and the result. */
  async end(): Promise<void> {
    if (!this.#over.signal.aborted) {
      this.#over.abort()
      await this.#following
    }
  }

  async close(): Promise<void> {
    await this.end()
    this.#history.close()
  }

  async #follow(): Promise<void> {
    while (!this.#over.signal.aborted) {
      this.#tell(this.#history.read())
      await pause(pollEveryMs, undefined, { signal: this.#over.signal }).catch(() => undefined)
    }
    this.#tell(this.#history.read())
    this.#lasts = false
    // Other parts of the run may still be going on.
    this.#end = new RunEnd(this.#run.runDir, this.#glossary, { alone: true })
    this.#tellEnd()
  }

  async #readAll(): Promise<void> {
    while (this.#history.unread > 0 && !this.#over.signal.aborted) {
      this.#tell(this.#history.read(bytesAtOnce))
      await others()
    }
    this.#tellEnd()
  }

  #tellEnd(): void {
    if (!this.#end) return
    this.#endIsTold = true
    for (const { history } of this.#end.others) this.#translator.learn(this.#run.runDir, history.outline)
    this.#translator.learnScenarios(this.#end.run.scenarios)
    const t = this.#story.t
    this.#send([
      ...this.#end.run.made.map(({ lost, ...counts }) => ({ t, of: 'made' as const, ...counts, lost: lost?.length })),
      { t, ...this.#end.change(wordsOf(this.#translator)) },
    ])
  }

  #tell(events: HistoryEvent[]): void {
    this.#translator.learn(this.#run.runDir, events)
    this.#send(this.#story.take(events))
  }

  #send(changes: Change[]): void {
    for (const change of changes) if (change.of === 'evidence' && change.judgedLines) this.#judged.add(change.path)
    this.#feed.add(
      this.#number,
      changes.map(change =>
        inWords(
          eachText(change, text => oneLine(this.#clean(text))),
          this.#translator,
        ),
      ),
    )
  }
}

function endsWithNewline(path: string): boolean {
  const file = openSync(path, 'r')
  try {
    const last = Buffer.alloc(1)
    readSync(file, last, 0, 1, fstatSync(file).size - 1)
    return last.toString() === '\n'
  } finally {
    closeSync(file)
  }
}

/** The figures of a finished run, as far as they were known at each time. */
function measuredBefore({ outages }: JudgedRun): LiveMeasures {
  return {
    outages: ({ scenario }, t) =>
      outages
        .filter(outage => outage.from <= t && outage.scenario === scenario)
        .map(outage => (outage.to > t ? { ...outage, ms: t - outage.from, to: t } : outage)),
    made: () => [],
  }
}

function eachText<T>(value: T, change: (text: string) => string): T {
  if (typeof value === 'string') return change(value) as T
  if (typeof value !== 'object' || value === null) return value
  if (Array.isArray(value)) return value.map(one => eachText<unknown>(one, change)) as T
  return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, eachText<unknown>(one, change)])) as T
}
