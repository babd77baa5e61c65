// Starts the services that ran before a scenario, and that a boot during it did not start. This comes after the
// verdict, because Haywire's repair is not the cluster's recovery.
import { isHelper, startsAtBoot, stopsWith, unitsIn, type UnitProperties } from '../host/systemd-units.ts'
import { messageOf } from '../text/error-text.ts'
import { patientTimeoutMs } from './boot.ts'
import type { FencedNodes } from './fenced-nodes.ts'
import { noted, type Journal, type RunningServices } from './journal.ts'
import { hasMoved, peersWithout, servicesOn, startOf } from './running-services.ts'
import { isDown, startUnits, unitsOn, type UnitContext } from './start-units.ts'
import { onNodesOf, type NodeEnv } from '../own-commands.ts'

interface Repair extends UnitContext {
  running: Record<string, RunningServices>
}

/** Any node may boot, because the cluster may fence it. */
export async function noteServices(journal: Journal, context: UnitContext): Promise<void> {
  const running = await servicesByNode(context)
  if (Object.keys(running).length > 0) journal.append({ type: 'services', by: 'harness', running })
}

export async function servicesByNode(context: UnitContext): Promise<Record<string, RunningServices>> {
  const running: Record<string, RunningServices> = {}
  await Promise.all(
    context.access.target.nodes.map(async ({ name }) => {
      const found = await servicesOn(name, context, patientTimeoutMs)
      if (found) running[name] = found
    }),
  )
  return running
}

/** Call it once all faults are healed. It tries once, and says what it has started and what has stayed down. */
export async function startLostAtBoot(
  { journal, access, by, ownership }: FencedNodes,
  signal: AbortSignal = new AbortController().signal,
): Promise<{ healed: string[]; left: string[] }> {
  const [healed, left]: [string[], string[]] = [[], []]
  const { services: running } = journal.read()
  if (!running || (await ownership?.successor()) !== undefined) return { healed, left }
  const repair = { access, signal, running }
  const repairNode = async (node: string, before: RunningServices): Promise<void> => {
    const ids = await lostOn(node, before, repair)
    const started = await startUnits({ ids, running, isDue: unit => isSafeToStart(unit, node, repair) }, node, repair)
    if (started.length > 0) healed.push(`Haywire started ${started.join(', ')} on ${node}, because the boot did not`)
    const down = (await unitsOn(node, ids, repair)).filter(isDown).map(({ Id }) => Id)
    if (down.length > 0)
      left.push(
        `${node} booted without services that ran before. If they should run there: systemctl start ${down.join(' ')}`,
      )
  }
  // Members may wait for each other as they start.
  await Promise.all(
    Object.entries(running).map(([node, before]) =>
      repairNode(node, before).catch((error: unknown) => void left.push(messageOf(error))),
    ),
  )
  noted(() => journal.append({ type: 'services', by }))
  return { healed, left }
}

async function lostOn(node: string, before: RunningServices, repair: Repair): Promise<string[]> {
  const now = await servicesOn(node, repair, patientTimeoutMs)
  if (!now) throw new Error(`it is unknown whether ${node} has lost services, because its systemd does not answer`)
  if (now.boot === before.boot) return []
  const missing = before.units.filter(id => !now.units.includes(id) && !before.resources.includes(id))
  const lost: string[] = []
  for (const unit of await unitsOn(node, missing, repair)) {
    const isQueued = /^[1-9]/.test(unit.Job ?? '')
    if (!isQueued && !isHelper(unit) && !(await hasMoved(unit, node, repair.running, repair))) lost.push(unit.Id ?? '')
  }
  return lost
}

function isSafeToStart(unit: UnitProperties, node: string, repair: Repair): boolean {
  const wasStoppedSince = unit.ActiveState !== 'failed' && startOf(unit) > 0
  return !wasStoppedSince && unit.LoadState === 'loaded' && (startsAtBoot(unit) || mayStartDisabled(unit, node, repair))
}

/**
 * A database may be disabled at boot so that a former primary cannot return as a second one. So a disabled service
 * starts only if `onNodes.start` starts it, or a service that it needs. If a peer did not run it, it may follow a role.
 */
export function mayStartDisabled(unit: UnitProperties, node: string, { access, running }: Repair): boolean {
  const { start } = onNodesOf<{ start?: unknown; env?: NodeEnv }>(access.target, node)
  const named = unitsStartedBy(String(start))
  const isNamed = unitsIn(unit, ['Id', ...stopsWith]).some(id => named.includes(id))
  return isNamed && peersWithout(unit, node, running, access).length === 0
}

/** None if the command does anything else, such as turning a former primary into a standby first. */
function unitsStartedBy(command: string): string[] {
  const [, names] = /^(?:sudo )?systemctl start ([\w@. -]+)$/.exec(command.trim()) ?? []
  return names?.split(' ').flatMap(name => [name, `${name}.service`]) ?? []
}
