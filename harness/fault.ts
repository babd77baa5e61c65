// Defines faults, which are plain data, and fault kinds, which inject, prove and heal them.
import type { Access, PowerAction } from './access.ts'
import type { Dropped, Effect } from './history/history.ts'
import type { Mechanism } from './history/vocabulary.ts'
import type { StopEnding } from './history/schema/fault.ts'
import type { FaultAsStep } from './fault-step.ts'
import type { Need } from './target/needs.ts'
import { deviceOf, type Target } from './target/target.ts'

/** A description of a fault, such as `powerOff(node)`. It does nothing until you pass it to `cluster.inject()`. */
export interface Fault<P = unknown> {
  /** the id of its fault kind, such as `power-off` */
  kind: string
  /** the name of the node or device that it affects */
  node: string
  /** what the fault kind needs to inject and heal it; stored as JSON in the journal */
  parameters: P
  /** for a fault from `defineFault`: its name and description in histories and reports */
  custom?: { name: string; description: string }
  /** Clients need not be served while it lasts. Their outage counts from its heal, and reports say so. */
  plannedOutage?: true
  /** Its heal follows its hold at once, as with `for` in a test plan, unless the hold began too late for that. */
  hasStatedLength?: true
  /** one line for the console and reports, such as `power off pg-1` */
  title: string
  /** It only changes data. It is undone after all faults, and is not in the history, where it would excuse outages. */
  isChange?: true
}

/** Whether a fault took effect (or was healed), with the evidence or the reason why not. */
export type Proof = { proven: true; evidence: string } | { proven: false; why: string }

export interface FaultContext {
  access: Access
  /** the lease's id, used to name Haywire's nft table, marker file or timer on the node */
  lease: string
  /** the time after which a timer on the node should undo the fault */
  deadlineMs: number
  signal: AbortSignal
  /** set for a heal that may come long after the run has died, as by `haywire heal` */
  mayBeLate?: boolean
  /** set for the heal of a fault that was never proven. One that was `interrupted` or unanswered may yet take effect */
  unproven?: 'failed' | 'interrupted' | undefined
  /** Call this if `inject` has waited for a person, and has watched the proof meanwhile. */
  doneByHand?(): void
  /** Call this from `inject` or `prove` with how a graceful stop ended, so that the verdict can name a kill. */
  stopped?: ((ending: StopEnding) => void) | undefined
  /** Call this before injecting, once the node is set up to undo the fault by itself. */
  armed(how: string): void
}

/**
 * The implementation of one kind of fault. Each method must work from the parameters only, so that another process can
 * heal the fault from the journal. `heal` may be called twice, or for a fault that never took effect.
 */
export interface FaultKind<P = unknown>
  extends
    FaultDescription<P>,
    FaultConsequences<P>,
    FaultPreconditions<P>,
    FaultLifecycle<P>,
    FaultTimeouts<P>,
    FaultOnKubernetes<P>,
    FaultUses {
  name: string
  /** one sentence, for `haywire list` */
  what: string
  /** What it does to its node. */
  effect(parameters: P): Effect
  /** How it does that, if the checks need to know. */
  mechanism?: Mechanism
  /** the capabilities that the target must have, for `haywire list`; only a scenario's own `needs` make it skip */
  needs: (Need | 'console')[]
  /** Injects the fault. May return the node's output, for the report. */
  inject(parameters: P, node: string, context: FaultContext): Promise<string | void>
  prove(parameters: P, node: string, context: FaultContext): Promise<Proof>
  heal(parameters: P, node: string, context: FaultContext): Promise<string | void>
  proveHealed(parameters: P, node: string, context: FaultContext): Promise<Proof>
  /** Instructions for undoing it manually. `target` is passed for `--plan`, as the instructions may depend on it. */
  undo(parameters: P, node: string, lease: string, target?: Target): string
}

/** What reports and `--plan` say about a fault. */
interface FaultDescription<P> {
  /** for the report: how it is injected and healed, and what it cannot test */
  details?: string
  /** It is a planned operation, so the acceptance report does not present its outage as that of a failure. */
  graceful?: true
  /** For `--plan`: what it would run on this target. It gets the parameters from before `prepare`. */
  plan?(parameters: P, node: string, target: Target): FaultPlan
  /**
   * For `--plan`: which setting of the target file it uses.
   * @deprecated Use `plan`.
   */
  by?(parameters: P, node: string): string
}

/** What a fault does to the cluster, in more detail than its `effect`. */
interface FaultConsequences<P> {
  /** set if its effect is `off`, but the node's power driver still reports it as on */
  keepsPower?: true
  /** Set if it stops services. Its heal then also restarts the services that went down with them. */
  stops?(parameters: P, node: string): StoppedUnits | undefined
  /** With `stops`: the units of any type that were known beforehand to go down with them. */
  dependents?(parameters: P): string[]
  /** Which traffic it drops, if it is a network fault. */
  drops?(parameters: P): Dropped
  /** whether the software starts anew or goes on after the heal, if the effect does not say */
  returnsBy?: 'restart' | 'resumption'
  /** a cluster need not fail over for it, so a scenario may assert the service after the heal only */
  needsNoFailover?: true
}

/** The reasons to skip the scenarios that have a fault. */
interface FaultPreconditions<P> {
  /**
   * Asked in order on every node before a run; a reason skips the scenarios that have this fault. Kinds that list the
   * same function share its answer. `prepare` must refuse such a node too, because it may have changed since.
   */
  hazards?(target: Target): WhyNot[]
  /** Whether the hazards do not apply to a fault with these parameters. */
  avoidsHazards?(parameters: P): boolean
  /** What the target lacks for a fault with these parameters. A reason skips the scenarios that have it. */
  whyImpossible?(parameters: P, node: string, target: Target): string | undefined
  /** Whether a person injects or undoes it. An unattended run skips the scenarios that have such a fault. */
  needsPerson?(parameters: P, node: string, target: Target): boolean
}

/** Further calls around the injection and the heal. */
interface FaultLifecycle<P> {
  /**
   * Inspects the node without changing it, for example to find processes or links. The result replaces the parameters,
   * and is journalled before the fault is injected.
   */
  prepare?(parameters: P, node: string, context: FaultContext): Promise<P>
  /**
   * Checks, just before the heal, that the fault is still active. If it ended early, the run is inconclusive. Omit it
   * for a fault with no lasting state.
   */
  inForce?(parameters: P, node: string, context: FaultContext): Promise<Proof>
  /** For a fault that ends by itself: waits for that. Its lease is healed then, and no sooner. */
  untilOver?(parameters: P, node: string, context: Pick<FaultContext, 'access' | 'signal'>): Promise<Proof>
  /** The other nodes that `heal` must reach. If the cluster has fenced one, it is powered on first. */
  alsoHealsOn?(parameters: P): string[]
  /**
   * Called after the heal. Returns the reason if the node now shows that the fault was milder than it claims, which
   * makes the run inconclusive. `sinceMs` is the `performance.now()` of its request.
   */
  disprove?:
    | ((sinceMs: number, node: string, context: Pick<FaultContext, 'access' | 'signal'>) => Promise<string | undefined>)
    | undefined
  /**
   * Called after all faults are healed. Returns a further action, such as a restart, if the heal needs one to take
   * effect.
   */
  afterwards?(node: string, context: Pick<FaultContext, 'access' | 'signal'>): Promise<Fault | undefined>
}

/** More time for a fault that is slow to inject or heal. */
interface FaultTimeouts<P> {
  /** extra time allowed for injecting or healing it */
  lastsMs?: number
  /** How long each of its commands and proofs may take, if the user decides that. */
  timeoutMs?(parameters: P): number
}

/** How a fault behaves if its node is a pod. */
interface FaultOnKubernetes<P> {
  /** set if it runs in `access.podNetwork` on a pod */
  usesPodNetwork?: true
  /** it removes its node's pod, and is over for that node when the replacement starts */
  removesPod?: true
  /** On Kubernetes: moves Haywire's own pods out of its way. The time for that is no part of the fault. */
  makeWay?(node: string, context: Pick<FaultContext, 'access' | 'signal'>): Promise<void>
  /** Prolongs a hold until the platform below the cluster, such as Kubernetes, has reacted to the fault. */
  untilNoticed?(parameters: P, context: Pick<FaultContext, 'access' | 'signal'>): Promise<void>
}

/** Offers a fault to test plans and to `haywire explore`. */
interface FaultUses {
  /** how a test plan injects it; absent if it is only a part of a longer procedure */
  step?: FaultAsStep
  /** the uses of it that `haywire explore` draws from */
  examples?: FaultExample[]
  /** A use that `haywire explore` draws for each of the target's services. */
  serviceExample?(service: string): FaultExample
}

/** The systemd units that a fault stops directly, or `any` if that is up to a user's command. */
export type StoppedUnits = string[] | 'any'

/** In a dry run, it stands for the id that a fault gets when it is injected. */
export const anyLease = 'LEASE'

/** Where and what, as in `as root on pg-1: sync`, or what the node's power driver is asked. */
export type PlannedAction = string | { power: PowerAction }

/** What a fault would run. Capitals stand for what only the node can tell. */
export interface FaultPlan {
  do: PlannedAction[]
  proof: PlannedAction[]
  /** absent if the heal only follows the instructions for undoing it manually */
  undo?: PlannedAction[]
  undoProof?: PlannedAction[]
}

/** Inspects a node without changing it. If a fault would harm it, resolves or rejects with the reason. */
export type WhyNot = (node: string, context: Pick<FaultContext, 'access' | 'signal'>) => Promise<string | void>

/** One use of a fault, as `haywire explore` writes it into a scenario. */
export interface FaultExample {
  /** stored in explore.json; no spaces */
  name: string
  /** completes "the primary …" */
  says: string
  /** The code that makes the fault, or a list of faults with `takesAll`. `node` is the code for the node. */
  code(node: string): string
  /** the function of `haywire/faults` that the code calls */
  imports?: string
  /** the function of `haywire` that the code calls */
  helper?: string
  /** default: those of its kind */
  needs?: Need[]
  /** the first fault set that has it; a new example starts a new set, so that resumed explorations do not change */
  since: number
  /** its place among the examples that are new in that set, which decides what a seed draws */
  order?: number
  /** the products' documents do not say what must hold during it */
  genericOnly?: true
  /** it is over once it has been injected */
  isOver?: true
  /** it involves all nodes, so none of them can have another fault meanwhile */
  takesAll?: true
  /** it may break more than one node, which `blastRadius: single-node` forbids */
  breaksSeveral?: true
}

/** The name under which histories record a fault. */
export function recordedName({ kind, custom }: Fault): string {
  return custom?.name ?? kind
}

type Kinds = Readonly<Record<string, FaultKind>>

/** What a fault does to the cluster. One on a device breaks no member, though some may need that device. */
export function effectOf({ kind, node, parameters }: Fault, kinds: Kinds, target: Pick<Target, 'devices'>): Effect {
  return deviceOf(target, node) ? 'unharmed' : (kinds[kind]?.effect(parameters) ?? 'hurt')
}

/** The distinct nodes that these faults break, directly or through a device. An `unharmed` fault breaks none. */
export function nodesBrokenBy(faults: readonly Fault[], kinds: Kinds, target: Pick<Target, 'devices'> = {}): string[] {
  const broken = faults.flatMap(({ kind, node, parameters }) => {
    if (kinds[kind]?.effect(parameters) === 'unharmed') return []
    const device = deviceOf(target, node)
    return device ? (device.neededBy ?? []) : node
  })
  return [...new Set(broken)]
}

export function needsPerson({ kind, node, parameters }: Fault, kinds: Kinds, target: Target): boolean {
  return kinds[kind]?.needsPerson?.(parameters, node, target) ?? false
}

/** The extra time for injecting or healing a fault. Each has a look, a command and a proof. */
export function extraTimeOf({ kind, parameters }: Fault, kinds: Kinds): { lastsMs: number } {
  return { lastsMs: (kinds[kind]?.lastsMs ?? 0) + 3 * (kinds[kind]?.timeoutMs?.(parameters) ?? 0) }
}
