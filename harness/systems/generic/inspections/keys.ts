// The keys of a target file that read the product through its GUI and CLI: `inSync` and `checks`.
import type { MaybeSecret, NetworkEndpoint } from '../endpoint.ts'

export interface InspectionKeys {
  /** things that must be equal on all nodes, and equal before and after the faults */
  inSync?: Record<string, SyncedItem>
  /** the user's GUI and CLI checks, by name */
  checks?: Record<string, NamedCheck>
}

/** Where a text is read. It has exactly one of `command`, `clientCommand`, `url` and `page`. */
export interface Source extends Pick<NetworkEndpoint, RequestKey> {
  /** runs on each node */
  command?: string
  /** runs where `clientCommands` run; once for each node if it names HAYWIRE_NODE or HAYWIRE_ADDRESS */
  clientCommand?: string
  /** the exit code that counts as success; default: 0 */
  exitCode?: number | 'any'
  /** with NODE as the host, one on each node */
  url?: string
  /** HTTP statuses that count as success, in addition to 2xx */
  acceptStatus?: number[]
  /** a URL that is opened in a browser */
  page?: string
  /** they run only if the page asks for a login */
  loginSteps?: PageStep[]
  /** they run each time that the page is read */
  steps?: PageStep[]
  /** a file whose default export gets the Playwright page after the steps, and may return the text */
  module?: string
  /** texts that the output must contain */
  expect?: string[]
}

type RequestKey = 'method' | 'body' | 'headers' | 'login' | 'ca' | 'clientCertificate' | 'serverName'

export type PageStep =
  | { fill: string; with: MaybeSecret; enter?: boolean }
  | { click: string; beside?: string }
  | { tick: string }
  | { waitFor: string }

export interface SyncedItem extends Source {
  /** a pattern for the lines that are compared; default: all */
  only?: string
  /** patterns for lines that may differ */
  ignore?: string[]
  /** only digests of its lines are shown or kept */
  confidential?: boolean
  /** default: every node that is not a witness */
  on?: string[]
  /** it is made while a node is away, must reach every node, and is then undone */
  change?: ItemChange
}

/** Commands that run on the primary. */
export interface ItemChange {
  do: string
  undo: string
}

export const moments = ['before', 'during', 'after', 'no-quorum'] as const
export type Moment = (typeof moments)[number]

export interface NamedCheck extends Source {
  /** texts that the output must not contain */
  absent?: string[]
  /** a pattern whose first group names the primary */
  primary?: string
  when?: Moment[]
  /** default: `all`, which is every node that is not a witness */
  on?: 'all' | 'primary' | 'standbys' | string[]
}
