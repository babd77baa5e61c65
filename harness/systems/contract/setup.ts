// What a system supplies for setting up a target: the questions of `target new` and the tests of `target check`.
import type { Access } from '../../access.ts'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { Target } from '../../target/target.ts'
import type { Duration } from '../../time/duration.ts'

export interface Setup<T extends Target = Target> {
  /** the user name with which an administrator logs in to a node */
  user: string
  /** commands that open the console after login, the most likely first; undefined if the login is the console */
  entries: readonly (string | undefined)[]
  /** the networks on which each node has an address; the first is the main one */
  networks: readonly [string, ...string[]]
  /** if the system never has two nodes: what the owner of such a pair should do */
  pairAdvice?: string
  /** the `limits.outage` that is suggested for a target file */
  usualOutage: Duration
  /** the system's own part of a target file */
  asks: readonly SetupQuestion<T>[]
  /** optional groups of questions, which the user chooses from a list */
  topics?: readonly SetupTopic[]
  /** What a node's console says about the cluster. Rejects if it is not this product's console. */
  introduce(access: Access<T>, node: string, signal: AbortSignal): Promise<Introduction>
  /**
   * Logs in to the web UI and says what it shows about the cluster. Rejects if the login fails. Absent if the product
   * has no web UI; then no browser is started.
   */
  page?(target: T, browser: KeptBrowser, signal: AbortSignal): Promise<string>
  /** Tests of the other keys in the target file. */
  looks?(target: T): CommandInspection<T>[]
}

export interface CommandInspection<T extends Target> {
  /** its place in a target file: `onNodes.services` */
  key: `${string}.${string}`
  /** Writes no data. Rejects if it does not work. */
  see(access: Access<T>, signal: AbortSignal): Promise<string>
}

export interface SetupQuestion<T extends Target = Target> {
  /** its place in a target file: `gui.url` */
  key: string
  asks: string
  /** the key of another question; this one is asked only if that was answered */
  after?: string
  /** it is not asked if one of these keys has a value already */
  unless?: readonly string[]
  /** the default, given the answers so far */
  usual?(answered: (key: string) => string): string
  /** the file stores only a reference to the value */
  secret?: true
  /** Tests the answer on the cluster at once. Rejects if it does not work. */
  tried?(access: Access<T>, signal: AbortSignal): Promise<string>
}

/** The `workload` that `target new` writes. */
export const usualWorkload = { prefix: 'hw', perSecond: 5, cleanUp: 'remove' }

/** `target new` runs the tests that its answers add to `looks`. */
export interface SetupTopic {
  name: string
  about: string
  /** the key of the question that depends on its answers; by default it comes after all questions */
  before?: string
  ask(dialogue: Dialogue): Promise<void>
}

/** Keys are places in a target file: `onNodes.isPrimary`. Every question accepts an empty answer. */
export interface Dialogue {
  get(key: string): unknown
  set(key: string, value: unknown): void
  /** Stores the answer, unless it is empty or a flag has given the key. Returns whether the key has a value. */
  ask(key: string, question: string, usual?: string): Promise<boolean>
  text(question: string, usual?: string): Promise<string>
  confirm(question: string): Promise<boolean>
  /** Returns a reference to the secret. */
  secret(question: string, key: string): Promise<`env:${string}`>
  /** Lists the names with their descriptions, and returns those that the user chose. */
  choose(heading: string, offered: Record<string, string>): Promise<string[]>
}

export interface Introduction {
  /** the node's role: `active` */
  role: string
  /** the node's own name, if its console shows it */
  name?: string
  others: Acquaintance[]
  /** values for the system's own keys */
  own?: Record<string, string>
}

export interface Acquaintance {
  name?: string
  /** by network */
  addresses: Record<string, string>
}
