// A fault is a value; injecting it gives a lease. A fault kind knows how to do, prove, undo and prove the undoing, from
// its journal line alone.
import type { Access } from './access.ts'
import type { Dropped, Effect } from './history/history.ts'
import type { Need } from './needs.ts'
import type { Target } from './target.ts'

/** A fault that does nothing yet: what, where, and the plain data its kind needs to do and undo it. */
export interface Fault<P = unknown> {
  kind: string
  node: string
  parameters: P
  /** of a fault from `defineFault`: what histories and reports call it */
  custom?: { name: string; description: string }
  /** one line for people: `isolate primary-node from every network, both directions` */
  title: string
}

/** What a proof saw; `proven: false` says why the fault cannot be called effective (or healed). */
export type Proof = { proven: true; evidence: string } | { proven: false; why: string }

export interface FaultContext {
  access: Access
  /** the lease's id: names our own nft table, marker file or timer on the node */
  lease: string
  /** ms after which whatever was armed on the node undoes the fault by itself */
  deadlineMs: number
  signal: AbortSignal
  /** told when the node will undo the fault by itself, before it is done */
  armed(how: string): void
}

/**
 * One kind of fault, one file. Every function works from the parameters alone, so that another process can heal from
 * the journal; `heal` may be called for a fault that never took hold, or twice.
 */
export interface FaultKind<P = unknown> {
  name: string
  /** one sentence, for `haywire list` */
  what: string
  /** how it is done and undone, and what it cannot show, for the report */
  details?: string
  /** What it does to its node. */
  effect(parameters: P): Effect
  /** Which traffic it drops, if it is a network fault. */
  drops?(parameters: P): Dropped
  /**
   * what the target must have (`root-shell`, `nft`, `power`, `console`), for `haywire list`; a scenario is skipped by
   * its own `needs`
   */
  needs: (Need | 'console')[]
  /** how much longer than usual doing or undoing it may take, in ms */
  lastsMs?: number
  /**
   * Looks at the node and changes nothing: which processes, which links. What it returns is journalled as the
   * parameters before the fault is done.
   */
  prepare?(parameters: P, node: string, context: FaultContext): Promise<P>
  /** Does it; what the node printed, where that is worth showing. */
  inject(parameters: P, node: string, context: FaultContext): Promise<string | void>
  prove(parameters: P, node: string, context: FaultContext): Promise<Proof>
  /**
   * Looks, before it is undone, whether it is in force still: one that ended by itself leaves in doubt whatever was
   * seen. Absent where nothing of it lasts.
   */
  inForce?(parameters: P, node: string, context: FaultContext): Promise<Proof>
  heal(parameters: P, node: string, context: FaultContext): Promise<string | void>
  proveHealed(parameters: P, node: string, context: FaultContext): Promise<Proof>
  /**
   * What the undoing still needs to take effect, asked once everything is healed; undefined where it is in force. Absent
   * where it always is.
   */
  afterwards?(node: string, context: Pick<FaultContext, 'access' | 'signal'>): Promise<Fault | undefined>
  /** for a plan: with what of the target file it is done, where its title does not say that */
  by?(parameters: P, node: string): string
  /** how a person undoes it by hand; with the target where it is only planned: how it is done may depend on that */
  undo(parameters: P, node: string, lease: string, target?: Target): string
}

/** The name under which histories record a fault. */
export function recordedName({ kind, custom }: Fault): string {
  return custom?.name ?? kind
}

/** The nodes that these faults break, once each; what is done around a node breaks none. */
export function nodesBrokenBy(faults: readonly Fault[], kinds: Readonly<Record<string, FaultKind>>): string[] {
  return [
    ...new Set(
      faults.flatMap(({ kind, node, parameters }) => (kinds[kind]?.effect(parameters) === 'unharmed' ? [] : [node])),
    ),
  ]
}
