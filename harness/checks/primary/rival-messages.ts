// Says what two primaries were seen to do, and whether that rests on their writes or only on their claims.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { fromTo, limitOf } from '../analysis/format.ts'
import type { Operation } from '../analysis/ledger.ts'
import { mayKeepClaim, type JudgedClaim } from '../tolerances/stale-claim.ts'

/** `claimed` says when both reported being primary. */
export function describeRivals(view: ScenarioView, claim: JudgedClaim, claimed: string): string {
  const { ability, old, successor, fault } = claim
  switch (ability.kind) {
    case 'one-address':
      return `${claimed}, and both held the address ${ability.address}`
    case 'both-commit':
      return (
        `${claimed}, and both acknowledged writes: ` +
        `${sayWrites(old, ability.ofOld)}, and ${sayWrites(successor, ability.ofSuccessor)}`
      )
    case 'one-commits':
      return `${claimed}. Only one of them acknowledged writes at a time, but ${sayRequirement(view, claim)}`
    case 'only-claims': {
      const known = `These claims are all that Haywire knows: ${ability.why}`
      // No write could excuse this overlap, so there is nothing to settle.
      if (!fault || !mayKeepClaim(view)) return `${claimed}. ${known}`
      const edits = [ability.edit ?? [], 'state `limits.leaderOverlap` (`0s` forbids any overlap)'].flat().join(', or ')
      const rule = claim.result === 'split-brain' ? ', and a pair has no majority to stop one of them' : ''
      return `${claimed}${rule}. ${known}. To settle it, ${edits}`
    }
  }
}

/** One note for each node whose claim was harmless. */
export function staleClaimNotes(claims: JudgedClaim[]): string[] {
  const harmless = claims.filter(({ result }) => result === 'harmless')
  return [...Map.groupBy(harmless, ({ old }) => old)].flatMap(([old, own]) => {
    const [longest] = own.toSorted((a, b) => durationOf(b) - durationOf(a))
    if (longest?.ability.kind !== 'one-commits') return []
    return (
      `${old} still claimed to be primary for ${sayMs(durationOf(longest))} beside ${longest.successor}, ` +
      'but only one of them acknowledged writes at a time ' +
      '(to require that it steps down, set `limits.leaderOverlap`)'
    )
  })
}

function durationOf({ from, to, silentUntil = from }: JudgedClaim): number {
  return to - silentUntil
}

function sayRequirement(view: ScenarioView, { old, successor, fault }: JudgedClaim): string {
  if (!fault) return `${old} had not lost the role to ${successor} in a failover`
  if (!view.run?.target?.allowsStaleClaims) return 'the target guarantees fencing'
  return `the limit for an overlap is ${limitOf(view, 'stepDownMs')?.said}`
}

function sayWrites(node: string, writes: Operation[]): string {
  return `${writes.length} on ${node} ${fromTo(writes[0]?.invoked ?? 0, writes.at(-1)?.completed ?? 0)}`
}
