// When a node that was frozen cannot know yet what has happened meanwhile.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord, readingsOf } from '../analysis/evidence.ts'
import { faultsOf } from '../analysis/faults.ts'
import { limitOf } from '../analysis/say.ts'

export const thawedPrimary: Tolerance = {
  name: 'thawed-primary',
  allows:
    'a primary that was frozen and still calls itself primary for at most `limits.demotionAfterFreeze` after it ' +
    'is resumed',
  reason: 'Nothing fences a frozen node, so it needs a moment to notice how much time has passed.',
}

export interface Thaw {
  node: string
  from: number
  to: number
}

/**
 * Nothing fences a node that was frozen: for as long as its bound says, it may believe that no time has passed. It may
 * never acknowledge anything meanwhile.
 */
export function thawsOf(view: ScenarioView): Thaw[] {
  const letGoMs = limitOf(view, 'letGoMs')?.limit ?? 0
  return faultsOf(view)
    .filter(({ effect }) => effect === 'frozen')
    .map(({ node, began, phases }) => {
      const from = phases.proven ?? began
      // Its own first word after the freeze says when it woke, whoever woke it; nothing is excused of one that never
      // spoke again. Its records are fetched in the end.
      const awake =
        readingsOf(view, { probe: 'flight', node }, value => (isRecord(value) ? value : undefined)).readings.find(
          ({ t, value }) => value !== undefined && t > from,
        )?.t ?? (view.end ? from : Infinity)
      return { node, from, to: Math.min(phases.healed ?? Infinity, awake) + letGoMs }
    })
}
