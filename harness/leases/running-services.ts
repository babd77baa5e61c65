// Records the services that run before a fault, and restarts those that it took down. systemd passes a stop on to
// dependent units, but not a start, and a user's start command may undo less than the stop command did.
import type { Access } from '../access.ts'
import type { FaultContext, StoppedUnits } from '../fault.ts'
import {
  isClusterResource,
  isLasting,
  readUnits,
  showServices,
  startsAtBoot,
  type UnitProperties,
} from '../host/systemd-units.ts'
import { hasMachineShell, nodeOf } from '../own-commands.ts'
import { patientTimeoutMs, readBoot } from './boot.ts'
import { isOff } from './fenced-nodes.ts'
import { openFaults, type Journal, type RunningServices } from './journal.ts'
import { startUnits, systemdSays, type UnitContext } from './start-units.ts'

/** A node may have been fenced, and waiting for it would delay the fault or its heal. */
const briefTimeoutMs = 5000

/** What runs on the node and its peers, by node. One that has no systemd or does not answer is left out. */
export async function recordServices(
  node: string,
  journal: Journal,
  context: UnitContext,
): Promise<Record<string, RunningServices> | undefined> {
  const open = openFaults(journal.read())
  const read = async (name: string): Promise<RunningServices | undefined> => {
    if (name === node) return servicesOn(name, context, patientTimeoutMs)
    // What runs on a peer during its own fault says nothing about where a service belongs.
    const first = open.findLast(({ fault }) => fault.node === name)
    return first ? first.running?.[name] : servicesOn(name, context, briefTimeoutMs)
  }
  const names = [node, ...peersOf(node, context.access)]
  const found = await Promise.all(names.map(read))
  return found[0] && Object.fromEntries(found.flatMap((running, index) => (running ? [[names[index], running]] : [])))
}

/**
 * Resolves with the units that it has started, and rejects if one does not start. What a reboot has lost is
 * left until the verdict: see lost-at-boot.ts.
 */
export async function restartServices(
  { stopped, dependents }: { stopped: StoppedUnits; dependents: string[] },
  journal: Journal,
  context: UnitContext & Pick<FaultContext, 'lease'>,
): Promise<string[]> {
  const open = openFaults(journal.read())
  const index = open.findIndex(({ id }) => id === context.lease)
  const { fault: { node } = { node: '' }, running = {} } = open[index] ?? {}
  const before = running[node]
  const now = before && (await servicesOn(node, context, briefTimeoutMs))
  if (!now && (dependents.length === 0 || (await isOff(node, context.access, context.signal).catch(() => false))))
    return []
  const ofLaterFaults = open
    .slice(0, index)
    .flatMap(later => (later.fault.node === node && later.running?.[node]?.units) || [])
  const missing = now && now.boot === before.boot ? before.units.filter(id => !now.units.includes(id)) : []
  const left = new Set([...(before?.resources ?? []), ...ofLaterFaults])
  const isDue = async (unit: UnitProperties, needed: UnitProperties[]): Promise<boolean> => {
    // A service that only some nodes ran may follow a role, as one that keepalived's notify script starts.
    const belongsHere = startsAtBoot(unit) || peersWithout(unit, node, running, context.access).length === 0
    const isOwed =
      dependents.includes(unit.Id ?? '') || (before && belongsHere && wasTakenDown(unit, needed, { stopped, before }))
    return isOwed === true && !(await hasMoved(unit, node, running, context))
  }
  const ids = [...new Set([...dependents, ...missing])].filter(id => !left.has(id))
  return startUnits({ ids, running, isDue }, node, context)
}

/** A service that has crashed for another reason is a finding about the cluster, which a restart would hide. */
function wasTakenDown(
  unit: UnitProperties,
  needed: UnitProperties[],
  { stopped, before }: { stopped: StoppedUnits; before: RunningServices },
): boolean {
  const wasHit = stopped === 'any' ? unit.ActiveState === 'inactive' : stopped.includes(unit.Id ?? '')
  return (wasHit && startsAtBoot(unit)) || needed.some(one => startOf(one) > before.lastStart)
}

/** Whether a peer runs it now that is not known to have run it before. */
export async function hasMoved(
  unit: UnitProperties,
  node: string,
  before: Record<string, RunningServices>,
  context: UnitContext,
): Promise<boolean> {
  if (!before[node]) return false
  const without = peersWithout(unit, node, before, context.access)
  const now = await Promise.all(without.map(peer => servicesOn(peer, context, briefTimeoutMs)))
  return now.some(running => running?.units.includes(unit.Id ?? ''))
}

export function peersWithout(
  { Id = '' }: UnitProperties,
  node: string,
  running: Record<string, RunningServices>,
  access: Access,
): string[] {
  return peersOf(node, access).filter(peer => !running[peer]?.units.includes(Id))
}

export function peersOf(node: string, { target }: Access): string[] {
  const own = nodeOf(target, node)
  return target.nodes.filter(({ name, role }) => name !== node && role === own?.role).map(({ name }) => name)
}

export async function servicesOn(
  node: string,
  context: UnitContext,
  timeoutMs: number,
): Promise<RunningServices | undefined> {
  const { access, signal } = context
  if (!hasMachineShell(access.target, node)) return undefined
  try {
    const all = readUnits(await systemdSays(node, showServices, context, timeoutMs))
    const units = all.filter(unit => unit.SubState === 'running' && isLasting(unit))
    if (all.length === 0) return undefined
    return {
      boot: (await readBoot(access, node, signal, timeoutMs))?.id ?? '',
      lastStart: Math.max(...all.map(startOf)),
      units: units.flatMap(({ Id }) => Id ?? []),
      resources: units.filter(isClusterResource).flatMap(({ Id }) => Id ?? []),
    }
  } catch {
    // systemd does not answer on a node that is shutting down, nor an ordinary user on one without D-Bus.
    signal.throwIfAborted()
    return undefined
  }
}

export function startOf(unit: UnitProperties): number {
  return Number(unit.ActiveEnterTimestampMonotonic ?? 0)
}
