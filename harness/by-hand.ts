// Gives a person a task and measures its effect meanwhile, so that the walk back from the rack is part of no time.
import { askToDo } from './person.ts'
import { either } from './time/deadline.ts'
import { longestMs } from './time/duration.ts'
import { eventually } from './time/eventually.ts'

/** One answer may be a flicker of the status command. */
const sightingsNeeded = 2

/** Resolves when the person has confirmed the task, or when `isDone` has shown it, which withdraws the question. */
export async function askUntilSeen(
  task: string,
  isDone: ((signal: AbortSignal) => Promise<boolean>) | undefined,
  signal: AbortSignal,
): Promise<void> {
  const over = new AbortController()
  using until = either(signal, over.signal)
  const waits = [askToDo(task, until.signal), ...(isDone ? [untilSeen(task, isDone, until.signal)] : [])]
  try {
    await Promise.race(waits)
  } finally {
    over.abort(new Error('Haywire has measured that it is done'))
    await Promise.allSettled(waits)
  }
}

function untilSeen(
  task: string,
  isDone: (signal: AbortSignal) => Promise<boolean>,
  signal: AbortSignal,
): Promise<unknown> {
  let sightings = 0
  const observe = async (until: AbortSignal) => {
    sightings = (await isDone(until)) ? sightings + 1 : 0
    return { value: sightings, satisfied: sightings >= sightingsNeeded, observed: '' }
  }
  return eventually(task, observe, { within: `${longestMs}ms`, every: '250ms', signal })
}
