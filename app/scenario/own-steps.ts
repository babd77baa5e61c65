// Connects a scenario's own commands and checks to its run: its nodes, its journal, and who must know of a change.
import { uniqueOf } from '../../harness/run-context.ts'
import { unnoted } from '../../harness/scenario/steps/notes.ts'
import type { Story } from '../../harness/scenario/steps/story.ts'
import type { AfterChange, Observer } from '../../harness/systems/contract/observer.ts'
import { addSourceSteps } from '../catalogue/add-source-steps.ts'
import type { LiveView } from './live-view.ts'
import type { Session } from './session.ts'
import { closePagesIn } from '../../harness/sources/page/sessions.ts'
import { reachIn } from '../../harness/sources/reach.ts'
import { nameOf } from '../../harness/cluster.ts'
import { undoSteps } from '../../harness/leases/heal.ts'
import { Leases } from '../../harness/leases/lease.ts'
import { usualLength } from '../../harness/leases/limits.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { now } from '../../harness/time/clock.ts'
import { limited } from '../../harness/time/deadline.ts'
import { milliseconds } from '../../harness/time/duration.ts'

/** How long the readings around the undo may delay it. */
const readingMs = 30_000

interface RunningScenario {
  live: LiveView
  participants: Pick<Observer, 'beforeChange'>[]
  /** how long the scenario may take */
  timeoutMs?: number
}

/** Disposing of it closes the pages that the steps have opened. */
export interface OwnSteps extends AsyncDisposable {
  /** Lets each action finish, runs each `undo`, newest first, and returns what is left. No `undo` is added later. */
  undo(): Promise<string[]>
}

export function connectOwnSteps(
  story: Story,
  { context, browser, access, journal, history, ownership }: Session,
  { live, participants, timeoutMs = 0 }: RunningScenario,
): OwnSteps {
  const parts = { access, journal, history, kinds: faultKinds, ...(ownership && { ownership }) }
  const leases = new Leases(parts)
  const deadlineMs = timeoutMs + milliseconds(usualLength('unharmed', context.target))
  const actions: Promise<unknown>[] = []
  const changes: Promise<unknown>[] = []
  const beforeChange = async (nodes: string[], signal = story.signal): Promise<AfterChange> => {
    const afterwards: AfterChange[] = []
    for (const { beforeChange: before } of participants)
      if (before) afterwards.push(await unnoted(() => before(nodes, signal)))
    return async () => {
      for (const after of afterwards) await unnoted(after)
    }
  }
  addSourceSteps(story, context.target, {
    unique: uniqueOf(context),
    reach: () => reachIn(live.read(), context.target),
    beforeChange,
    acting: action => void actions.push(action),
    timeline: { now: () => now(history.clock), events: () => live.read().events },
    learnSecret(value) {
      history.masks.learn?.(value)
      journal.append({ type: 'secret', by: 'harness', value })
    },
    async journalled(change, needsUndo) {
      const made = leases.inject(change, { for: `${deadlineMs}ms` }).then(({ id }) => {
        if (!needsUndo()) journal.append({ type: 'lease', id, phase: 'cancelled', by: 'harness' })
      })
      changes.push(made)
      await made
    },
  })
  return {
    async undo() {
      leases.close()
      await Promise.allSettled(actions)
      if (changes.length === 0) return []
      await Promise.allSettled(changes)
      using reading = limited(readingMs)
      const afterChange = await beforeChange(context.target.nodes.map(nameOf), reading.signal).catch(() => undefined)
      // The later readings have their own timeouts.
      using _ = reading.stopClock()
      const { left } = await undoSteps({ ...parts, by: 'harness' })
      await afterChange?.().catch(() => undefined)
      return left
    },
    [Symbol.asyncDispose]: () => closePagesIn(browser),
  }
}
