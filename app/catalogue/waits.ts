// The rules for the length of a run's holds and watches. The runner and the plan share them.
import { isLoss } from '../../harness/checks/analysis/losses.ts'
import { timeoutsFor } from '../../harness/systems/generic/limits.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import type { Effect } from '../../harness/history/history.ts'
import type { Target } from '../../harness/target/target.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { switchoverName } from '../../harness/systems/generic/operations/faults.ts'

/** How long a repeated fault lasts after its failover: twice the lag from which a list counts as stale. */
export const afterFailoverMs = 10_000

/** Without exactly one primary role, no single failover shows that the cluster has dealt with a fault. */
export function hasOneRole(target: Target): boolean {
  return !('activeActive' in target && target.activeActive) && !('services' in target && target.services)
}

/** How long the degraded cluster is watched if the scenario does not say. */
export function fullHoldMs(target: Target): number {
  return milliseconds(timeoutsFor(target).noticed)
}

/** A fault that is in force on a node. */
export interface Harm {
  fault: string
  effect: Effect
  hitsPrimary: boolean
}

export function takesNodeAway(effect: Effect): boolean {
  return isLoss(effect) || effect === 'stopped'
}

/** Whether the cluster has to do without its primary until the heal. A deleted pod is replaced before that. */
export function removesPrimary(harms: Harm[]): boolean {
  return harms.some(
    ({ fault, effect, hitsPrimary }) =>
      hitsPrimary && takesNodeAway(effect) && fault !== switchoverName && !faultKinds[fault]?.removesPod,
  )
}

/** For each kind of fault, the longest time for which a run has watched the cluster after the failover. */
export class HeldFaults {
  readonly #longestMs = new Map<string, number>()

  /** Whether a full hold would only repeat an earlier one. */
  cover(harms: Harm[], lengthMs: number): boolean {
    return (this.#longestMs.get(kindOf(harms)) ?? 0) >= lengthMs
  }

  add(harms: Harm[], lengthMs: number): void {
    if (!this.cover(harms, lengthMs)) this.#longestMs.set(kindOf(harms), lengthMs)
  }
}

/** Faults that overlap are a kind of their own. */
function kindOf(harms: Harm[]): string {
  return String(harms.map(({ fault, effect, hitsPrimary }) => `${fault} ${effect} ${hitsPrimary}`).sort())
}

/** A node that is back from a fault. */
export interface Return {
  node: string
  fault: string
  effect: Effect
  /** It has lost the primary role, so it might take it back. */
  wasDemoted: boolean
}

/** The returns that a run has watched in full. Each node is watched once for each kind of return. */
export class WatchedReturns {
  readonly #ranks = new Map<string, number>()

  /** Whether a full watch would only repeat earlier ones. The first of a run never does. */
  cover(returns: Return[], judgesFailback: boolean): boolean {
    const isWatched = (one: Return): boolean => (this.#ranks.get(keyOf(one)) ?? -1) >= rankOf(one, judgesFailback)
    return returns.length > 0 && returns.every(isWatched)
  }

  add(returns: Return[], judgesFailback: boolean): void {
    for (const one of returns)
      this.#ranks.set(keyOf(one), Math.max(this.#ranks.get(keyOf(one)) ?? 0, rankOf(one, judgesFailback)))
  }
}

const kindByEffect: Partial<Record<Effect, string>> = {
  off: 'boot',
  restarted: 'boot',
  'cut-off': 'reconnection',
  'cut-apart': 'reconnection',
  stopped: 'restart',
  upgraded: 'upgrade',
  frozen: 'resumption',
}

/** A node that was only impaired and kept its role was never away, so one watch serves for all of them. */
function keyOf({ node, fault, effect, wasDemoted }: Return): string {
  // A switchover comes from the target file, so it has no kind of its own.
  const stated = fault === switchoverName ? 'resumption' : faultKinds[fault]?.returnsBy
  const kind = stated ?? kindByEffect[effect] ?? (wasDemoted ? 'resumption' : undefined)
  return kind === undefined ? 'impairment' : `${kind} of ${node}`
}

/** A watch that could not have shown a failback does not replace one that could. */
function rankOf({ wasDemoted }: Return, judgesFailback: boolean): number {
  return wasDemoted ? 1 + Number(judgesFailback) : 0
}
