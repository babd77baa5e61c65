// Finds the time in which a node that was frozen cannot yet know that it has lost its role.
import type { ScenarioView } from '../../check.ts'
import type { Tolerance } from '../../tolerance.ts'
import { isRecord, readingsOf } from '../analysis/evidence.ts'
import { faultsOf } from '../analysis/faults.ts'
import type { RoleHistory } from '../analysis/primaries.ts'
import { spansOf, wasPrimary } from '../analysis/roles.ts'
import { limitOf } from '../analysis/format.ts'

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

/** The allowance is for giving up the role: a standby has none, and it ends if the node takes the role again. */
export function thawsOfPrimaries(view: ScenarioView, { held: roles, limitMs }: RoleHistory): Thaw[] {
  return thawsOf(view).flatMap(({ node, from, to }) => {
    const reelected = spansOf(roles, limitMs).find(
      ({ notYet, ...span }) => span.node === node && notYet?.value === false && !notYet.error && notYet.t > from,
    )
    // The flight records that show its role are fetched only at the end of the scenario.
    const mayHaveBeenPrimary = wasPrimary(roles, node, from) ?? view.end === undefined
    return mayHaveBeenPrimary ? { node, from, to: Math.min(to, reelected?.first.t ?? Infinity) } : []
  })
}

/**
 * For each freeze, the time until `limits.demotionAfterFreeze` after the node resumed. The node may claim to be primary
 * in that time, but must never acknowledge a write.
 */
export function thawsOf(view: ScenarioView): Thaw[] {
  const letGoMs = limitOf(view, 'letGoMs')?.limit ?? 0
  return faultsOf(view)
    .filter(({ effect }) => effect === 'frozen')
    .map(({ node, began, phases }) => {
      const from = phases.proven ?? began
      // The node's first flight sample after the freeze shows when it resumed. A node that has none by the end of the
      // scenario, when records are fetched, is not tolerated.
      const resumed =
        readingsOf(view, { probe: 'flight', node }, value => (isRecord(value) ? value : undefined)).readings.find(
          ({ t, value }) => value !== undefined && t > from,
        )?.t ?? (view.end ? from : Infinity)
      return { node, from, to: Math.min(phases.healed ?? Infinity, resumed) + letGoMs }
    })
}
