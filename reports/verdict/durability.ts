// A container that loses power keeps its page cache, unless its data is on a disk of Haywire's.
import { storedId } from '../../harness/history/stored-ids.ts'
import { durability } from '../../harness/target/untested.ts'
import type { HistoryEvent, RunEvent } from '../../harness/history/history.ts'

/** One item if a power loss has left the unsynced writes in place, and otherwise none. */
export function uncheckedDurability({
  run,
  outline,
}: {
  run?: RunEvent | undefined
  outline: readonly HistoryEvent[]
}): { assertion: string; why: string; notApplicable?: true }[] {
  const { twin, power, dataDirectories, notApplicable } = run?.target ?? {}
  const lostPower = outline.some(event => event.type === 'fault' && event.fault === storedId('fault', 'power-off'))
  if (!(twin === true || power === 'engine') || !lostPower || dataDirectories) return []
  const reason = notApplicable?.[durability]
  if (reason !== undefined) return [{ assertion: durability, why: reason, notApplicable: true }]
  return [{ assertion: durability, why: 'a container keeps its unsynced writes, except in `dataDirectories`' }]
}
