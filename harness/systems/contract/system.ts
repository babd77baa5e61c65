// The interface that each product implements in its own folder. The rest of the harness names no product.
import type { z } from 'zod'
import type { Access, Peripheral } from '../../access.ts'
import type { KeptBrowser } from '../../access/browser/browser.ts'
import type { Check } from '../../check.ts'
import type { Cluster } from '../../cluster.ts'
import type { Endpoint } from '../../endpoints/endpoint.ts'
import type { Facts, SlowFacts } from '../../history/facts.ts'
import type { FaultContext, FaultKind } from '../../fault.ts'
import type { Held } from '../../workload/held.ts'
import type { MayDiffer, RunEvent } from '../../history/history.ts'
import type { PollResult } from '../../time/eventually.ts'
import type { ProductLog } from '../../logs.ts'
import type { NodeRecord } from '../../probes/flight-record.ts'
import type { Sampling } from '../../probes/sampling.ts'
import type { ProductNodeState } from '../../probes/node-state.ts'
import type { Sample } from '../../probes/samples.ts'
import type { RunContext } from '../../run-context.ts'
import type { RunClock } from '../../time/clock.ts'
import type { Limit, Scenario } from '../../scenario/scenario.ts'
import type { Story } from '../../scenario/steps/story.ts'
import type { Target } from '../../target/target.ts'
import type { Presentation } from '../../presentation.ts'
import type { Writer } from '../../workload/workload.ts'
import type { PortableScenario } from '../../scenario/portable-scenario.ts'
import type { OwnScenarios } from '../../scenario/product-scenario.ts'
import type { RebootSources } from '../../faults/node/reboot/method.ts'
import type { Capability } from './capability.ts'
import type { Configuration } from './configuration.ts'
import type { Observer, ObserverParts } from './observer.ts'
import type { FactName } from './fact.ts'
import type { Reading } from './reading.ts'
import type { Setup } from './setup.ts'
import type { Words } from './labels.ts'
import { keyCapabilities } from './key-capabilities.ts'
import type { WebUi } from './web-ui.ts'

/** A probe that takes its time: a console, a page, a database. Slow probes run in a separate process. */
export interface SlowProbe<T extends Target = Target> extends SlowFacts {
  /** the node that it asks; absent if it probes from this host */
  node?: string
  /** A scenario is judged only after this probe has sampled the recovered cluster. */
  awaited: boolean
  start(parts: {
    access: Access<T>
    browser: KeptBrowser
    looking: Sampling
    context: Pick<RunContext, 'run' | 'historyPath'>
  }): void
}

/** What was learned about the user's commands before the first fault. */
export interface Calibrated {
  /** why a command cannot be trusted; no fault is injected then */
  problems: string[]
  /** recorded at the start of each scenario */
  samples: Omit<Sample, 't'>[]
}

export interface Opened<Given> {
  given: Given
  /**
   * Whether the cluster is healthy, asked before the first fault and after the last heal. The value is the name of the
   * primary, or undefined if there is none.
   */
  health(signal: AbortSignal): Promise<PollResult<string | undefined>>
  /** Why the healthy cluster has no standby with its roles as they are now, if so. `deletesData`: on that node. */
  whyNoStandby?(signal: AbortSignal, deletesData?: boolean): Promise<string | undefined>
  /** Called when the scenario ends, however it does. */
  close(): Promise<void>
}

/** The part of the running workload that a scenario may use. */
export interface Load {
  /** resolves when a write sent after this call has been acknowledged */
  acknowledgedOnce(signal: AbortSignal): Promise<void>
  /** how many writes were acknowledged before this call, and which of them clients cannot list */
  unlisted(through: { access: Access; signal: AbortSignal }): Promise<{ acknowledged: number; missing: string[] }>
}

/** For dry runs: there are no clients, and nothing is lost. */
export const rehearsedLoad: Load = {
  acknowledgedOnce: async () => undefined,
  unlisted: async () => ({ acknowledged: 1, missing: [] }),
}

export interface Parts<T extends Target = Target> {
  cluster: Cluster<T>
  story: Story
  browser: KeptBrowser
  workload: Load
  /** the probes' samples; absent outside a run */
  sampled?: { facts: Facts; clock: RunClock }
  /**
   * Starts clients of another kind in addition to the workload. They write at this rate until everything is healed;
   * then their writes are read back.
   */
  alsoWrite(writer: Writer, perSecond: number): Promise<Load>
  /** makes the names of this run's test data unique */
  unique: string
  /** the node that was primary before the run's first fault; undefined until a healthy cluster was seen */
  activeAtFirst(): string | undefined
  /** Registers a name prefix for cleanup. Call it before creating anything with that prefix. */
  willMake(prefix: string): void
  /** Records that this node is about to be removed from its cluster, which cannot be undone. */
  willDestroy(node: string): void
  /** Records that the node has been removed. */
  destroyed(node: string): void
  /** the nodes that the cluster has rebooted or powered on, which has ended their fault before its heal */
  returnedEarly?: () => string[]
  /** Whether the node's fault has been healed, and it has yet to recover. */
  isRejoining?: (node: string) => boolean
  /** @deprecated Always absent. Use `story.ask()`. */
  askOperator?: (task: string) => Promise<boolean>
}

export interface System<Given = unknown, T extends Target = Target> extends Presentation {
  name: string
  /** its checks: mostly the standard ones, configured for this product */
  checks: Check[]
  /** what a target file of this product holds */
  targetSchema: z.ZodType<T>
  setup: Setup<T>
  /** a harmless console command that tests whether a node is reachable */
  consoleLook: string
  /** console commands that change something; the history records when each was entered and when it returned */
  commands: readonly string[]
  /** the last line of each response, if the console is an interactive terminal session */
  answersEnd?: RegExp
  /** the login gives a Unix shell, not a product's console */
  unixLogin?: true
  doors(target: T): Endpoint[]
  /** its own slow probes; a run waits only for those that ask for it */
  watch(target: T): SlowProbe<T>[]
  /** Measures the user's commands, once per run. */
  calibrate?(access: Access<T>, signal: AbortSignal): Promise<Calibrated>
  /** The checks that can fail on this target but not pass, with the reasons. `addresses` were seen on its nodes. */
  unprovableChecks?(target: T, addresses: string[]): Map<string, string>
  /** set if the target file says how a node's return from a fault is seen */
  nodeHealth?: {
    /** what to add to the file for this node, if anything */
    lacks(target: T, node: string): string | undefined
    lostAtBoot(access: Access<T>, signal: AbortSignal): Promise<Target['lostAtBoot']>
    of(access: Access<T>, nodes: string[], signal: AbortSignal): Promise<PollResult<unknown>>
  }
  /** Why a cluster has not been healthy yet, with its commands' output. Undefined if `health` says it all. */
  diagnose?(access: Access<T>, signal: AbortSignal): Promise<string | undefined>
  /** Says why the cluster must not be tested now, even if it is healthy. */
  unmetPreconditions?(access: Access<T>, browser: KeptBrowser, signal: AbortSignal): Promise<string[]>
  /** what records evidence before, during and after each scenario */
  observers(parts: ObserverParts<T>): Observer[]
  /** how long a cluster that is healthy again is watched: by then a failback or a late outage has shown */
  recoveryWatch(target: T): Limit
  /** whether Haywire watches for nodes that the cluster powers off or reboots */
  mayFence: boolean
  /** what a flight recorder samples on its nodes; absent if none can run there */
  record?: NodeRecord<T>
  /** what a run's history records about the target, in addition to the common fields */
  noted(target: T): Omit<RunEvent['target'], keyof Target>
  /** what a person needs to know of a target besides its nodes, in a few words: `VIP 10.0.0.12` */
  described(target: T): string
  /** for `--plan`: the commands of the target file that run alongside the scenarios */
  plannedCommands?(target: T): PlannedCommand[]
  /** printed before scenarios with these needs run: what the target file omits, and a right verdict may depend on */
  warnings?(target: T, needs: Scenario['needs']): string[]
  /** absent if its logs are not read */
  log?(target: T): ProductLog
  /** what a step's `page: /path` opens; absent if the target file describes that itself */
  webUi?(target: T): WebUi
  /** the labels that its readings look for */
  words: Words
  /** what scenarios read from it; each must also work on a healthy cluster */
  readings(target: T): Reading<T>[]
  /** the values of those readings that scenarios judge, each of which the target file can replace */
  facts?: readonly FactName[]
  /** the versions of the product whose documents these follow: `SSM On-Prem 8` */
  modelled?: string
  /** the few facts of those readings that may differ after a fault: roles, counters, times */
  mayDiffer: MayDiffer[]
  /** product-specific state that must be unchanged on each node after a scenario */
  residue: ProductNodeState<T>
  configuration: Configuration<T>
  /** its own capabilities by name, in addition to the general ones */
  capabilities: Record<string, Capability<T>>
  /** the services of a node that generic scenarios may kill or pause */
  services(target: T): string[]
  /** kinds of fault that only this product knows */
  faults: FaultKind[]
  /** set if its console can reboot a node; otherwise that takes a root shell */
  reboot?: RebootSources
  /** by kind of fault, asked before injection: why the product on that node would not recover from it, if so */
  refuses: Record<string, (node: string, context: FaultContext) => Promise<string | undefined>>
  /** what the workload creates and reads back; absent if there is no workload */
  writer?(target: T, access: Access<T>): Writer
  /** what is opened before the first fault and checked after recovery: logins, calls, disks */
  held?(target: T, access: Access<T>): Held[]
  /** machines around the cluster that are not its nodes, by name */
  machines(target: T): Record<string, Peripheral>
  /** absent unless scenarios can be written for this system only, with `system` */
  ownScenarios?: OwnScenarios<Given>
  /** Opens what a scenario works with. */
  open(parts: Parts<T>): Promise<Opened<Given>>
  /** Makes a scenario for any cluster one of this product's; undefined if its disruption cannot happen there. */
  forAny(scenario: PortableScenario): Scenario | undefined
  /** The same for a dry run, which reaches nothing and waits for nothing. */
  rehearse(parts: Pick<Parts<T>, 'cluster' | 'story'>): Given
}

export interface PlannedCommand {
  /** comes before ", Haywire runs" */
  when: string
  /** its place in the target file */
  key: string
  command: string
}

/** The defaults of a system's optional parts. */
const usual = {
  commands: [],
  watch: () => [],
  observers: () => [],
  recoveryWatch: () => ({ limit: 30_000, source: 'most clusters notice a change and act on it within 30 s' }),
  mayFence: false,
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

/** Defines a system. Parts that it omits get their defaults. */
export function systemWith<Given, T extends Target>(own: Own<Given, T>): System<Given, T> {
  return { ...usual, ...own, capabilities: { ...keyCapabilities(own.targetSchema), ...own.capabilities } }
}
