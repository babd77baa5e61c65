// Waits for the nodes that faults have taken away. An undone fault counts as healed only once they are healthy again.
import { messageOf } from '../text/error-text.ts'
import { eventually, type PollResult } from '../time/eventually.ts'
import type { HealReport } from './heal.ts'
import { noted, notReturned, type Healer, type Journal } from './journal.ts'

/** Tells whether these nodes are healthy. */
export type NodesHealth = (nodes: string[], signal: AbortSignal) => Promise<PollResult<unknown>>

/** A product's health test may have to start a browser and log in. */
const pollWithin = '2min'

/**
 * Call it once all faults are undone. The time limit counts from the last undo, so the guardian and `haywire heal` do
 * not repeat the run's wait. A node that does not return stays in the journal.
 */
export async function awaitReturns(
  { journal, by, health }: { journal: Journal; by: Healer; health: NodesHealth },
  signal = new AbortController().signal,
): Promise<HealReport> {
  const state = journal.read()
  const nodes = notReturned(state)
  if (nodes.length === 0) return { healed: [], left: [] }
  const passedMs = Math.max(0, Date.now() - (state.disturbedMs ?? 0))
  const leftMs = (state.away?.withinMs ?? 0) - passedMs
  let observed = ''
  const observe = async (until: AbortSignal): Promise<PollResult<unknown>> => {
    const found = await health(nodes, until).catch((error: unknown) => ({
      value: undefined,
      satisfied: false,
      observed: messageOf(error),
    }))
    observed = found.observed
    return found
  }
  const names = nodes.join(' and ')
  try {
    await eventually(`${names} returned`, observe, {
      within: `${Math.max(0, leftMs)}ms`,
      pollWithin,
      every: '1s',
      signal,
    })
  } catch {
    return { healed: [], left: [sayNotReturned(nodes, observed)] }
  }
  noted(() => journal.append({ type: 'away', by, nodes: [] }))
  return { healed: [`${names} ${nodes.length === 1 ? 'is' : 'are'} healthy again`], left: [] }
}

export function sayNotReturned(nodes: string[], observed = ''): string {
  return (
    `every fault is undone, but the return of ${nodes.join(' and ')} is unconfirmed${observed && `: ${observed}`}\n` +
    '  by hand: make the cluster healthy, then run `haywire heal`'
  )
}
