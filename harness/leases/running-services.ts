// Records the services that run before a fault, and restarts those that it took down. systemd passes a stop on to
// dependent units, but not a start, and a user's start command may undo less than the stop command did.
import { AccessError, quote, type Access } from '../access.ts'
import type { FaultContext, StoppedUnits } from '../fault.ts'
import {
  isClusterResource,
  isLasting,
  readUnits,
  showServices,
  startsAtBoot,
  unitsIn,
  type UnitProperties,
} from '../host/systemd-units.ts'
import { hasMachineShell, nodeOf, shellOn } from '../own-commands.ts'
import { patientTimeoutMs, readBoot } from './boot.ts'
import { openFaults, type Journal, type RunningServices } from './journal.ts'

type Context = Pick<FaultContext, 'access' | 'signal'>

/** A node may have been fenced, and waiting for it would delay the fault or its heal. */
const briefTimeoutMs = 5000
/** systemd gives a service 90 s to start. */
const startTimeoutMs = 100_000
/** A unit stops with the units that it names here (systemd.unit(5)). */
const stopsWith = ['Requires', 'Requisite', 'BindsTo', 'PartOf', 'StopPropagatedFrom']

/** What runs on the node and its peers, by node. One that has no systemd or does not answer is left out. */
export async function recordServices(
  node: string,
  journal: Journal,
  context: Context,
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
 * Resolves with the units that it has started, and rejects if one does not start. What runs after a reboot is left to
 * the node, and "No leaked state" judges it, as it does a node that does not answer now.
 */
export async function restartServices(
  stopped: StoppedUnits,
  journal: Journal,
  context: Context & Pick<FaultContext, 'lease'>,
): Promise<string[]> {
  const open = openFaults(journal.read())
  const index = open.findIndex(({ id }) => id === context.lease)
  const { fault: { node } = { node: '' }, running = {} } = open[index] ?? {}
  const before = running[node]
  const now = before && (await servicesOn(node, context, briefTimeoutMs))
  if (!now || now.boot !== before.boot) return []
  const ofLaterFaults = open
    .slice(0, index)
    .flatMap(later => (later.fault.node === node && later.running?.[node]?.units) || [])
  const left = new Set([...now.units, ...before.resources, ...ofLaterFaults])
  const missing = before.units.filter(id => !left.has(id))
  const ranAnywhere = new Set(Object.values(running).flatMap(({ units }) => units))
  const started: string[] = []
  for (;;) {
    const due: string[] = []
    for (const unit of await show(
      missing.filter(id => !started.includes(id)),
      node,
      context,
    )) {
      const needed = await show(unitsIn(unit, stopsWith), node, context)
      const wantedIds = unitsIn(unit, ['Wants']).filter(id => ranAnywhere.has(id))
      const pulledIn = [...needed, ...(await show(wantedIds, node, context))]
      // Starting it would also start what it needs or wants, which may be a resource that has moved.
      const mayStart = wasTakenDown(unit, needed, { stopped, before }) && pulledIn.every(isSatisfied)
      if (mayStart && (await belongsOn(node, unit, running, context))) due.push(unit.Id ?? '')
    }
    if (due.length === 0) return started
    const start = `systemctl start --no-ask-password -- ${due.map(quote).join(' ')}`
    await output(node, start, context, startTimeoutMs).catch((cause: Error) => {
      if (cause instanceof AccessError) throw cause
      throw new Error(`${due.join(' and ')} stopped with it, and must be started on ${cause.message}`, { cause })
    })
    started.push(...due)
  }
}

/** A service that has crashed for another reason is a finding about the cluster, which a restart would hide. */
function wasTakenDown(
  unit: UnitProperties,
  needed: UnitProperties[],
  { stopped, before }: { stopped: StoppedUnits; before: RunningServices },
): boolean {
  if (unit.ActiveState !== 'inactive' && unit.ActiveState !== 'failed') return false
  const wasHit = stopped === 'any' ? unit.ActiveState === 'inactive' : stopped.includes(unit.Id ?? '')
  return (wasHit && startsAtBoot(unit)) || needed.some(one => startOf(one) > before.lastStart)
}

function isSatisfied({ ActiveState, LoadState, Type, RemainAfterExit }: UnitProperties): boolean {
  return ActiveState === 'active' || LoadState === 'not-found' || (Type === 'oneshot' && RemainAfterExit === 'no')
}

/** A service that only some nodes ran may follow a role, as one that keepalived's notify script starts. */
async function belongsOn(
  node: string,
  unit: UnitProperties,
  before: Record<string, RunningServices>,
  context: Context,
): Promise<boolean> {
  const runsIt = ({ units }: RunningServices): boolean => units.includes(unit.Id ?? '')
  const without = peersOf(node, context.access).filter(peer => !before[peer] || !runsIt(before[peer]))
  if (without.length === 0) return true
  if (!startsAtBoot(unit)) return false
  const now = await Promise.all(without.map(peer => servicesOn(peer, context, briefTimeoutMs)))
  return !now.some(running => running && runsIt(running))
}

function peersOf(node: string, { target }: Access): string[] {
  const own = nodeOf(target, node)
  return target.nodes.filter(({ name, role }) => name !== node && role === own?.role).map(({ name }) => name)
}

async function servicesOn(node: string, context: Context, timeoutMs: number): Promise<RunningServices | undefined> {
  const { access, signal } = context
  if (!hasMachineShell(access.target, node)) return undefined
  try {
    const all = readUnits(await output(node, showServices, context, timeoutMs))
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

function startOf(unit: UnitProperties): number {
  return Number(unit.ActiveEnterTimestampMonotonic ?? 0)
}

async function show(ids: string[], node: string, context: Context): Promise<UnitProperties[]> {
  if (ids.length === 0) return []
  const asked = `Id,LoadState,ActiveState,Type,RemainAfterExit,UnitFileState,WantedBy,ActiveEnterTimestampMonotonic`
  const command = `systemctl show -p ${asked},Wants,${stopsWith.join(',')} -- ${ids.map(quote).join(' ')}`
  return readUnits(await output(node, command, context, patientTimeoutMs))
}

async function output(node: string, command: string, { access, signal }: Context, timeoutMs: number): Promise<string> {
  const { code, stdout, stderr } = await shellOn(access, node).run(command, { signal, timeoutMs })
  if (code !== 0) throw new Error(`${node}: ${stderr.trim() || `systemctl exited ${code}`}`)
  return stdout
}
