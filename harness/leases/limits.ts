// Timeouts for booting a node and for injecting and healing faults.
import { milliseconds, type Duration } from '../time/duration.ts'
import type { FaultKind, Fault } from '../fault.ts'
import type { Effect } from '../history/history.ts'
import type { Target } from '../target/target.ts'

/** A cluster may decide to fence a node just before a heal, and its fence agent takes time. */
export const lateFencingMs = 30_000

/** A BMC reports "off" some seconds after the command; a container engine does at once. */
export const offWithin = '30s'

/**
 * The timeout from power-on until SSH answers. Containers start quickly even on a slow host. Servers run a memory test
 * first, and the products take about five minutes.
 */
export function bootLimitMs({ power }: Pick<Target, 'power'>): number {
  return power?.driver === 'engine' ? 150_000 : 900_000
}

/** How long after a heal the cleanup waits for the cluster to serve. Without `power`, no pod waits for a boot. */
export function servesAgainWithinMs(target: Pick<Target, 'power' | 'kubernetes'>): number {
  return target.kubernetes && !target.power ? 90_000 : bootLimitMs(target)
}

/** The timeout for injecting or healing one fault and proving it: one boot, plus the work around it. */
export function faultLimitMs(target: Pick<Target, 'power'>): number {
  return bootLimitMs(target) + 30_000
}

/** The timeout for healing faults of these kinds one after another. */
export function healingLimitMs(
  kinds: readonly (Pick<FaultKind, 'lastsMs'> | undefined)[],
  target: Pick<Target, 'power'>,
): number {
  return kinds.reduce((sum, kind) => sum + faultLimitMs(target) + (kind?.lastsMs ?? 0), faultLimitMs(target))
}

/**
 * The timeout for checking that a fault is still active. It is short because it delays the heal, but a BMC needs
 * several seconds to answer.
 */
export function inspectionTimeoutMs({ power }: Pick<Target, 'power'>): number {
  return power?.driver === 'engine' ? 5000 : 25_000
}

/**
 * A fault's default deadline. It is longer than any step, including two boots in a row, so it only ends a scenario that
 * hangs. A fault that breaks no node, such as a changed setting, may stay through many restarts.
 */
export function usualLength(effect: Effect, { power }: Pick<Target, 'power'>): Duration {
  if (effect === 'unharmed') return '180min'
  return power?.driver === 'engine' ? '5min' : '30min'
}

/** How long a scenario may wait during one fault because the target's limits allow it. */
export function statedWaitsMs({ bounds }: Pick<Target, 'bounds'>): number {
  const { outageMs = 0, writeStallMs = 0, giveUpMs = 0, toldMs = 0, viewsAgreeMs = 0 } = bounds
  return Math.max(outageMs, writeStallMs) + Math.max(giveUpMs, toldMs) + viewsAgreeMs
}

/** The usual deadline, unless the target's limits need a longer one. A fault may have to outlast two failovers. */
export function deadlineMs(usual: Duration, target: Pick<Target, 'power' | 'bounds'>): number {
  const { recoveryWatchMs: _afterTheHeal, dataLossMs: _notAWait, ...limits } = target.bounds
  const others = Object.entries(limits).flatMap(([name, limit]) => (name.endsWith('Ms') ? limit : []))
  return Math.max(milliseconds(usual), Math.max(2 * statedWaitsMs(target), ...others) + faultLimitMs(target))
}

/** How long a fault may stay in force while people take part, including pauses for discussion. */
export const attendedLength: Duration = '30min'

/** The usual deadline of faults that are injected as one, whatever each of them does to its node. */
const jointLength: Duration = '30min'

/** `paced` replaces the usual deadline while people take part. `waitsMs` is how long the fault may be kept. */
export function defaultDeadlineMs(
  { parameters }: Fault,
  kind: FaultKind | undefined,
  target: Pick<Target, 'power' | 'bounds'>,
  { joint, paced, waitsMs = 0 }: { joint?: boolean | undefined; paced?: Duration | undefined; waitsMs?: number },
): number {
  const effect = kind?.effect(parameters) ?? 'unharmed'
  const usual = effect === 'unharmed' || !paced ? usualLength(effect, target) : paced
  // The deadline runs from the request, and a user's command and its proof may take minutes.
  const commandsMs = 2 * (kind?.timeoutMs?.(parameters) ?? 0)
  return Math.max(deadlineMs(joint ? jointLength : usual, target), waitsMs + faultLimitMs(target)) + commandsMs
}

/** How often to ask whether a silent node has power. A BMC is slow, and the cluster's fence agent needs it too. */
export function powerEveryMs({ power }: Pick<Target, 'power'>): number {
  return power?.driver === 'engine' ? 250 : 5000
}
