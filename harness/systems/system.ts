// What a product supplies, whichever it is: one record in one folder. The rest of the harness names no product.
import type { z } from 'zod'
import type { Access, Peripheral } from '../access.ts'
import type { KeptBrowser } from '../access/browser.ts'
import type { Check } from '../check.ts'
import type { Cluster } from '../cluster.ts'
import type { Endpoint } from '../endpoints/endpoint.ts'
import type { SlowFacts } from '../history/facts.ts'
import type { FaultContext, FaultKind } from '../fault.ts'
import type { Held } from '../workload/held.ts'
import type { MayDiffer, RunEvent } from '../history/history.ts'
import type { PollResult } from '../time/eventually.ts'
import type { ProductLog } from '../logs.ts'
import type { NodeRecord } from '../probes/flight-record.ts'
import type { Sampling } from '../probes/sampling.ts'
import type { ProductNodeState } from '../probes/node-state.ts'
import type { Limit, Scenario } from '../scenario.ts'
import type { Story } from '../steps/story.ts'
import type { Target } from '../target.ts'
import type { Presentation } from '../presentation.ts'
import type { Writer } from '../workload/workload.ts'
import type { PortableScenario } from './any-cluster.ts'
import type { Capability } from './capability.ts'
import type { Configuration } from './configuration.ts'
import type { Reading } from './reading.ts'
import type { Setup } from './setup.ts'
import type { Words } from './words.ts'

/** A look that takes its time: a console, a page, a database. All of them run in a process of their own. */
export interface SlowProbe<T extends Target = Target> extends SlowFacts {
  /** whose word it is; absent where the harness itself looks */
  node?: string
  /** A scenario is judged only after this probe has looked at the cluster that has settled. */
  awaited: boolean
  start(parts: { access: Access<T>; browser: KeptBrowser; looking: Sampling }): void
}

export interface Opened<Given> {
  given: Given
  /**
   * Everything that makes the product look steady from outside, asked before the first fault and after the last heal;
   * its value is the name of the node that holds the service, undefined where none does.
   */
  health(signal: AbortSignal): Promise<PollResult<string | undefined>>
  /** Called when the scenario ends, however it does. */
  close(): Promise<void>
}

/** Clients that make something all the time, as far as a scenario may know them. */
export interface Load {
  /** settles when one that was asked for after this call has been acknowledged */
  acknowledgedOnce(signal: AbortSignal): Promise<void>
  /** how many were acknowledged before this call, and which of them are not listed where clients read */
  unlisted(through: { access: Access; signal: AbortSignal }): Promise<{ acknowledged: number; missing: string[] }>
}

/** Where nothing is done there are no clients, and nothing is lost. */
export const rehearsedLoad: Load = {
  acknowledgedOnce: async () => undefined,
  unlisted: async () => ({ acknowledged: 1, missing: [] }),
}

export interface Parts<T extends Target = Target> {
  cluster: Cluster<T>
  story: Story
  browser: KeptBrowser
  workload: Load
  /**
   * Starts clients of another kind, beside the workload: from then on they make so many a second, until everything is
   * healed; then all is read back.
   */
  alsoWrite(writer: Writer, perSecond: number): Promise<Load>
  /** tells this run's names from every other's */
  unique: string
  /** the node that held the service before the run's first fault; undefined until a healthy cluster was seen */
  activeAtFirst(): string | undefined
  /** Says, before it is made, that what has a name that begins so will have to be removed where the target wants that. */
  willMake(prefix: string): void
  /** Says, before it is done, that this node is taken out of its cluster, which nothing undoes. */
  willDestroy(node: string): void
  /** Says that it has been. */
  destroyed(node: string): void
}

export interface System<Given = unknown, T extends Target = Target> extends Presentation {
  name: string
  /** what it promises: mostly what every cluster does, given what is known of this one */
  checks: Check[]
  /** what a target file of this product holds */
  targetSchema: z.ZodType<T>
  setup: Setup<T>
  /** a command of its console that changes nothing: whether a node can be reached is seen by it */
  consoleLook: string
  /** those that change something: the history tells when each was entered, and when it returned */
  commands: readonly string[]
  /**
   * where the console is a session at a terminal, in which one command is typed after the other: the last line of each
   * answer
   */
  answersEnd?: RegExp
  doors(target: T): Endpoint[]
  /** its own slow probes; a run waits for those that say so, and for no others */
  watch(target: T): SlowProbe<T>[]
  /** how long a cluster that is healthy again is watched: by then a failback or a late outage has shown */
  recoveryWatch(target: T): Limit
  /** what a flight recorder looks at on its nodes; absent where none can run */
  record?: NodeRecord<T>
  /** what a run's history says of its target besides what every cluster has */
  noted(target: T): Omit<RunEvent['target'], keyof Target>
  /** what a person needs to know of a target besides its nodes, in a few words: `VIP 10.0.0.12` */
  described(target: T): string
  /** absent where nobody reads its logs */
  log?(target: T): ProductLog
  /** what its readers look for */
  words: Words
  /** what scenarios read of it, each also to be read of a healthy cluster */
  readings(target: T): Reading<T>[]
  /** which of the facts that they tell may be others after the faults than before: roles, counters, times; a short list */
  mayDiffer: MayDiffer[]
  /** what of it has to be on each node as it was, besides what no node may keep */
  residue: ProductNodeState<T>
  configuration: Configuration<T>
  /** by name, beside those that every cluster may have */
  capabilities: Record<string, Capability<T>>
  /** those of a node that scenarios for any cluster may kill, and make hang */
  services(target: T): string[]
  /** kinds of fault that only this product knows */
  faults: FaultKind[]
  /** by kind, asked before it is done: why the product on that node would not come back from it, if so */
  refuses: Record<string, (node: string, context: FaultContext) => Promise<string | undefined>>
  /** what the workload creates, and reads back; absent where clients make nothing */
  writer?(target: T, access: Access<T>): Writer
  /** what is taken before the first fault and looked at again after the recovery: logins, calls, disks */
  held?(target: T, access: Access<T>): Held[]
  /** machines around the cluster that are no nodes of it, by name */
  machines(target: T): Record<string, Peripheral>
  /** Opens what a scenario works with. */
  open(parts: Parts<T>): Promise<Opened<Given>>
  /** Makes a scenario for any cluster one of this product's; undefined if its disruption cannot happen there. */
  forAny(scenario: PortableScenario): Scenario | undefined
  /** The same for a body that is only told, not done: nothing is reached, nothing is waited for. */
  rehearse(parts: Pick<Parts<T>, 'cluster' | 'story'>): Given
}

/** What most products have none of, or every cluster alike. */
const usual = {
  commands: [],
  watch: () => [],
  recoveryWatch: ({ bounds: { outageMs = 0 } }: Target) => ({
    limit: Math.max(30_000, outageMs),
    source: 'most clusters notice a change and act on it within 30 s; a slower one within its `limits.outage`',
  }),
  noted: () => ({}),
  described: ({ nodes }: Target) => `${nodes.length} nodes`,
  words: {},
  readings: () => [],
  mayDiffer: [],
  residue: { folders: { paths: [], mayChange: [] }, sections: () => ({}), read: () => ({}) },
  configuration: { read: () => undefined, undo: () => [] },
  capabilities: {},
  services: () => [],
  faults: [],
  refuses: {},
  forAny: () => undefined,
  machines: () => ({}),
  legend: {},
  allWrites: [],
} satisfies Partial<System>

type Own<Given, T extends Target> = Omit<System<Given, T>, keyof typeof usual> & Partial<System<Given, T>>

/** A product says what it has, and nothing else. */
export function systemWith<Given, T extends Target>(own: Own<Given, T>): System<Given, T> {
  return { ...usual, ...own }
}
