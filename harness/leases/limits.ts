// How long a node may take to come back, and with that, how long whoever heals it waits.
import type { Duration } from '../time/duration.ts'
import type { FaultKind } from '../fault.ts'
import type { Effect } from '../history/history.ts'
import type { Target } from '../target.ts'

/**
 * From power on to an SSH server that answers, in ms. Containers start at once, also on a slow machine; servers count their
 * memory first, and products take some five minutes.
 */
export function bootLimitMs({ power }: Pick<Target, 'power'>): number {
  return power?.driver === 'engine' ? 150_000 : 900_000
}

/** Longest that doing or undoing one fault and proving it may take, in ms: a boot, and what is done before and after it. */
export function faultLimitMs(target: Pick<Target, 'power'>): number {
  return bootLimitMs(target) + 30_000
}

/** Longest that undoing faults of these kinds may take, one after the other, in ms. */
export function healingLimitMs(
  kinds: readonly (Pick<FaultKind, 'lastsMs'> | undefined)[],
  target: Pick<Target, 'power'>,
): number {
  return kinds.reduce((sum, kind) => sum + faultLimitMs(target) + (kind?.lastsMs ?? 0), faultLimitMs(target))
}

/**
 * Longest that the look may take whether a fault is still in force, in ms: it must not keep a cluster broken. A management
 * controller answers after some seconds.
 */
export function inspectionTimeoutMs({ power }: Pick<Target, 'power'>): number {
  return power?.driver === 'engine' ? 5000 : 25_000
}

/**
 * How long a fault may last when nobody says: longer than any step of a scenario, so it ends only what hangs. Two servers may
 * boot one after the other meanwhile. What breaks no node, such as a changed setting, may stay for a whole scenario of
 * restarts.
 */
export function usualLength(effect: Effect, { power }: Pick<Target, 'power'>): Duration {
  if (effect === 'unharmed') return '180min'
  return power?.driver === 'engine' ? '5min' : '30min'
}
