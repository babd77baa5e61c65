// What a scenario's own command has changed becomes the baseline. Any other difference still counts.
import type { ScenarioView } from '../../check.ts'
import type { MayDiffer, StepEvent } from '../../history/history.ts'
import { evidenceOf } from './evidence.ts'
import { changesIn, idOf, snapshotsOf, type StateSnapshot } from './snapshots.ts'

type Changes = NonNullable<StepEvent['changed']>

/** The facts that were as in the baseline just before the command, and differ just after it. */
export function deliberateChanges(
  { baseline, before, after }: Record<'baseline' | 'before' | 'after', StateSnapshot[]>,
  allowed: MayDiffer[],
  isPerNode: (snapshot: StateSnapshot, fact: string) => boolean,
): Changes {
  const drifted = changesIn(baseline, before, allowed)
  return changesIn(baseline, after, allowed)
    .filter(({ face: snapshot }) => before.some(one => one.facts && idOf(one) === idOf(snapshot)))
    .filter(({ face: snapshot, fact }) => !drifted.some(one => one.fact === fact && idOf(one.face) === idOf(snapshot)))
    .map(({ face: snapshot, fact, was, is }) => ({
      reading: snapshot.reading,
      ...(isPerNode(snapshot, fact) && { node: snapshot.node }),
      fact,
      from: was,
      to: is,
    }))
}

/** A change of a shared fact is expected on every node that had the same value, also on one that was away. */
export function withChanges(baseline: StateSnapshot[], changes: Changes): StateSnapshot[] {
  return baseline.map(snapshot => {
    const { facts } = snapshot
    const own = changes.filter(
      ({ reading, node = snapshot.node, fact, from }) =>
        idOf({ reading, node }) === idOf(snapshot) && (facts?.[fact] ?? '') === from,
    )
    return facts
      ? { ...snapshot, facts: { ...facts, ...Object.fromEntries(own.map(one => [one.fact, one.to])) } }
      : snapshot
  })
}

/** What the cluster has to show at this time. */
export function baselineAt(view: ScenarioView, t = Infinity): StateSnapshot[] {
  return evidenceOf(view)
    .steps.flatMap(step => (step.t < t && Array.isArray(step.changed) ? [step.changed] : []))
    .reduce(withChanges, snapshotsOf(view).before)
}
