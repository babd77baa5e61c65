// The console's lines about a fault. A partition has rules on many nodes, but gets one line for each phase.
import type { FaultEvent } from '../../harness/history/history.ts'
import { storedId } from '../../harness/history/stored-ids.ts'
import { takeFault, type Faults, type OpenFault } from '../known.ts'
import { oneLine } from '../redact.ts'
import { count, faultStates } from '../say.ts'
import type { Paint } from './screen.ts'

/** The parts of each partition, by the id that they share, and then by their own. */
export type Partitions = Map<string, Faults>

const partitionKinds = ['isolate', storedId('fault', 'drop-from-peer')]

/** A phase gets no line while another part is in one of these. One part can finish before the next has begun. */
const silencedBy: Record<FaultEvent['phase'], FaultEvent['phase'][]> = {
  requested: ['requested'],
  proven: ['requested'],
  healed: ['healed', 'proven-healed'],
  'proven-healed': ['proven', 'healed'],
}

/** Applies the event, and returns what to print for it. */
export function faultLine(
  { faults, partitions }: { faults: Faults; partitions: Partitions },
  event: FaultEvent,
  paint: Paint,
): string | undefined {
  const fault = takeFault(faults, event)
  const title = partitionKinds.includes(event.fault) ? partitionTitle(partitions, event.id, fault) : fault.title
  if (title === undefined) return undefined
  // The node keeps its new version, so there is nothing to heal.
  if (fault.effect === 'upgraded' && event.phase === 'healed') return undefined
  if (fault.effect === 'upgraded' && event.phase === 'proven-healed')
    return `${paint('cyan', 'finished:')} ${oneLine(title)} (${oneLine(event.detail ?? '')})`
  return `${paint('cyan', `${faultStates[event.phase]}:`)} ${oneLine(title)}`
}

/** Only for the first part that begins a change, and for the last that completes it. */
function partitionTitle(partitions: Partitions, id: string, fault: OpenFault): string | undefined {
  const parts: Faults = partitions.get(fault.blow) ?? new Map()
  partitions.set(fault.blow, parts.set(id, fault))
  if ([...parts.values()].some(part => part !== fault && silencedBy[fault.phase].includes(part.phase))) return undefined
  const [first = fault, ...others] = [...parts.values()].filter(({ phase }) => phase === fault.phase)
  return others.length === 0 ? first.title : `${first.title}, and ${count(others.length, 'more rule')}`
}
