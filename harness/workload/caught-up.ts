// Reads a replica's records once it has caught up, or once the wait has timed out.
import type { Duration } from '../time/duration.ts'
import { eventually, NotObserved } from '../time/eventually.ts'
import type { OnLag, StoredRecord } from './workload.ts'

interface Wait {
  node: string
  wanted: StoredRecord[]
  within: Duration
  signal: AbortSignal
  onLag?: OnLag
}

/** The final records on `node`. It waits only for the wanted names; a check compares the contents. */
export async function caughtUp(
  read: (signal: AbortSignal) => Promise<StoredRecord[]>,
  { node, wanted, within, signal, onLag }: Wait,
): Promise<StoredRecord[]> {
  const began = performance.now()
  try {
    const copied = await eventually(
      `${node} has the records that clients see`,
      async until => {
        const lagMs = Math.round(performance.now() - began)
        const value = await read(until)
        const satisfied = namesOf(value).isSupersetOf(namesOf(wanted))
        if (!satisfied) onLag?.(lagMs)
        return { value, satisfied, observed: `${value.length} records` }
      },
      { within, every: '1s', signal },
    )
    return copied.value
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
    return read(signal)
  }
}

function namesOf(records: StoredRecord[]): Set<string> {
  return new Set(records.map(({ name }) => name))
}
