// What exists before the first fault and is looked at again once the cluster is healthy: a login, a call, a disk.
import { textOf } from '../text/error-text.ts'
import type { HistoryWriter } from '../history/history.ts'

export interface Held {
  /** its name in a history: `login` */
  name: string
  /** the node that it belongs to, if it belongs to one */
  node?: string
  /** It is only taken in a scenario that is judged by one of these checks. */
  checks: string[]
  /** Both return what they saw, for the history. They reject if they saw nothing. */
  take(signal: AbortSignal): Promise<unknown>
  revisit(signal: AbortSignal): Promise<unknown>
  /** Gives back what `take` took, however the scenario ended. */
  release?(): Promise<void>
}

/** The two operations, by their names in a history. */
export type HeldOperation = 'take' | 'revisit'

/** Runs the operation on all of them at once and writes each result to the history. Never rejects. */
export async function recordHeld(
  all: readonly Held[],
  f: HeldOperation,
  { history, signal }: { history: HistoryWriter; signal: AbortSignal },
): Promise<void> {
  await Promise.all(
    all.map(async (held, index) => {
      const { name: client, node } = held
      const id = f === 'take' ? index + 1 : all.length + index + 1
      const operation = { type: 'op' as const, id, client, f, ...(node === undefined ? {} : { node }) }
      history.append({ ...operation, phase: 'invoke' })
      try {
        history.append({ ...operation, phase: 'ok', value: await held[f](signal) })
      } catch (error) {
        history.append({ ...operation, phase: 'info', error: textOf(error) })
      }
    }),
  )
}
