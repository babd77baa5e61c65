// Runs clients that keep writing numbered records, and logs each write as acknowledged, refused or indeterminate.
import { addAbortListener } from 'node:events'
import { textOf } from '../text/error-text.ts'
import type { Access } from '../access.ts'
import { Backoff, type BackoffPlan, type Turn } from './backoff.ts'
import type { Cues } from './cues.ts'
import { contentOf, type ContentField } from './content.ts'
import { sayMs } from '../time/duration.ts'
import { note, NoteTaker } from '../scenario/steps/notes.ts'
import { now } from '../time/clock.ts'
import type { HistoryWriter, OpEvent } from '../history/history.ts'
import type { Calibration } from '../history/schema/machine-samples.ts'
import { directWrite } from '../history/vocabulary.ts'
import type { Journal } from '../leases/journal.ts'
import type { Target } from '../target/target.ts'
import type { Writes } from '../presentation.ts'
import { lackedBy, lagMs, type RecordList } from './late-writes.ts'
import { Pacing } from './pacing.ts'
import { testDataPrefix } from './prefix.ts'
import type { RegisterStore } from './register-store.ts'
import { repeats, worthRepeating, type FailedWrite } from './repeats.ts'
import { Waiters } from '../time/waiters.ts'

/**
 * The result of a write. `ok`: the product acknowledged it. `fail`: it provably had no effect, because nothing was sent
 * or the product refused it. `info`: indeterminate, such as a timeout, reset or 5xx after sending.
 */
export type CreateAnswer = Pick<OpEvent, 'relayFailed'> &
  ({ phase: 'ok'; node?: string } | { phase: 'fail' | 'info'; error: string })

/** Told for how long a replica has been seen to lack records that clients can read. */
export type OnLag = (ms: number) => void

/** One place from which records can be read back. */
export interface RecordReader {
  /** the node or endpoint that it reads from */
  node: string
  /** this is the endpoint that clients use */
  forClients?: true
  read: (prefix: string, signal: AbortSignal, onLag?: OnLag) => Promise<string[]>
  /** The same with each record's content, in the product's order. It replaces `read` in the final read-back. */
  readContent?: (prefix: string, signal: AbortSignal, onLag?: OnLag) => Promise<StoredRecord[]>
}

export interface StoredRecord {
  name: string
  /** absent if the product shows only that the record exists */
  content?: string
}

/** Builds a reader from a function that returns names with their contents. */
export function readerOf(node: string, readContent: NonNullable<RecordReader['readContent']>): RecordReader {
  return {
    node,
    readContent,
    read: async (...asked) => (await readContent(...asked)).map(({ name }) => name),
  }
}

/** A client that stays connected through faults, as a pool does. It reconnects only after a write has failed. */
export interface KeptConnection extends Pick<Writer, 'create'> {
  /** Also ends a write that is waiting for its answer. */
  close(): Promise<void>
}

/** What one write costs the client, and how often it can therefore write at most. */
export interface WriteCost extends Pick<Calibration, 'key' | 'cpuMs' | 'tookMs'> {
  shortestEveryMs: number
}

/** Creates, reads back and deletes the workload's records in one product. */
export interface Writer {
  /** the maximum length of a name; absent if unlimited */
  longestName?: number
  writes: Writes
  /** a write that Haywire gives up may keep one of the server's connections */
  readonly leavesSessions?: true
  /** how many records to write at the same time, if not the usual number */
  readonly clients?: number | undefined
  /** known after the trial writes; absent if it is no concern */
  readonly cost?: WriteCost | undefined
  /** Does early what `logIn` would change on the cluster. Resolves with whether there was anything to do. */
  setUp?(signal: AbortSignal): Promise<boolean>
  logIn(signal: AbortSignal): Promise<void>
  /** For a user's client: writes on the healthy cluster, and returns the records if none of them can be read. */
  unlistedTrialWrites?(prefix: string, signal: AbortSignal): Promise<string[]>
  /** What the latest read printed, as the end of a message about it. */
  sayLastRead?(): string
  /** how many more records the product accepted at login; absent if unlimited */
  readonly room?: number
  /** the field that holds a record's text, known after the login; absent if records have only names */
  readonly field?: ContentField | undefined
  /** Tries one write, with its own timeout and no retry. Network and product errors are results, not rejections. */
  create(name: string, content?: string): Promise<CreateAnswer>
  /** Like `create`, but the client is told of this node only. Without one, it gets an address that leads nowhere. */
  createAt?(
    node: string | undefined,
    record: { name: string; content: string | undefined },
    limits: { limitMs: number; signal: AbortSignal },
  ): Promise<CreateAnswer>
  /** Further clients, if `create` connects anew for each write. */
  keptConnections?(): KeptConnection[]
  /**
   * Every place where records can be read back: through the VIP, and from each node's database once it has caught up.
   */
  readers(access: Access): RecordReader[]
  /**
   * Tries once to delete each record whose name starts with `prefix`. Rejects if the product does not answer. `gone` is
   * called after each deletion to show progress, as thousands may take an hour.
   */
  remove(
    prefix: string,
    signal: AbortSignal,
    gone?: () => void,
  ): Promise<{ removed: number; left: number; why?: string }>
  /** The values that clients can overwrite and read, if the product has such. `remove` deletes them too. */
  registers?(): Promise<RegisterStore | undefined>
  /** Releases its resources after the last removal. */
  close?(): Promise<void>
}

/** Sends a record to one node, as `Writer.createAt` does. Resolves with whether it was acknowledged. */
export type WriteTo = (node: string | undefined, limitMs: number) => Promise<boolean>

/** A finished write, kept as evidence for a step that waits for one. */
interface Attempt {
  invokedT: number
  acknowledged: boolean
  /** The client, record, time and answer, with the notes taken during the write. */
  text(): string
}

/**
 * The number of concurrent writes. At 10 writes per second, all clients are blocked after a stall of 2.4 s. A dozen
 * would block too early.
 */
const usualClients = 24
/** The shortest interval between the writes of a kept connection. */
const keptEveryMs = 1000
/** At the end, a kept connection that has not answered within this time is taken to be stuck. */
const lastAnswerMs = 2000

/** Up to about 100 s, the gap stays below a write's timeout, so that a write waits at a server that is only blocked. */
const writeBackoff: BackoffPlan = {
  free: 16,
  firstGapMs: 1000,
  steadyGapMs: 8000,
  steadyAttempts: 18,
  limits: ['outageMs', 'writeStallMs'],
}
const keptBackoff: BackoffPlan = { free: 2, firstGapMs: 60_000, steadyGapMs: 60_000, steadyAttempts: 0, limits: [] }

export class Workload {
  readonly #writer: Writer
  readonly #history: HistoryWriter
  #perSecond: number
  readonly #clients: number
  readonly #prefix: string
  readonly #journal: Journal
  readonly #remove: boolean
  readonly #lastsMs: number
  readonly #cues: Cues | undefined
  readonly #backoff: Backoff
  readonly #over = new AbortController()
  #running: Promise<unknown>[] = []
  #kept: KeptConnection[] = []
  #operations = 0
  #created = 0
  #isLoggedIn = false
  #storesNothing = false
  readonly #ended = new Waiters<Attempt>()
  readonly #acknowledged: string[] = []
  readonly #failed: FailedWrite[] = []
  readonly #unanswered = new Set<string>()
  readonly #lists: RecordList[] = []

  constructor({
    target,
    run,
    history,
    journal,
    writer,
    perSecond = target.workload?.perSecond,
    clients = writer.clients ?? usualClients,
    lastsMs = 0,
    cues,
  }: {
    target: Target
    run: string
    history: HistoryWriter
    journal: Journal
    writer: Writer
    /** default: the target's rate */ perSecond?: number | undefined
    clients?: number
    /** the longest that it may run, over which a product's limited capacity is spread */
    lastsMs?: number
    /** without them, unanswered writes are not spaced out */
    cues?: Cues
  }) {
    if (!target.workload || perSecond === undefined) throw new Error(`the target ${target.name} has no workload`)
    this.#writer = writer
    this.#history = history
    this.#journal = journal
    this.#perSecond = perSecond
    this.#clients = clients
    this.#lastsMs = lastsMs
    this.#cues = writer.leavesSessions && cues
    this.#backoff = new Backoff(writeBackoff, history.clock, this.#cues)
    this.#remove = target.workload.cleanUp === 'remove'
    this.#prefix = testDataPrefix(target, { run, clock: history.clock, longestName: writer.longestName })
  }

  /**
   * Logs in and starts the clients. Rejects if the login fails or nothing is stored. The clients run until `stop()`
   * even if `signal` aborts, so that the heal is observed too.
   */
  async start(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted()
    await this.#writer.logIn(signal)
    this.#isLoggedIn = true
    signal.throwIfAborted()
    // Journal the prefix, so that the guardian can delete the records if this process dies.
    if (this.#remove)
      this.#journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: this.#prefix }, { durable: true })
    const unlisted = (await this.#writer.unlistedTrialWrites?.(this.#prefix, signal)) ?? []
    this.#storesNothing = unlisted.length > 0
    if (this.#storesNothing)
      throw new Error(
        `\`write\` succeeded ${unlisted.length} times before the first fault, but \`read\` listed none of the ` +
          `records, such as ${unlisted[0]}${this.#writer.sayLastRead?.() ?? ''}. Check that \`write\` fails unless ` +
          'the cluster stores the record, and that `read` lists its name',
      )
    this.#slowDownFor(this.#writer.cost)
    await this.#connectKept(signal)
    this.#running = Array.from({ length: this.#clients }, (_, index) =>
      this.#create(`${this.#writer.writes.clients}-${index + 1}`, index),
    )
    this.#running.push(...this.#kept.map((connection, index) => this.#keepWriting(connection, index)))
  }

  get isLoggedIn(): boolean {
    return this.#isLoggedIn
  }

  #slowDownFor(cost: WriteCost | undefined): void {
    const usualMs = 1000 / this.#perSecond
    if (!cost || cost.shortestEveryMs <= usualMs) return
    const { shortestEveryMs: everyMs, ...measured } = cost
    this.#perSecond = 1000 / everyMs
    const value: Calibration = { ...measured, runs: 1, slowed: { everyMs, usualMs } }
    this.#history.append({ type: 'sample', probe: 'calibration', value })
  }

  /** They must be open before the first fault. A cluster that takes no write at all is left for the checks to judge. */
  async #connectKept(signal: AbortSignal): Promise<void> {
    this.#kept = this.#writer.keptConnections?.() ?? []
    using _ = addAbortListener(signal, () => void this.#closeKept())
    const errorOfAll = async (): Promise<string | undefined> => {
      signal.throwIfAborted()
      const answers = await Promise.all(this.#kept.map(connection => this.#createKept(connection)))
      signal.throwIfAborted()
      const errors = answers.flatMap(answer => (answer.phase === 'ok' ? [] : answer.error))
      return errors.length === answers.length ? errors[0] : undefined
    }
    if ((await errorOfAll()) === undefined || !(await this.#createOne(`${this.#writer.writes.clients}-1`))) return
    // The cluster may have begun to take writes only just now.
    const error = await errorOfAll()
    if (error !== undefined)
      throw new Error(
        `\`write\` works before the first fault, but \`writeEach\` does not (${error}). Check that it prints ` +
          "each record's name at once, and nothing else",
      )
  }

  async #closeKept(): Promise<void> {
    await Promise.all(this.#kept.map(connection => connection.close()))
  }

  /**
   * The interval between writes. If the product's capacity is limited, the first half is used at the normal rate, which
   * is enough for most scenarios. The second half is spread over the longest possible run.
   */
  get everyMs(): number {
    const { room = Infinity } = this.#writer
    const usual = 1000 / this.#perSecond
    return this.#created < room / 2 ? usual : Math.max(usual, (2 * this.#lastsMs) / room)
  }

  /** Resolves when a write that began after this call is acknowledged. The last such write is the step's evidence. */
  async acknowledgedOnce(signal: AbortSignal): Promise<void> {
    const since = now(this.#history.clock)
    let last: Attempt | undefined
    this.#cues?.give()
    try {
      await this.#ended.wait(signal, attempt => {
        if (attempt.invokedT < since) return false
        last = attempt
        return attempt.acknowledged
      })
    } finally {
      const { clients, thing } = this.#writer.writes
      note(this, {
        title: `${thing} of ${clients}`,
        text: last?.text ?? (() => '(no write has finished since the step began)'),
      })
    }
  }

  /**
   * Counts the writes acknowledged so far, and lists those missing at the clients' endpoint. Rejects if the records
   * cannot be read.
   */
  async unlisted({
    access,
    signal,
  }: {
    access: Access
    signal: AbortSignal
  }): Promise<{ acknowledged: number; missing: string[] }> {
    const acknowledged = [...this.#acknowledged]
    const endpoint = this.#clientsReader(access)
    if (!endpoint) throw new Error('the workload has no reader for the endpoint that clients use')
    const listed = new Set(await endpoint.read(this.#prefix, signal))
    return { acknowledged: acknowledged.length, missing: acknowledged.filter(name => !listed.has(name)) }
  }

  /** Nothing is sent unless the clients run. */
  readonly writeTo: WriteTo = async (node, limitMs) => {
    const { signal } = this.#over
    if (!this.#writer.createAt || this.#running.length === 0 || signal.aborted) return false
    const { value: name, content } = this.#nextRecord()
    const id = (this.#operations += 1)
    const operation = {
      type: 'op' as const,
      id,
      client: directWrite,
      f: directWrite,
      value: name,
      ...(node && { node }),
    }
    this.#history.append({ ...operation, phase: 'invoke', ...(content && { content }) })
    const answered = this.#writer.createAt(node, { name, content }, { limitMs, signal }).then(answer => {
      this.#history.append({ ...operation, ...answer })
      if (answer.phase === 'ok') this.#acknowledged.push(name)
      return answer.phase === 'ok'
    })
    this.#running.push(answered)
    return answered
  }

  /** Stops the clients, and resolves when the writes in flight have finished or timed out. */
  async stop(signal: AbortSignal): Promise<void> {
    this.#over.abort(new Error('the workload is over'))
    const giveUp = setTimeout(() => void this.#closeKept(), lastAnswerMs)
    await Promise.all(this.#running)
    clearTimeout(giveUp)
    await this.#closeKept()
    signal.throwIfAborted()
  }

  /**
   * Reads the final records from every reader. A failed read is recorded as indeterminate. If clients lack an
   * acknowledged record, they may have asked a replica that lags, so everything is read once more a little later.
   */
  async readBack({ access, signal }: { access: Access; signal: AbortSignal }): Promise<void> {
    if (this.#storesNothing) return
    const listed = await this.#readEverywhere(access, signal)
    if (!listed || new Set(listed.names).isSupersetOf(new Set(this.#acknowledged))) return
    const waitMs = listed.invoked + lagMs - now(this.#history.clock)
    if (await new Pacing(this.#history.clock, waitMs).slot(signal)) await this.#readEverywhere(access, signal)
  }

  /** Returns the clients' list. A reader is asked again if it lacks only writes that may have taken effect since. */
  async #readEverywhere(access: Access, signal: AbortSignal): Promise<RecordList | undefined> {
    let ofClients: RecordList | undefined
    let readers = this.#writer.readers(access)
    while (readers.length > 0) {
      const lists = await Promise.all(readers.map(reader => this.#readAll(reader, signal)))
      ofClients = lists[readers.findIndex(({ forClients }) => forClients)] ?? ofClients
      const outdated = readers.flatMap(({ node }, index) => {
        const lacked = lists[index] && lackedBy(lists[index], this.#lists, this.#unanswered)
        return lacked && lacked.late.size > 0 && lacked.absent.size === 0 ? node : []
      })
      // A reader may keep its first answer, so these have to be new ones.
      readers = this.#writer.readers(access).filter(({ node }) => outdated.includes(node))
    }
    return ofClients
  }

  /** After `readBack`, on a healthy cluster: retries some failed writes, and reads them at the clients' endpoint. */
  async repeatFailed({ access, signal }: { access: Access; signal: AbortSignal }): Promise<void> {
    const chosen = worthRepeating(
      this.#failed,
      this.#lists.map(({ names }) => names),
    )
    const client = `${this.#writer.writes.clients}-1`
    // One at a time, because a store with a single writer refuses the second of two simultaneous writes.
    for (const { name, content } of chosen) {
      signal.throwIfAborted()
      await this.#recordWrite(repeats.write, client, name, content)
    }
    const reader = this.#clientsReader(access)
    if (!reader || chosen.length === 0) return
    await this.#recordRead(repeats.read, reader.node, async () => {
      const listed = await reader.read(this.#prefix, signal)
      return { value: listed.filter(name => chosen.some(write => write.name === name)).sort() }
    })
  }

  #clientsReader(access: Access): RecordReader | undefined {
    return this.#writer.readers(access).find(({ forClients }) => forClients)
  }

  /** Undefined if the read failed. */
  async #readAll({ node, read, readContent }: RecordReader, signal: AbortSignal): Promise<RecordList | undefined> {
    const list = await this.#recordRead(this.#writer.writes.read, node, async () => {
      const lag: Pick<OpEvent, 'lagMs'> = {}
      const onLag: OnLag = ms => void (lag.lagMs = ms)
      const records = await readContent?.(this.#prefix, signal, onLag)
      const names = records?.map(({ name }) => name) ?? (await read(this.#prefix, signal, onLag))
      const contents = records?.flatMap(({ name, content }): [string, string][] =>
        content === undefined ? [] : [[name, content]],
      )
      return { value: names.toSorted(), ...(contents && { contents }), ...lag }
    })
    if (list) this.#lists.push(list)
    return list
  }

  async #recordRead(
    f: string,
    node: string,
    read: () => Promise<Pick<OpEvent, 'contents' | 'lagMs'> & { value: string[] }>,
  ): Promise<RecordList | undefined> {
    const client = `${this.#writer.writes.clients}-1`
    const operation = { type: 'op' as const, id: (this.#operations += 1), client, f, node }
    const [invoked = 0] = this.#history.append({ ...operation, phase: 'invoke', value: null })
    try {
      const answer = await read()
      const [completed = 0] = this.#history.append({ ...operation, phase: 'ok', ...answer })
      return { invoked, completed, names: answer.value }
    } catch (error) {
      this.#history.append({ ...operation, phase: 'info', error: textOf(error) })
      return undefined
    }
  }

  async #recordWrite(
    f: string,
    client: string,
    value: string,
    content: string | undefined,
    { kept, turn }: { kept?: KeptConnection; turn?: Turn | undefined } = {},
  ): Promise<{ answer: CreateAnswer; invokedT: number; endedT: number }> {
    const operation = {
      type: 'op' as const,
      id: (this.#operations += 1),
      client,
      f,
      value,
      ...(kept && { kept: true as const }),
    }
    const sent = { ...(content && { content }), ...(turn?.heldBackMs && { heldBackMs: turn.heldBackMs }) }
    const [invokedT = 0] = this.#history.append({ ...operation, phase: 'invoke', ...sent })
    const answer = await (kept ?? this.#writer).create(value, content)
    turn?.ended(answer)
    const [endedT = 0] = this.#history.append({ ...operation, ...answer })
    return { answer, invokedT, endedT }
  }

  /** The loop of one client. It writes at its share of the rate, and skips the time slots that it missed. */
  async #create(client: string, index: number): Promise<void> {
    const usualMs = 1000 / this.#perSecond
    const pacing = new Pacing(this.#history.clock, index * usualMs)
    while (await pacing.slot(this.#over.signal)) {
      const isSlow = this.everyMs > usualMs
      // At a slower pace one client is enough.
      if ((isSlow && index > 0) || this.#created >= (this.#writer.room ?? Infinity)) return
      const turn = this.#backoff.take()
      if (turn) await this.#createOne(client, turn)
      pacing.advance(isSlow ? this.everyMs : usualMs * this.#clients)
    }
  }

  async #keepWriting(connection: KeptConnection, index: number): Promise<void> {
    const everyMs = Math.max(keptEveryMs, this.everyMs * this.#kept.length)
    const pacing = new Pacing(this.#history.clock, ((index + 0.5) * everyMs) / this.#kept.length)
    const backoff = new Backoff(keptBackoff, this.#history.clock, this.#cues)
    while (await pacing.slot(this.#over.signal)) {
      const turn = backoff.take()
      if (turn) await this.#createKept(connection, turn)
      pacing.advance(everyMs)
    }
  }

  /** No step waits for such a write, because a deposed primary may be the one that acknowledges it. */
  async #createKept(connection: KeptConnection, turn?: Turn): Promise<CreateAnswer> {
    const { create, clients } = this.#writer.writes
    const { value, content } = this.#nextRecord()
    const client = `${clients}-${this.#clients + this.#kept.indexOf(connection) + 1}`
    const { answer } = await this.#recordWrite(create, client, value, content, { kept: connection, turn })
    this.#remember(value, answer)
    return answer
  }

  #nextRecord(): { value: string; content: string | undefined } {
    this.#created += 1
    const { field } = this.#writer
    const value = `${this.#prefix}${String(this.#created).padStart(6, '0')}`
    return { value, content: field && contentOf(this.#created, field) }
  }

  #remember(name: string, { phase }: CreateAnswer): void {
    if (phase === 'ok') this.#acknowledged.push(name)
    if (phase === 'info') this.#unanswered.add(name)
  }

  /** Resolves with whether the write was acknowledged. */
  async #createOne(client: string, turn?: Turn): Promise<boolean> {
    const { value, content } = this.#nextRecord()
    const { writes } = this.#writer
    using taker = new NoteTaker()
    const { answer, invokedT, endedT } = await taker.during(() =>
      this.#recordWrite(writes.create, client, value, content, { turn }),
    )
    const acknowledged = answer.phase === 'ok'
    this.#remember(value, answer)
    if (!acknowledged) this.#failed.push({ name: value, content, refused: answer.phase === 'fail' })
    const { notes } = taker
    const text = (): string =>
      [
        `${client} asked for ${value} at ${sayMs(invokedT)} of the run\n` +
          `${saidOf(answer)} after ${sayMs(endedT - invokedT)}`,
        ...notes.map(({ title, text }) => `${title}\n${text()}`),
      ].join('\n\n')
    this.#ended.wake({ invokedT, acknowledged, text })
    return acknowledged
  }
}

function saidOf(answer: CreateAnswer): string {
  if (answer.phase === 'ok') return `acknowledged${answer.node === undefined ? '' : ` by ${answer.node}`}`
  return `${answer.phase === 'fail' ? 'refused' : 'no clear answer'} (${answer.error})`
}
