// Reads a replica's records once it has caught up, or once the wait has timed out.
import type { Duration } from '../time/duration.ts'
import { eventually, NotObserved } from '../time/eventually.ts'
import type { StoredRecord } from './workload.ts'

/** The final records on `node`. It waits only for the names to match; a check compares the contents. */
export async function caughtUp(
  read: (signal: AbortSignal) => Promise<StoredRecord[]>,
  { node, wanted, within, signal }: { node: string; wanted: StoredRecord[]; within: Duration; signal: AbortSignal },
): Promise<StoredRecord[]> {
  try {
    const copied = await eventually(
      `${node} has the records that clients see`,
      async until => {
        const value = await read(until)
        return { value, satisfied: namesOf(value) === namesOf(wanted), observed: `${value.length} records` }
      },
      { within, every: '1s', signal },
    )
    return copied.value
  } catch (error) {
    if (!(error instanceof NotObserved)) throw error
    return read(signal)
  }
}

function namesOf(records: StoredRecord[]): string {
  return [...new Set(records.map(({ name }) => name))].sort().join()
}
