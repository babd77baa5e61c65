// Something that scenarios read of a cluster and that a healthy one shows, too: a page, a console command, an answer of
// the API, a log. It is read in peace first; what cannot be read then is not watched, and never turns red later.
import type { Access } from '../access.ts'
import type { KeptBrowser } from '../access/browser.ts'
import type { Target } from '../target.ts'

export interface Reading<T extends Target = Target> {
  /** `event-log`: scenarios, checks and assertions name it in their `needs`, as they name a capability */
  name: string
  /** for people: `the Event Logs` */
  called: string
  /** where it stands that the product shows this */
  source: string
  /** whose word it is; absent where clients come in */
  node?: string
  /** it tells no facts: it is read only where nobody knows yet whether it can be */
  factless?: true
  /** its facts must stay the same while another node is lost: settings and versions, but no state and no paged list */
  sameDuringLoss?: true
  /** Changes nothing. Rejects where nothing can be read; the message says what was expected and what is there. */
  read(parts: Reader<T>): Promise<ReadingResult>
}

export interface Reader<T extends Target = Target> {
  /** with the target, and with it the words by which to read */
  target: T
  access: Access<T>
  browser: KeptBrowser
  signal: AbortSignal
}

export interface ReadingResult {
  /** for people, in a few words: `Normal, primary-node is active` */
  told: string
  /** what is not as expected, though something was read */
  differs?: string
  /** by the keys of the system's words, what else it may be called here: the page has a column of that name */
  instead?: Record<string, string>
  /** all that it shows, by name, to be compared with what it shows after the faults: settings, alarms, versions */
  facts?: Record<string, string>
}
