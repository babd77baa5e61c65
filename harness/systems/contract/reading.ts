// A reading is one entry in a system's table of all that Haywire can read there: a page, a console command, an API
// response or a log. If it fails on the healthy cluster, it is not checked and cannot fail a scenario.
import type { Access } from '../../access.ts'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { ClockOffset } from '../../checks/analysis/clocks.ts'
import type { Target } from '../../target/target.ts'
import type { Unreadable } from '../../unreadable.ts'

export interface Reading<T extends Target = Target> {
  /** `event-log`: scenarios, checks and assertions name it in their `needs`, as they name a capability */
  name: string
  /** for people: `the Event Logs` */
  called: string
  /** the document that says the product shows this */
  source: string
  /** the node that it is read from; absent if it is read at the clients' endpoint */
  node?: string
  /** it is read in a second login, at the same time as the other entries */
  secondLogin?: true
  /** it loads a page of its node, so only a few nodes are read at a time */
  inBrowser?: true
  /** it only tests a precondition of scenarios, so it is read once; all other entries are read in every phase */
  factless?: true
  /** its facts, or those whose names match, must stay the same while another node is lost: settings, but no state */
  sameDuringLoss?: true | RegExp
  /** it lists the run's test data on each node, so the nodes are compared before that is removed */
  listsTestData?: true
  /** the facts that each node has for itself, so that a change on one is not expected on the others */
  perNode?: RegExp
  /** Changes nothing. Rejects if nothing can be read, with a message that gives expected and observed. */
  read(parts: Reader<T>): Promise<ReadingResult>
}

export interface Reader<T extends Target = Target> {
  /** includes the target, and so the labels to look for */
  target: T
  access: Access<T>
  browser: KeptBrowser
  signal: AbortSignal
  /** the same object for entries that are read together, which may share one page load */
  round?: object
}

export interface ReadingResult {
  /** for people, in a few words: `Normal, primary-node is active` */
  told: string
  /** the product's version, if the reading shows it */
  version?: string
  /** what is unexpected, although something was read */
  differs?: string
  /** its facts that Haywire does not understand. The others are still judged */
  unreadable?: Unreadable[]
  /** other labels that this cluster may use, by the key of the system's label: a page's column names, for example */
  instead?: Record<string, string>
  /** everything that it shows, by name, for comparison after the faults: settings, alarms, versions */
  facts?: Record<string, string>
  /** the nodes that it shows as up, or as running something */
  working?: string[]
  /** how it contradicts another view of the same thing, such as a counter its list */
  contradiction?: string | undefined
  clock?: ClockOffset
  /** a replay lacks an answer that it needs, which `told` names */
  notRecorded?: true
}
