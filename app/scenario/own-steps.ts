// Connects a scenario's own commands and checks to its run: the nodes that are there, and who must know of a change.
import { uniqueOf } from '../../harness/run-context.ts'
import { unnoted } from '../../harness/scenario/steps/notes.ts'
import type { Story } from '../../harness/scenario/steps/story.ts'
import type { AfterChange, Observer } from '../../harness/systems/contract/observer.ts'
import { addSourceSteps } from '../catalogue/add-source-steps.ts'
import type { LiveView } from './live-view.ts'
import type { Session } from './session.ts'
import { closePagesIn } from '../../harness/sources/page/sessions.ts'
import { reachIn } from '../../harness/sources/reach.ts'

/** Disposing of the result closes the pages that the steps have opened. */
export function connectOwnSteps(
  story: Story,
  { context, browser }: Session,
  { live, participants }: { live: LiveView; participants: Pick<Observer, 'beforeChange'>[] },
): AsyncDisposable {
  addSourceSteps(story, context.target, {
    unique: uniqueOf(context),
    reach: () => reachIn(live.read(), context.target),
    async beforeChange(nodes) {
      const afterwards: AfterChange[] = []
      for (const { beforeChange } of participants)
        if (beforeChange) afterwards.push(await unnoted(() => beforeChange(nodes, story.signal)))
      return async () => {
        for (const after of afterwards) await unnoted(after)
      }
    },
  })
  return { [Symbol.asyncDispose]: () => closePagesIn(browser) }
}
