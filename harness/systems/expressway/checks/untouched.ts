// Decides whether a fault explains why a peer dropped a call or a registration.
import type { ScenarioView } from '../../../check.ts'
import { wasHit } from '../../../checks/analysis/faults.ts'
import { sayMs } from '../../../time/duration.ts'
import type { Tolerance } from '../../../tolerance.ts'

/** How long after a heal the affected peer may still restart or catch up, in ms. */
const restartsMs = 60_000

export const restartAfterHeal: Tolerance = {
  name: 'peer-restarts-after-heal',
  allows: `a call or registration that a peer drops up to ${sayMs(restartsMs)} after a fault on it was healed`,
  reason: 'A peer may restart to rejoin, and its clients notice a loss only with their next request.',
}

/** Whether the peer had no fault during this period or shortly before. A changed setting does not count as a fault. */
export function isUntouched(view: ScenarioView, node: string, from: number, to = from): boolean {
  return !wasHit(view, { node, from, to }, restartsMs)
}

/** Whether only the tolerance `restartAfterHeal` applies to the peer. */
export function isJustHealed(view: ScenarioView, node: string, from: number, to = from): boolean {
  return !isUntouched(view, node, from, to) && !wasHit(view, { node, from, to }, 0)
}
