// Asserts a requirement that concerns only some clusters, or that only some of them show. Otherwise it says why not.
import { AccessError } from '../../access.ts'
import { message, nested } from '../../message.ts'
import { textOf } from '../../text/error-text.ts'
import { Unreadable } from '../../unreadable.ts'
import type { Expectation, Story } from './story.ts'

export type Finding =
  | { satisfied: boolean; observed: string }
  /** the cluster is not of the kind that the requirement is about, so nothing is missing from the verdict */
  | { inapplicable: string }
  /** the cluster does not show it, so the verdict lists it as not checked */
  | { unreadable: string }

interface Conditional extends Pick<Expectation<unknown>, 'check' | 'expected' | 'rows' | 'within' | 'every'> {
  /** Changes nothing. If it throws the first time, the requirement counts as unreadable. */
  find(signal: AbortSignal): Promise<Finding>
}

/** Use it only on a healthy cluster, where what cannot be read says nothing against the product. */
export async function expectIfApplicable(
  story: Story,
  title: string,
  { find, ...expectation }: Conditional,
): Promise<void> {
  const first = story.dryRun ? undefined : await find(story.signal).catch(asUnreadable)
  story.signal.throwIfAborted()
  if (first && 'inapplicable' in first) {
    const values = { step: nested(title), why: nested(first.inapplicable) }
    return story.step(message('step.does-not-apply', '{step} (does not apply: {why})', values), async () => undefined)
  }
  await story.expect(title, {
    ...expectation,
    ...(first && 'unreadable' in first && first),
    async look(signal) {
      const found = await find(signal)
      if ('satisfied' in found) return { value: undefined, ...found }
      throw new AccessError('broken', 'unreadable' in found ? found.unreadable : found.inapplicable)
    },
  })
}

/** Satisfied if nothing is wrong. */
export function unless(wrong: string[], otherwise: string): Finding {
  return { satisfied: wrong.length === 0, observed: wrong.join('; ') || otherwise }
}

/** A failure of Haywire's own access is left to the assertion, which tries again and reports it. */
function asUnreadable(error: unknown): Finding | undefined {
  return error instanceof AccessError && !(error instanceof Unreadable) ? undefined : { unreadable: textOf(error) }
}
