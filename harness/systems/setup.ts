// What a system supplies for setting up a target: the questions of `target new` and the tests of `target check`.
import type { Access } from '../access.ts'
import type { KeptBrowser } from '../access/browser.ts'
import type { Target } from '../target.ts'

export interface Setup<T extends Target = Target> {
  /** the user name with which an administrator logs in to a node */
  user: string
  /** commands that open the console after login, the most likely first; undefined if the login is the console */
  entries: readonly (string | undefined)[]
  /** the networks on which each node has an address; the first is the main one */
  networks: readonly [string, ...string[]]
  /** the system's own part of a target file */
  asks: readonly SetupQuestion<T>[]
  /** the pages whose certificates must be trusted, each with the key that names its CA */
  certificates?: { key: string; urls(target: T): string[] }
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
  /** it is not asked if flags have already given one of these keys, or anything below one */
  unless?: readonly string[]
  /** the default, given the answers so far */
  usual?(answered: (key: string) => string): string
  /** the file stores only a reference to the value */
  secret?: true
  /** Tests the answer on the cluster at once. Rejects if it does not work. */
  tried?(access: Access<T>, signal: AbortSignal): Promise<string>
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
