// What a first evening with a product takes: what `haywire target` asks for, and what it looks at.
import type { Access } from '../access.ts'
import type { KeptBrowser } from '../access/browser.ts'
import type { Target } from '../target.ts'

export interface Setup<T extends Target = Target> {
  /** as whom its administrator logs in to a node */
  user: string
  /** commands that enter its console from there, the likeliest first; undefined where the login is the console */
  entries: readonly (string | undefined)[]
  /** on which each node has an address; people know it by the first */
  networks: readonly [string, ...string[]]
  /** the system's own part of a target file */
  asks: readonly SetupQuestion<T>[]
  /** the pages whose certificates have to be believed, and under which key a file says by whom */
  certificates?: { key: string; urls(target: T): string[] }
  /** What a node's console tells of the cluster. Rejects where it is not the console of this product. */
  introduce(access: Access<T>, node: string, signal: AbortSignal): Promise<Introduction>
  /**
   * Logs in to the web pages, and says what they show of the cluster. Rejects where they do not let in. Absent where there
   * are none: then no browser is started.
   */
  page?(target: T, browser: KeptBrowser, signal: AbortSignal): Promise<string>
  /** What else that file counts on. */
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
  /** the key of another question: without an answer to that this one is not asked */
  after?: string
  /** it is not asked if flags have already given one of these keys, or anything below one */
  unless?: readonly string[]
  /** what it mostly is, by the answers so far */
  usual?(answered: (key: string) => string): string
  /** the file only says where it is */
  secret?: true
  /** What the cluster says to the answer, asked at once. Rejects where that is not as it should be. */
  tried?(access: Access<T>, signal: AbortSignal): Promise<string>
}

export interface Introduction {
  /** what the node is to the cluster: `active` */
  role: string
  /** the node's own name, where its console says it */
  name?: string
  others: Acquaintance[]
  /** of the system's own part, by key */
  own?: Record<string, string>
}

export interface Acquaintance {
  name?: string
  /** by network */
  addresses: Record<string, string>
}
