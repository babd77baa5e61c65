// Released exports for ZStack: the readers of the nodes' flight records, and the words of the Hosts page.
import type { ScenarioView } from '../check.ts'
import { isRecord, once, type Reading } from '../checks/reading/evidence.ts'
import type { Finding } from '../checks/reading/findings.ts'
import { heldBy, recordsOf, type Held } from '../checks/reading/roles.ts'
import type { Host } from '../systems/zstack/hosts.ts'

export const stateWords: Record<Host['state'], RegExp> = {
  Enabled: /启用|Enabled/,
  Disabled: /停用|禁用|Disabled/,
  PreMaintenance: /预维护|PreMaintenance/,
  Maintenance: /维护模式|Maintenance/,
}

export const statusWords: Record<Host['status'], RegExp> = {
  Connected: /已连接|Connected/,
  Connecting: /连接中|Connecting/,
  Disconnected: /已?失联|未连接|Disconnected/,
}

interface Flight {
  copies: number
  worked?: number
}

export const flightsOf = once(view => {
  const { records, missing } = recordsOf(view, readFlight)
  return { records: new Map([...records].map(([node, looks]) => [node, running(looks)])), missing }
})

export function running(looks: Reading<Flight>[]): Reading<Flight>[] {
  const before = mostAtWork(looks, 0)
  // What came after the last sample is unknown.
  const after = mostAtWork(looks.toReversed(), Infinity).toReversed()
  return looks.map((look, index) => ({
    ...look,
    value: { copies: Math.min(look.value?.copies ?? 0, before[index + 1] as number, after[index + 1] as number) },
  }))
}

export function copyHolders(view: ScenarioView): { held: Held; missing: Finding[] } {
  const { records, missing } = flightsOf(view)
  const again = [...records].filter(([, looks]) => looks.some(({ value }) => value && value.copies > 1))
  return {
    held: new Map([
      ...heldBy(records, ({ copies }) => copies > 0),
      ...[...heldBy(new Map(again), ({ copies }) => copies > 1)].map(
        ([node, looks]) => [`a second copy on ${node}`, looks] as const,
      ),
    ]),
    missing,
  }
}

function mostAtWork(looks: Reading<Flight>[], atFirst: number): number[] {
  const most = [atFirst]
  for (const { value } of looks) {
    const { copies = 0, worked = copies } = value ?? {}
    most.push(Math.max(Math.min(most.at(-1) as number, copies), worked))
  }
  return most
}

function readFlight(value: unknown): Flight | undefined {
  if (!isRecord(value) || typeof value.copies !== 'number') return undefined
  return { copies: value.copies, ...(typeof value.worked === 'number' ? { worked: value.worked } : {}) }
}
