// Finds a `write` that stores nothing before the first fault, so that it is not taken for data lost in a fault.
import { eventually, NotObserved, type PollResult } from '../time/eventually.ts'
import { lagMs } from './late-writes.ts'

interface Client {
  create(name: string): Promise<{ phase: string }>
  names(prefix: string, signal: AbortSignal): Promise<string[]>
}

/** A replica may lag more on a cluster that has just started than in the final read-back. */
const listedWithinMs = 3 * lagMs

/**
 * Writes records until one is listed, and returns their names if none ever is. A cluster that loses only some, and a
 * write or read that fails, are left for the checks to judge.
 */
export async function unlistedTrialWrites(client: Client, prefix: string, signal: AbortSignal): Promise<string[]> {
  const written: string[] = []
  let due: number | undefined
  const look = async (until: AbortSignal): Promise<PollResult<string[]>> => {
    const name = `${prefix}try-${written.length + 1}`
    if ((await client.create(name)).phase !== 'ok') return { value: [], satisfied: true, observed: 'a write failed' }
    written.push(name)
    due ??= performance.now() + listedWithinMs
    const isOverdue = performance.now() > due
    const listed = await client.names(prefix, until).catch(() => undefined)
    if (listed?.length !== 0) return { value: [], satisfied: true, observed: 'no empty list' }
    return { value: written, satisfied: isOverdue, observed: 'an empty list' }
  }
  try {
    return (await eventually('a record is listed', look, { within: '1min', every: '1s', signal })).value
  } catch (error) {
    if (error instanceof NotObserved) return []
    throw error
  }
}
