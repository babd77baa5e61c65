// Starts stopped units without side effects. systemd also starts what a unit needs or wants, which may be a resource
// that has moved, and stops what it conflicts with.
import { AccessError, quote } from '../access.ts'
import type { FaultContext } from '../fault.ts'
import { readUnits, showUnits, stopsWith, unitsIn, type UnitProperties } from '../host/systemd-units.ts'
import { shellOn } from '../own-commands.ts'
import { patientTimeoutMs } from './boot.ts'
import type { RunningServices } from './journal.ts'

export type UnitContext = Pick<FaultContext, 'access' | 'signal'>

interface Candidates {
  ids: string[]
  /** what ran before, by node */
  running: Record<string, RunningServices>
  /** asked for each that is down, with the units that it needs */
  isDue: (unit: UnitProperties, needed: UnitProperties[]) => boolean | Promise<boolean>
}

/** systemd gives a service 90 s to start. */
const startTimeoutMs = 100_000

/** Resolves with the units that it has started, and rejects if one does not start. */
export async function startUnits(candidates: Candidates, node: string, context: UnitContext): Promise<string[]> {
  const due = await startable(candidates, node, context)
  if (due.length === 0) return []
  const start = `systemctl start --no-ask-password -- ${due.map(quote).join(' ')}`
  await systemdSays(node, start, context, startTimeoutMs).catch((cause: Error) => {
    if (cause instanceof AccessError) throw cause
    throw new Error(`${due.join(' and ')} stopped with the fault, and must be started on ${cause.message}`, { cause })
  })
  const ids = candidates.ids.filter(id => !due.includes(id))
  return [...due, ...(await startUnits({ ...candidates, ids }, node, context))]
}

export async function unitsOn(node: string, ids: string[], context: UnitContext): Promise<UnitProperties[]> {
  return ids.length === 0 ? [] : readUnits(await systemdSays(node, showUnits(ids), context, patientTimeoutMs))
}

export async function systemdSays(
  node: string,
  command: string,
  { access, signal }: UnitContext,
  timeoutMs: number,
): Promise<string> {
  const { code, stdout, stderr } = await shellOn(access, node).run(command, { signal, timeoutMs })
  if (code !== 0) throw new Error(`${node}: ${stderr.trim() || `systemctl exited ${code}`}`)
  return stdout
}

export function isDown({ ActiveState }: UnitProperties): boolean {
  return ActiveState === 'inactive' || ActiveState === 'failed' || ActiveState === 'deactivating'
}

/** Units may need each other, as corosync and sbd do, so they start together. */
async function startable({ ids, running, isDue }: Candidates, node: string, context: UnitContext): Promise<string[]> {
  const ranAnywhere = new Set(Object.values(running).flatMap(({ units }) => units))
  const show = (names: string[]): Promise<UnitProperties[]> => unitsOn(node, names, context)
  let due: { unit: UnitProperties; lacks: UnitProperties[] }[] = []
  for (const unit of (await show(ids)).filter(isDown)) {
    const needed = await show(unitsIn(unit, stopsWith))
    if (!(await isDue(unit, needed)) || !(await show(unitsIn(unit, ['Conflicts', 'ConflictedBy']))).every(isDown))
      continue
    const wanted = await show(unitsIn(unit, ['Wants']).filter(id => ranAnywhere.has(id)))
    due.push({ unit, lacks: [...needed, ...wanted].filter(one => !isHarmless(one)) })
  }
  for (;;) {
    const together = new Set(due.map(({ unit }) => unit.Id))
    due = due.filter(({ lacks }) => lacks.every(({ Id }) => together.has(Id)))
    if (due.length >= together.size) return due.flatMap(({ unit }) => (unit.CanStart === 'no' ? [] : (unit.Id ?? [])))
  }
}

/** Whether pulling it in leaves nothing new running. */
function isHarmless({ Id = '', ActiveState, LoadState, Type, RemainAfterExit }: UnitProperties): boolean {
  const isJob = Type === 'oneshot' && RemainAfterExit === 'no'
  return (
    ActiveState === 'active' || LoadState === 'not-found' || isJob || /\.slice$|^network(?:-online)?\.target$/.test(Id)
  )
}
