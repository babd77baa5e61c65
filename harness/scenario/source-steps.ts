// The steps in which a scenario acts on the product, or reads it, through a command, a URL or a page.
import type { Cluster, ClusterNode, NodeLike } from '../cluster.ts'
import type { Duration } from '../time/duration.ts'

/** A `command`, `clientCommand`, `url` or `page`, with the keys that it has below `checks` in a target file. */
export type StepSource = Readonly<Record<string, unknown>>

/** The options that `t.run()`, `t.check()`, `t.read()` and `t.compare()` share. */
export interface SourceOptions {
  /** A node, a list of nodes, or a role: `primary`, `standbys` or `all`. A role leaves out nodes that are away. */
  on?: NodeLike | readonly NodeLike[] | undefined
  /** What reports call the step. Default: the command or the address. */
  title?: string | undefined
  /** Nodes by a name of your own: `{ old }` gives the source `$HAYWIRE_NODE_OLD` and `$HAYWIRE_ADDRESS_OLD`. */
  nodes?: Readonly<Record<string, NodeLike>> | undefined
  /** @internal in a test plan, the one of several `services` whose primary the step means */
  service?: string | undefined
}

/** What `t.read()` has remembered. */
export interface Remembered {
  readonly name: string
  /** the lines that were read; in a dry run, the value's placeholder */
  readonly text: string
}

/** The members of `t` that take a source. Each fails the scenario if the product does not respond as expected. */
export interface SourceSteps {
  /** A text that differs in each run, for the names of things that you create. In a source: `$HAYWIRE_UNIQUE`. */
  unique: string
  /** Runs a command, sends a request or acts on a page, exactly once, and returns the output. Default: the primary. */
  run: (
    source: string | StepSource,
    options?: SourceOptions & {
      /** Reverses it at the end, however the scenario ends. Needs `prove`. Runs on the same node, or on its own `on`. */
      undo?: string | StepSource | undefined
      /**
       * Shows the change. It must say no before the action, yes after it, and no again after `undo`. It is read on the
       * same node, unless it has its own `on`. With it, what the action prints decides nothing.
       */
      prove?: string | StepSource | undefined
      /** How long `prove` may lag behind the action, and behind its undo. Default: 30 s. */
      within?: Duration | undefined
    },
  ) => Promise<string>
  /**
   * Asserts a source, or one of the target's `checks` by its name. It must hold now, or `within` a time, and then
   * `for` a time. Default: all nodes.
   */
  check: (
    check: string | StepSource,
    options?: SourceOptions & { within?: Duration | undefined; for?: Duration | undefined },
  ) => Promise<void>
  /** Remembers what a source shows. Later sources have it as `$HAYWIRE_VALUE_NAME`. Default: the primary. */
  read: (
    source: string | StepSource,
    options?: SourceOptions & {
      name?: string | undefined
      within?: Duration | undefined
      /** @internal a later step sends it in a header, so this one shows nothing of its output */
      isToken?: boolean | undefined
      /** @internal later steps do more than pass it on, so this one shows it */
      isShown?: boolean | undefined
    },
  ) => Promise<Remembered>
  /** Reads a value again, or reads `from`, and asserts that it is the same, or that it has `changed`. */
  compare: (
    value: Remembered,
    options?: SourceOptions & {
      from?: string | StepSource | undefined
      within?: Duration | undefined
      changed?: boolean | undefined
    },
  ) => Promise<void>
}

/**
 * A test plan's option of `t.check()` and `t.compare()`, by which `within` counts from the next fault or heal. The call
 * only starts to read, and hands its assertion to `defer`.
 */
export interface Since {
  action: 'fault' | 'heal'
  /** what reports call the step with that action */
  step: string
  /** the nodes that it hits or heals */
  nodes: string[]
  byHand: boolean
  /** ends the reading */
  signal: AbortSignal
  /** `abandon` is called when the case is over, whether or not the step had its turn */
  defer(assert: () => Promise<void>, abandon?: () => void): void
}

/** How these steps find their nodes. */
export interface StepCluster {
  cluster: Cluster
  primary(among?: readonly ClusterNode[]): Promise<ClusterNode>
  /** Asks only these nodes, once. Absent if any node can name the primary. */
  primariesAmong?(nodes: readonly ClusterNode[], signal: AbortSignal, service?: string): Promise<ClusterNode[]>
}

/** The name of the `action` that `t.run()` records. */
export const runAction = 'run'

/** For a story that neither a run nor a dry run has made. */
export const noSourceSteps: SourceSteps = { unique: '', run: refuse, check: refuse, read: refuse, compare: refuse }

function refuse(): never {
  throw new Error('t.run(), t.check(), t.read() and t.compare() work only in a scenario that Haywire runs')
}
