// What reading a source takes and gives.
import type { TargetNode } from './target/target.ts'
import type { Layout } from './values/layout.ts'
import type { Value } from './values/selection.ts'

export interface SourceOptions extends Purpose {
  /** its name in messages, such as its key in the target file */
  called: string
  signal: AbortSignal
  node?: string | TargetNode | undefined
  /** the node or device that runs its `command`, if that is not `node`, which the placeholders still mean */
  runsOn?: string | undefined
  primary?: string | TargetNode | undefined
  /** further placeholders, whose names begin with HAYWIRE_ */
  variables?: Record<string, string> | undefined
  /** remembered values that its output must not show, not even in a shortened quotation */
  secrets?: string[] | undefined
  /** applies if the source has no `timeout` */
  limitMs?: number | undefined
}

/** What a source is read for. By default, it answers a question. */
export interface Purpose {
  /** it changes something, so it gets a new session, and may leave processes behind */
  isAction?: boolean | undefined
  /** it is an action of this fault, whose heal may have to wait for it */
  lease?: string | undefined
  /** it is an action that ends a fault, and its result is proven separately */
  isHeal?: boolean | undefined
  /** it is an action whose effect a proof will show */
  hasProof?: boolean | undefined
  /** it gives a value, and its conditions are about the whole output of which that is a part */
  isValue?: boolean | undefined
  /** it is an `isPrimary`, whose "no" needs more evidence than a missing text */
  isRole?: boolean | undefined
}

export interface SourceResult {
  /** whether it succeeded and showed what it should; null if there is no evidence either way */
  answer: boolean | null
  /** set unless the answer is true; completes the sentence `node-1 …` */
  problem?: string
  /** there is no answer because the product printed an error message */
  isProductError?: true
  /** there is no answer because the expected text may be in the wrong value */
  isAmbiguous?: true
  /** what an exact read has selected, if the read has succeeded. It may have secrets */
  exact?: {
    values: Value[]
    /** those that `equals`, `oneOf` or `noneOf` rejects */
    mismatches: Value[]
    /** completes the sentence `node-1 …` */
    said: string
    /** the output is readable, and has no such value */
    isAbsent: boolean
  }
  /** all of the output, without secrets */
  shown: string
  /** what the selector or `extract` finds, or else the trimmed text; without secrets */
  value: string
  output: Output
}

export interface Output {
  /** a command's stdout, the body of a response, or the visible text of a page */
  text: string
  /** a command's stderr */
  errors?: string
  /** the text with a page's secrets masked, if that differs from `text` */
  masked?: string
  /** the text with the capitals that a page's styles add */
  styled?: string
  /** the versions in the `meta` tags of an HTML response, which `expect` finds too */
  versions?: string
  /** the pieces of `text` that are an unticked box with its label, such as `[ ] Sync enabled` */
  unchecked?: string[]
  /** a page's fields, boxes, buttons and links, by the names that steps accept, without secrets */
  controls?: { kind: string; name: string; value?: string }[]
  /** the tables and fields of a page or of an HTML response. Those of any other output are found in its `text` */
  layout?: Layout
  /** the HTML code of a page or of a response, for `xpath` */
  markup?: string
  /** the text of a login page that was shown instead of the content, or before it */
  loginPage?: string | undefined
  /** why a page may lack some of its content */
  incomplete?: string | undefined
  /** what it lacks may be rows that `only` selects */
  lacksRows?: boolean
  /** the `Link` header of a response names a next one */
  hasNextPage?: true
  /** a table of the page got further rows when it was scrolled to its end */
  growsOnScroll?: true
  /** the server answered a page's request for data with an error, so missing content is its own fault */
  serverError?: boolean
  /** why the read does not count as a success: `exited 2`, `answered 503` */
  failure?: string
  /** the HTTP status of a `url` */
  status?: number
  /** a console script stopped before its last line */
  isCutShort?: boolean
  /** the failure is a timeout, which is missing evidence */
  timedOut?: boolean
  /** the failure is no answer to the question, such as a command that could not run, or a rejected login */
  unanswered?: boolean
  /** the command line does not know the command, or does not allow it */
  isRejected?: boolean
  /** the error message with which a page reacted to an action, if nothing shows that the action worked */
  refusal?: string
  /** it was refused before anything was clicked or sent */
  isUntouched?: boolean
  /** the request reached no server: the machine has closed that port, or was silent */
  connection?: 'refused' | 'lost'
  /** it comes from a console, so an error message that Haywire does not know looks like a success */
  lacksExitCode?: boolean
  /** what a console's output would be if a line was its echo, a log message or wrapped, with that doubt */
  otherReadings?: { doubt: string; text: string }[]
  /** a console's error message. It stands in for an exit code, unless the source expects it */
  complaint?: string | undefined
  picture?(): Promise<Uint8Array | undefined>
}
