// What a peer may not do while nothing is done to it.
import type { ScenarioView } from '../../../check.ts'
import { wasHit } from '../../../checks/analysis/faults.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'

/** So long after a heal the peer that was hit may still restart, or find out what it missed, in ms. */
const restartsMs = 60_000

export const restartAfterHeal: Tolerance = {
  name: 'peer-restarts-after-heal',
  allows: `a call or registration that a peer drops up to ${sayMs(restartsMs)} after a fault on it was healed`,
  reason: 'A peer may restart to rejoin, and its clients notice a loss only with their next request.',
}

/**
 * Whether nothing had been done to that peer, between these moments and for a while before, that excuses it from serving
 * as always. A setting that was saved there does not.
 */
export function isUntouched(view: ScenarioView, node: string, from: number, to = from): boolean {
  return !wasHit(view, { node, from, to }, restartsMs)
}

/** Whether only `restartAfterHeal` excuses that peer. */
export function isJustHealed(view: ScenarioView, node: string, from: number, to = from): boolean {
  return !isUntouched(view, node, from, to) && !wasHit(view, { node, from, to }, 0)
}
