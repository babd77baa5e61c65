// Tracks things that are created before the first fault and checked after recovery, such as a login, a call or a disk.
import { textOf } from '../text/error-text.ts'
import type { HistoryWriter } from '../history/history.ts'

export interface Held {
  /** its name in a history: `login` */
  name: string
  /** the node that it belongs to, if it belongs to one */
  node?: string
  /** It is created only in scenarios that use one of these checks. */
  checks: string[]
  /** `take` creates it and `revisit` checks it. Both return an observation for the history, or reject. */
  take(signal: AbortSignal): Promise<unknown>
  revisit(signal: AbortSignal): Promise<unknown>
  /** Releases what `take` created, however the scenario ended. */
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
