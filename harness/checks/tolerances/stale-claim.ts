// A deposed primary may go on claiming its role, if it cannot commit and nobody has required it to step down.
import type { ScenarioView } from '../../check.ts'
import type { Writes } from '../../presentation.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import type { ProbeReading } from '../analysis/evidence.ts'
import { isSetByTarget, limitOf } from '../analysis/format.ts'
import { directWritesOf } from '../analysis/ledger.ts'
import type { RoleHistory } from '../analysis/primaries.ts'
import {
  abilityOf,
  hasKeptRole,
  rivalsIn,
  writeResolutionMs,
  type Ability,
  type Rivals,
} from '../analysis/rival-claims.ts'
import { overlapsOf, resolutionOf, wasPrimary, type Overlap, type RoleSamples } from '../analysis/roles.ts'
import { membersIn } from '../analysis/votes.ts'

export const staleClaim: Tolerance = {
  name: 'stale-claim',
  allows:
    'a faulted primary that still calls itself primary after another took over, if at every moment a write to one ' +
    `of them was waiting, or failed within ${sayMs(writeResolutionMs)}; only if the target file states neither ` +
    '`limits.leaderOverlap` nor a guarantee of fencing',
  reason: 'Much software learns only at the heal that it was replaced. Until then, it refuses or blocks every commit.',
}

export interface JudgedClaim extends Rivals {
  ability: Ability
  /** `unproven`: it may be harmless, but only the claims are known */
  result: 'harmless' | 'unproven' | 'split-brain'
}

/** Whether the target leaves it to the nodes' writes to decide. */
export function mayKeepClaim(view: ScenarioView): boolean {
  if (view.run?.target?.allowsStaleClaims !== true) return false
  return !isSetByTarget(view, 'stepDownMs') && !limitOf(view, 'stepDownMs')?.limit
}

export function judgeClaim(view: ScenarioView, roles: RoleSamples, overlap: Overlap, writes: Writes): JudgedClaim {
  const rivals = rivalsIn(view, roles, overlap)
  const ability = abilityOf(view, rivals, writes)
  const judged = (result: JudgedClaim['result']): JudgedClaim => ({ ...rivals, ability, result })
  if (!rivals.fault || !mayKeepClaim(view)) return judged('split-brain')
  if (ability.kind === 'one-commits') return judged('harmless')
  if (hasKeptRole(view, roles, rivals)) return { ...judged('split-brain'), fault: undefined }
  // In a pair, no majority can have deposed a node. Its writes may still tell, if the scenario is running.
  const mayBeHarmless = membersIn(view).length > 2 || (view.end === undefined && directWritesOf(view).length > 0)
  return judged(ability.kind === 'only-claims' && mayBeHarmless ? 'unproven' : 'split-brain')
}

/** The times in which a deposed primary claimed the role, and was not seen to use it. */
export function staleClaimsOf(
  view: ScenarioView,
  { held: roles, limitMs }: RoleHistory,
  writes: Writes,
): JudgedClaim[] {
  if (!mayKeepClaim(view)) return []
  return overlapsOf(roles, limitMs, 0)
    .map(overlap => judgeClaim(view, roles, overlap, writes))
    .filter(({ result }) => result !== 'split-brain')
}

/** The same history, in which a deposed primary loses the role when its successor has it. */
export function withoutStaleClaims(view: ScenarioView, history: RoleHistory, writes: Writes): RoleHistory {
  const stale = staleClaimsOf(view, history, writes)
  if (stale.length === 0) return history
  const held = new Map(history.held)
  for (const { old, successor, from, to } of stale) {
    // The overlap ends with the successor's latest sample, and the old primary's may be later still.
    const until = to + resolutionOf(held.get(successor))
    const isStale = ({ t, end }: ProbeReading<boolean>): boolean =>
      end >= from && (t <= to || (t <= until && wasPrimary(history.held, successor, t) === true))
    held.set(old, held.get(old)?.map(one => (one.value && isStale(one) ? { ...one, value: false } : one)) ?? [])
  }
  return { ...history, held }
}
