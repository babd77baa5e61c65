// Clients that make numbered things in the product all the time, and tell apart what was acknowledged, refused, or is
// unknown.
import { textOf } from '../text/error-text.ts'
import { setTimeout as pause } from 'node:timers/promises'
import type { Access } from '../access.ts'
import { contentOf, type ContentField } from './content.ts'
import { sayMs } from '../time/duration.ts'
import { note, NoteTaker } from '../steps/notes.ts'
import { now } from '../time/clock.ts'
import type { HistoryWriter, OpEvent } from '../history/history.ts'
import type { Journal } from '../leases/journal.ts'
import type { Target } from '../target.ts'
import type { Writes } from '../presentation.ts'
import { repeats, worthRepeating, type FailedWrite } from './repeats.ts'
import { Waiters } from '../time/waiters.ts'

/**
 * `ok` only on the product's own word; `fail` only where it provably took no effect: nothing was sent, or the product
 * said no.
 * Everything else, a time-out, a reset or a 5xx after sending, is `info`: nobody knows.
 */
export type CreateAnswer = { phase: 'ok'; node?: string } | { phase: 'fail' | 'info'; error: string }

export interface RecordReader {
  /** whose word it is: a node's, or that of the door where clients read */
  node: string
  /** clients read there, too */
  forClients?: true
  read: (prefix: string, signal: AbortSignal) => Promise<string[]>
  /** The same with each record's content, in the product's order. It replaces `read` in the final read-back. */
  readContent?: (prefix: string, signal: AbortSignal) => Promise<StoredRecord[]>
}

export interface StoredRecord {
  name: string
  /** absent if the product shows only that the record exists */
  content?: string
}

/** A reader of names and contents alike. */
export function readerOf(node: string, readContent: NonNullable<RecordReader['readContent']>): RecordReader {
  return {
    node,
    readContent,
    read: async (prefix, signal) => (await readContent(prefix, signal)).map(({ name }) => name),
  }
}

/** What a workload makes in the product, as a client and as an auditor reach it. */
export interface Writer {
  /** characters that a name may have; absent where the product takes any */
  longestName?: number
  writes: Writes
  logIn(signal: AbortSignal): Promise<void>
  /** how many more the product takes, as it was at the log-in; absent where it takes any number */
  readonly room?: number
  /** where a record holds text, as known after the log-in; absent if records are only names */
  readonly field?: ContentField | undefined
  /**
   * One attempt, never a second one: with a time limit of its own, and never rejecting for what network or product do.
   */
  create(name: string, content?: string): Promise<CreateAnswer>
  /**
   * Every place where what was created can be read back: through the VIP, and in each node's database once it has
   * caught up.
   */
  readers(access: Access): RecordReader[]
  /**
   * Removes everything whose name begins so, once each, and says how many are gone and how many left, and why; rejects
   * when the product does not answer. `gone` is called for each as it goes: thousands may take an hour.
   */
  remove(
    prefix: string,
    signal: AbortSignal,
    gone?: () => void,
  ): Promise<{ removed: number; left: number; why?: string }>
  /** After the last removal: gives back what it took. */
  close?(): Promise<void>
}

/** One that has ended, as evidence of a step that waits for it. */
interface Attempt {
  invokedT: number
  acknowledged: boolean
  /** who asked for what and when, the answer, and what was read for it */
  text(): string
}

/**
 * So many attempts can be under way at once. At ten a second all of them wait once writes have waited for 2.4 s: more
 * than a dozen connections or workers could carry.
 */
const usualClients = 24

export class Workload {
  readonly #writer: Writer
  readonly #history: HistoryWriter
  readonly #perSecond: number
  readonly #clients: number
  readonly #prefix: string
  readonly #journal: Journal
  readonly #remove: boolean
  readonly #lastsMs: number
  readonly #over = new AbortController()
  #running: Promise<void>[] = []
  #operations = 0
  #created = 0
  readonly #ended = new Waiters<Attempt>()
  readonly #promised: string[] = []
  readonly #failed: FailedWrite[] = []
  /** the names that each successful read-back listed */
  readonly #lists: string[][] = []

  constructor({
    target,
    run,
    history,
    journal,
    writer,
    perSecond = target.workload?.perSecond,
    clients = usualClients,
    lastsMs = 0,
  }: {
    target: Target
    run: string
    history: HistoryWriter
    journal: Journal
    writer: Writer
    /** default: as the target says */ perSecond?: number | undefined
    clients?: number
    /** how long it may run: where the product has room for so many, that has to last */
    lastsMs?: number
  }) {
    if (!target.workload || perSecond === undefined) throw new Error(`the target ${target.name} allows no workload`)
    this.#writer = writer
    this.#history = history
    this.#journal = journal
    this.#perSecond = perSecond
    this.#clients = clients
    this.#lastsMs = lastsMs
    this.#remove = target.workload.cleanUp === 'remove'
    // Each workload of a run has names of its own: it reads back what it created, and nothing else.
    const begun = Math.round(now(history.clock)).toString(36)
    const room = (writer.longestName ?? 120) - `${target.workload.prefix}--${begun}-000000`.length
    this.#prefix = `${target.workload.prefix}-${run.replaceAll(/[^\w.-]/g, '-').slice(0, Math.min(80, room))}-${begun}-`
  }

  /**
   * Rejects when the product does not let us in. From then on it runs until `stop`, whatever becomes of the signal:
   * healing is watched too.
   */
  async start(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted()
    await this.#writer.logIn(signal)
    signal.throwIfAborted()
    // If this process dies, the guardian deletes them.
    if (this.#remove)
      this.#journal.append({ type: 'accounts', phase: 'begun', by: 'harness', prefix: this.#prefix }, { durable: true })
    this.#running = Array.from({ length: this.#clients }, (_, index) =>
      this.#create(`${this.#writer.writes.clients}-${index + 1}`, index),
    )
  }

  /**
   * Between two attempts, in ms. Half of the product's room is used at the usual pace: most scenarios are over by then. The
   * other half lasts for as long as the longest may.
   */
  get everyMs(): number {
    const { room = Infinity } = this.#writer
    const usual = 1000 / this.#perSecond
    return this.#created < room / 2 ? usual : Math.max(usual, (2 * this.#lastsMs) / room)
  }

  /** Settles when one that was asked for after this call has been acknowledged. The last of them is the step's evidence. */
  async acknowledgedOnce(signal: AbortSignal): Promise<void> {
    const since = now(this.#history.clock)
    let last: Attempt | undefined
    try {
      await this.#ended.wait(signal, attempt => {
        if (attempt.invokedT < since) return false
        last = attempt
        return attempt.acknowledged
      })
    } finally {
      const { clients, thing } = this.#writer.writes
      note(this, { title: `${thing} of ${clients}`, text: last?.text ?? (() => '(no attempt since then has ended)') })
    }
  }

  /**
   * Those that were acknowledged before this call, and which of them the product does not list where clients read. Rejects when
   * it shows no list.
   */
  async unlisted({
    access,
    signal,
  }: {
    access: Access
    signal: AbortSignal
  }): Promise<{ acknowledged: number; missing: string[] }> {
    const expected = [...this.#promised]
    const endpoint = this.#clientsReader(access)
    if (!endpoint) throw new Error('what was made cannot be read where clients read')
    const listed = new Set(await endpoint.read(this.#prefix, signal))
    return { acknowledged: expected.length, missing: expected.filter(name => !listed.has(name)) }
  }

  /** No more attempts; settles when those under way have ended, each within its own limit. */
  async stop(signal: AbortSignal): Promise<void> {
    this.#over.abort(new Error('the workload is over'))
    await Promise.all(this.#running)
    signal.throwIfAborted()
  }

  /** What is there in the end, by every reader; a read that was not possible is told as that. */
  async readBack({ access, signal }: { access: Access; signal: AbortSignal }): Promise<void> {
    await Promise.all(
      this.#writer.readers(access).map(({ node, read, readContent }) =>
        this.#recordRead(this.#writer.writes.read, node, async () => {
          const records = await readContent?.(this.#prefix, signal)
          const names = records?.map(({ name }) => name) ?? (await read(this.#prefix, signal))
          this.#lists.push(names)
          const contents = records?.flatMap(({ name, content }): [string, string][] =>
            content === undefined ? [] : [[name, content]],
          )
          return { value: names.toSorted(), ...(contents && { contents }) }
        }),
      ),
    )
  }

  /** After `readBack`, on a healthy cluster: repeats some failed writes, and looks for them where clients read. */
  async repeatFailed({ access, signal }: { access: Access; signal: AbortSignal }): Promise<void> {
    const chosen = worthRepeating(this.#failed, this.#lists)
    const client = `${this.#writer.writes.clients}-1`
    await Promise.all(chosen.map(({ name, content }) => this.#recordWrite(repeats.write, client, name, content)))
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

  async #recordRead(f: string, node: string, read: () => Promise<Pick<OpEvent, 'value' | 'contents'>>): Promise<void> {
    const client = `${this.#writer.writes.clients}-1`
    const operation = { type: 'op' as const, id: (this.#operations += 1), client, f, node }
    this.#history.append({ ...operation, phase: 'invoke', value: null })
    try {
      this.#history.append({ ...operation, phase: 'ok', ...(await read()) })
    } catch (error) {
      this.#history.append({ ...operation, phase: 'info', error: textOf(error) })
    }
  }

  async #recordWrite(
    f: string,
    client: string,
    value: string,
    content: string | undefined,
  ): Promise<{ answer: CreateAnswer; invokedT: number; endedT: number }> {
    const operation = { type: 'op' as const, id: (this.#operations += 1), client, f, value }
    const [invokedT = 0] = this.#history.append({ ...operation, phase: 'invoke', ...(content && { content }) })
    const answer = await this.#writer.create(value, content)
    const [endedT = 0] = this.#history.append({ ...operation, ...answer })
    return { answer, invokedT, endedT }
  }

  /**
   * One client: attempt after attempt, no more often than its share of the rate; what it could not do in time it does
   * not make up for.
   */
  async #create(client: string, index: number): Promise<void> {
    const { clock } = this.#history
    const { signal } = this.#over
    const usualMs = 1000 / this.#perSecond
    let due = now(clock) + index * usualMs
    while (!signal.aborted) {
      await pause(Math.max(0, due - now(clock)), undefined, { signal }).catch(() => undefined)
      const isSlow = this.everyMs > usualMs
      // At a slower pace one client is enough.
      if (signal.aborted || (isSlow && index > 0) || this.#created >= (this.#writer.room ?? Infinity)) return
      await this.#createOne(client)
      const everyMs = isSlow ? this.everyMs : usualMs * this.#clients
      // Each client keeps its own time slot. Otherwise all of them send at once after an outage.
      due += everyMs * Math.max(1, Math.ceil((now(clock) - due) / everyMs))
    }
  }

  async #createOne(client: string): Promise<void> {
    this.#created += 1
    const value = `${this.#prefix}${String(this.#created).padStart(6, '0')}`
    const { field, writes } = this.#writer
    const content = field && contentOf(this.#created, field)
    using taker = new NoteTaker()
    const { answer, invokedT, endedT } = await taker.during(() =>
      this.#recordWrite(writes.create, client, value, content),
    )
    const acknowledged = answer.phase === 'ok'
    if (acknowledged) this.#promised.push(value)
    else this.#failed.push({ name: value, content, refused: answer.phase === 'fail' })
    const { notes } = taker
    const text = (): string =>
      [
        `${client} asked for ${value} at ${sayMs(invokedT)} of the run\n${saidOf(answer)} after ${sayMs(endedT - invokedT)}`,
        ...notes.map(({ title, text }) => `${title}\n${text()}`),
      ].join('\n\n')
    this.#ended.wake({ invokedT, acknowledged, text })
  }
}

/** For people. */
function saidOf(answer: CreateAnswer): string {
  if (answer.phase === 'ok') return `acknowledged${answer.node === undefined ? '' : ` by ${answer.node}`}`
  return `${answer.phase === 'fail' ? 'refused' : 'no clear answer'} (${answer.error})`
}
