// When a service's clock may be wrong without the cluster being at fault.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { skewMs } from '../analysis/clocks.ts'
import { dataNodesIn } from '../analysis/evidence.ts'
import { ended, faultsOf, type FaultTimeline } from '../analysis/faults.ts'
import { isDown } from '../analysis/losses.ts'
import { healthOf } from '../analysis/phases.ts'
import { takenIn } from '../analysis/samples.ts'

const syncMs = 120_000

export const clockSkew: Tolerance = {
  name: 'service-clock-skew',
  allows: `a service clock that moves by at most ${sayMs(skewMs)}`,
  reason: 'The clocks of two nodes differ a little, and a virtual machine starts from a clock with whole seconds.',
}

export const syncAfterBoot: Tolerance = {
  name: 'clock-sync-after-boot',
  allows:
    `a wrong clock at a node's own endpoint in the first ${sayMs(syncMs)} after that node's return, ` +
    'and at a shared endpoint if every node that runs has just returned; the clock must be right in the end',
  reason: 'A node that has just booted may answer before NTP has set its clock.',
}

export const movedByFault: Tolerance = {
  name: 'clock-moved-by-fault',
  allows:
    "a wrong clock at a node's own endpoint while a fault moves that node's clock, " +
    'and at a shared endpoint unless the node stays a standby',
  reason: 'Haywire has set that clock itself.',
}

export const stoppedByMigration: Tolerance = {
  name: 'clock-stopped-by-migration',
  allows: 'a service clock that has fallen behind by no more than the total duration of the live migrations so far',
  reason: "A live migration pauses the virtual machine, and its clock, for part of the migration's duration.",
}

/** The tolerance that allows any time at this node's endpoint, or without a node at a shared one. */
export function wrongClockAllowedBy(
  view: ScenarioView,
  { node, endsRight }: { node: string | undefined; endsRight: boolean },
  t: number,
): Tolerance | undefined {
  const servers = node === undefined ? dataNodesIn(view) : [node]
  const moved = servers.flatMap(server => clockFaultsAt(view, server, t))
  if (moved.some(fault => node !== undefined || !stayedStandby(view, fault))) return movedByFault
  if (node === undefined && !endsRight) return undefined
  return servers.length > 0 && servers.every(server => hasJustReturned(view, server, t)) ? syncAfterBoot : undefined
}

/** The longest that faults of this kind can have paused the service until `t`. A migration is over at its proof. */
export function longestPauseMs(view: ScenarioView, migration: string | undefined, t: number): number {
  return faultsOf(view)
    .filter(({ fault, began }) => fault === migration && began <= t)
    .reduce((sum, { began, phases: { proven = t } }) => sum + Math.min(proven, t) - began, 0)
}

function clockFaultsAt(view: ScenarioView, node: string, t: number): FaultTimeline[] {
  return faultsOf(view)
    .filter(fault => fault.node === node && fault.mechanism === 'clock-change')
    .filter(({ began, phases }) => t >= began && t <= (phases['proven-healed'] ?? Infinity))
}

function stayedStandby(view: ScenarioView, fault: FaultTimeline): boolean {
  const roles = takenIn({ from: fault.began, to: ended(fault) }, healthOf(view).primaries.get(fault.node) ?? [])
  return roles.length > 0 && roles.every(({ state }) => state === 'bad')
}

function hasJustReturned(view: ScenarioView, node: string, t: number): boolean {
  return faultsOf(view)
    .filter(({ effect }) => isDown(effect) || effect === 'restarted' || effect === 'upgraded')
    .some(fault => fault.node === node && t >= fault.began && t <= ended(fault) + syncMs)
}
