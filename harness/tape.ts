// The tape on which `target check --save` records all that the access layers ask, and from which `--from` answers them.
//
// Without a tape, each function here only does the work that it is given.
import { AsyncLocalStorage } from 'node:async_hooks'
import { randomUUID } from 'node:crypto'
import { AccessError } from './access.ts'

export interface Question {
  /** who is asked: `the console of node-1` */
  at: string
  /** a command, a request, or the way to a page */
  ask: string
  /** what the reader looks for, if it may stop once it has that. Such an answer serves no other reader */
  only?: string | undefined
  /** keys of the target that may change the answer, although the question does not show them */
  dependsOn?: string[]
  /** its name in messages, if `ask` is a long script */
  called?: string | undefined
}

/** How an answer is recorded. */
export interface Kept {
  answer: unknown
  /** nothing was left unread, so the question's `only` does not matter */
  isWhole?: boolean
  /** to be masked wherever they occur, such as the session that a request carried */
  secrets?: string[]
}

/** What a test has received without reading it. Any of its words may be a secret. */
export interface Unread {
  /** a text by which its answer is found, if the test has several */
  within?: string
  texts: string[]
  /** the parts of that answer that did count */
  except?: string[]
}

export interface Tape {
  readonly isReplay: boolean
  /** stands in for every random mark in a script, so that a replay asks the same */
  readonly mark: string
  /** how many answers it has recorded, or has played for the first time */
  readonly position: number
  answer<T>(question: Question, ask: () => Promise<T>, keep: (answer: T) => Kept): Promise<T>
  /** The same for a fact that may be unknown. */
  fact<T>(question: Question, ask: () => T | undefined): T | undefined
  secret(question: Question, read: () => string): string
  unread?(unread: Unread): void
}

/** A replay has met a question that its file cannot answer. This says nothing about the cluster. */
export class NotRecorded extends AccessError {
  override name = 'NotRecorded'

  constructor(what: string) {
    super('missing', `the saved check has no ${what}`)
  }
}

let inserted: Tape | undefined
const tests = new AsyncLocalStorage<{ name: string; missed?: NotRecorded }>()
const paused = new AsyncLocalStorage<true>()

export function useTape(tape: Tape): Disposable {
  inserted = tape
  return { [Symbol.dispose]: () => void (inserted = undefined) }
}

export function currentTape(): Tape | undefined {
  return inserted && paused.getStore() && !inserted.isReplay ? undefined : inserted
}

export function isReplaying(): boolean {
  return inserted?.isReplay === true
}

/** Asks and records. A replay does not call `ask`, and rejects with `NotRecorded` if it has no answer. */
export function taped<T>(
  question: () => Question,
  ask: () => Promise<T>,
  keep = (answer: T): Kept => ({ answer }),
): Promise<T> {
  return currentTape()?.answer(question(), ask, keep) ?? ask()
}

export function tapedFact<T>(question: Question, ask: () => T | undefined): T | undefined {
  const tape = currentTape()
  return tape ? tape.fact(question, ask) : ask()
}

/** A recording masks the secret. A replay does not read it. */
export function tapedSecret(ref: string, read: () => string): string {
  return inserted ? inserted.secret({ at: 'the test host', ask: `the secret in ${ref}` }, read) : read()
}

/** A recording masks the words of these texts. */
export function leftUnread(unread: Unread): void {
  inserted?.unread?.(unread)
}

/** For the steps of an answer that is recorded as a whole. */
export function untaped<T>(work: () => T): T {
  return inserted ? paused.run(true, work) : work()
}

/** Runs one test or reading. A replay rejects if any answer was missing, whatever the work has made of that. */
export async function duringTest<T>(name: string, work: () => Promise<T>): Promise<T> {
  if (!inserted) return work()
  const test: { name: string; missed?: NotRecorded } = { name }
  const result = await tests.run(test, work).catch((error: unknown) => {
    throw test.missed ?? notRecordedIn(error) ?? error
  })
  if (test.missed) throw test.missed
  return result
}

export function currentTest(): string | undefined {
  return tests.getStore()?.name
}

/** The error for a missing answer. The running test ends with it, even if it catches it. */
export function missing(what: string): NotRecorded {
  const error = new NotRecorded(what)
  const test = tests.getStore()
  if (test) test.missed ??= error
  return error
}

/** A random text that no output can be mistaken for. */
export function outputMark(): string {
  return inserted?.mark ?? randomUUID()
}

/** Readings share the load of a page, and with it the error of the one that began it. */
function notRecordedIn(error: unknown): NotRecorded | undefined {
  if (error instanceof NotRecorded) return error
  return error instanceof Error ? notRecordedIn(error.cause) : undefined
}
