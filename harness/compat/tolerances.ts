// Released tolerances that no built-in check uses, with the functions that say when they apply.
import type { ScenarioView } from '../check.ts'
import { promptMs } from '../checks/analysis/availability.ts'
import { wasHit } from '../checks/analysis/faults.ts'
import type { Direction } from '../systems/generic/replication/direction.ts'
import { underWayMs } from '../systems/zstack/checks/vm-starts.ts'
import { sayMs } from '../time/duration.ts'
import type { Tolerance } from '../tolerance.ts'

const warmsUpMs = 10_000
const restartsMs = 60_000

export const warmingUp: Tolerance = {
  name: 'warming-up',
  allows: `answers that all take longer than ${sayMs(promptMs)}, for up to ${sayMs(warmsUpMs)} in a row`,
  reason: 'A server that has just started is slow at first.',
}

export const minorityMayRefuse: Tolerance = {
  name: 'minority-may-refuse',
  allows: "refusals at a node's own endpoint while a partition keeps that node in a minority",
  reason: 'A node that cannot reach a majority cannot know whether its data is current.',
}

export const nodeIsDown: Tolerance = {
  name: 'node-is-down',
  allows: "no answer at a node's own endpoint while a fault keeps that node off, frozen, stopped or unreachable",
  reason: 'The fault itself takes that endpoint away. The endpoints of the other nodes are judged as usual.',
}

export const rejoiningNode: Tolerance = {
  name: 'rejoining-node',
  allows: 'an interruption at the endpoint of the faulted node while other nodes serve, within `limits.convergence`',
  reason: 'A former primary restarts its service to become a standby.',
}

/** Whether a standby follows another standby. */
export function cascades({ primary, upstreams }: Direction): boolean {
  return [...upstreams.values()].some(upstream => upstream.kind === 'node' && upstream.name !== primary)
}

export const restartAfterHeal: Tolerance = {
  name: 'peer-restarts-after-heal',
  allows: `a call or registration that a peer drops up to ${sayMs(restartsMs)} after a fault on it was healed`,
  reason: 'A peer may restart to rejoin, and its clients notice a loss only with their next request.',
}

/** Whether only the tolerance `restartAfterHeal` applies to the peer. */
export function isJustHealed(view: ScenarioView, node: string, from: number, to = from): boolean {
  return wasHit(view, { node, from, to }, restartsMs) && !wasHit(view, { node, from, to }, 0)
}

export const restartByHeal: Tolerance = {
  name: 'vm-started-by-heal',
  allows: `a VM that starts while the fault by-hand or maintenance is healed, or up to ${sayMs(underWayMs)} later`,
  reason: 'Healing these faults starts the VMs that ran before them.',
}
