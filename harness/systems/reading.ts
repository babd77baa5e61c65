// A reading is something that scenarios read from a cluster: a page, a console command, an API response or a log. It is
// first tried on the healthy cluster. If it fails there, it is not checked and cannot fail a scenario.
import type { Access } from '../access.ts'
import type { KeptBrowser } from '../access/browser.ts'
import type { Target } from '../target.ts'

export interface Reading<T extends Target = Target> {
  /** `event-log`: scenarios, checks and assertions name it in their `needs`, as they name a capability */
  name: string
  /** for people: `the Event Logs` */
  called: string
  /** the document that says the product shows this */
  source: string
  /** the node that it is read from; absent if it is read at the clients' endpoint */
  node?: string
  /** it has no facts, so it is read only to find out whether it is readable */
  factless?: true
  /** its facts must stay the same while another node is lost: settings and versions, but no state and no paged list */
  sameDuringLoss?: true
  /** Changes nothing. Rejects if nothing can be read, with a message that gives expected and observed. */
  read(parts: Reader<T>): Promise<ReadingResult>
}

export interface Reader<T extends Target = Target> {
  /** includes the target, and so the labels to look for */
  target: T
  access: Access<T>
  browser: KeptBrowser
  signal: AbortSignal
}

export interface ReadingResult {
  /** for people, in a few words: `Normal, primary-node is active` */
  told: string
  /** the product's version, if the reading shows it */
  version?: string
  /** what is unexpected, although something was read */
  differs?: string
  /** other labels that this cluster may use, by the key of the system's label: a page's column names, for example */
  instead?: Record<string, string>
  /** everything that it shows, by name, for comparison after the faults: settings, alarms, versions */
  facts?: Record<string, string>
}
