// Released tolerances that no built-in check uses, with the functions that say when they apply.
import type { ScenarioView } from '../check.ts'
import { wasHit } from '../checks/analysis/faults.ts'
import { retiredTolerances } from '../history/retired-tolerances.ts'
import type { Direction } from '../systems/generic/replication/direction.ts'
import type { Tolerance } from '../tolerance.ts'

const restartsMs = 60_000

export const warmingUp: Tolerance = retired('warming-up')

export const minorityMayRefuse: Tolerance = retired('minority-may-refuse')

export const nodeIsDown: Tolerance = retired('node-is-down')

export const rejoiningNode: Tolerance = retired('rejoining-node')

/** Whether a standby follows another standby. */
export function cascades({ primary, upstreams }: Direction): boolean {
  return [...upstreams.values()].some(upstream => upstream.kind === 'node' && upstream.name !== primary)
}

export const restartAfterHeal: Tolerance = retired('peer-restarts-after-heal')

/** Whether only the tolerance `restartAfterHeal` applies to the peer. */
export function isJustHealed(view: ScenarioView, node: string, from: number, to = from): boolean {
  return wasHit(view, { node, from, to }, restartsMs) && !wasHit(view, { node, from, to }, 0)
}

export const restartByHeal: Tolerance = retired('vm-started-by-heal')

function retired(name: string): Tolerance {
  const found = retiredTolerances.find(one => one.name === name)
  if (!found) throw new Error(`${name} is not a retired tolerance`)
  return { name, allows: found.allows, reason: found.reason }
}
