// Splits a scenario that mixes disruptions into its rounds of faults, each with the checks and limits of its kind.
import type { Outage, ScenarioView } from '../../check.ts'
import type { HistoryEvent, OpEvent, ScenarioEvent } from '../../history/history.ts'
import { failureBy } from '../../scenario/disruption.ts'
import { evidenceOf, isRecord, memoized, nodesOf } from './evidence.ts'
import { faultsOf } from './faults.ts'
import { jointAmong } from './joint-faults.ts'
import { timelineOf, type Episode } from './phases.ts'
import { primariesAt } from './primaries-at.ts'

type Kind = NonNullable<ScenarioEvent['disruptions']>[number]

export interface Round {
  checks: string[]
  /** from the recovery before its first fault until the next round */
  view: ScenarioView
}

export interface Rounds {
  rounds: Round[]
  /** the whole scenario, with the checks that all its rounds have */
  whole: ScenarioView
  /** the checks that belong only to disruptions that did not happen */
  unused: string[]
}

/** No rounds if all faults were of one kind. */
export const roundsOf = memoized((view): Rounds => {
  const kinds = Array.isArray(view.begin?.disruptions) ? view.begin.disruptions.filter(isKind) : []
  const episodes = kinds.length > 0 ? timelineOf(view).episodes : []
  const matched = episodes.map(episode => ({ episode, kind: closest(kinds, episode, view) }))
  const [first] = matched
  if (!first) return { rounds: [], whole: view, unused: [] }
  const roundsWith = (check: string): number => matched.filter(({ kind }) => kind.checks.includes(check)).length
  const unused = kinds.flatMap(({ checks }) => checks).filter(check => roundsWith(check) === 0)
  if (matched.every(({ kind }) => kind === first.kind)) return { rounds: [], whole: judgedAs(first.kind, view), unused }
  const shared = first.kind.checks.filter(check => roundsWith(check) === matched.length)
  return {
    rounds: matched.map(({ episode, kind }, index) => ({
      checks: kind.checks,
      view: judgedAs(kind, partOf(view, episode, { previous: episodes[index - 1], next: episodes[index + 1] })),
    })),
    whole: judgedAs({ checks: shared, bounds: view.bounds, boundSources: view.begin?.boundSources ?? {} }, view),
    unused,
  }
})

/** Adds the limit by which the round of each outage is judged. */
export function withOwnLimits(outages: Outage[], view: ScenarioView): Outage[] {
  const { rounds, whole } = roundsOf(view)
  return outages.map(outage => {
    const { limitName = 'outageMs' } = outage
    const { bounds, begin } =
      rounds.find(round => faultsOf(round.view).some(({ id }) => id === outage.id))?.view ?? whole
    const limit = bounds[limitName]
    if (limit === undefined || limit === view.bounds[limitName]) return outage
    return { ...outage, ownLimit: { limit, source: begin?.boundSources?.[limitName] ?? '' } }
  })
}

function isKind(kind: unknown): boolean {
  return isRecord(kind) && Array.isArray(kind.checks) && isRecord(kind.bounds)
}

/** Which nodes were hit matters more than how. Of two kinds that fit equally, the one with fewer checks applies. */
function closest(kinds: Kind[], episode: Episode, view: ScenarioView): Kind {
  const harmful = episode.faults.filter(({ effect }) => effect !== 'unharmed')
  const faults = harmful.length > 0 ? harmful : episode.faults
  const failures: string[] = faults.map(({ fault, effect, mechanism }) =>
    mechanism === 'disk-full' ? mechanism : failureBy(fault, effect),
  )
  const hit = nodesOf(view).filter(name => faults.some(({ node }) => node === name))
  const affected = affectedBy(hit, episode.requested, view)
  const differ = new Set(failures).size > 1
  const overlap = differ || jointAmong(faults).length > 1
  const rank = ({ failure, affects }: Kind): number => {
    const [fitsNodes, fitsFailure] = [affected.includes(affects), failures.includes(failure)]
    const preferred = [
      fitsFailure && !differ && affects === affected[0],
      fitsFailure && !differ && fitsNodes,
      failure === 'overlapping' && overlap && fitsNodes,
      failure === 'overlapping' && overlap,
      fitsNodes && (fitsFailure || failure === 'degraded'),
      fitsNodes,
      fitsFailure,
      true,
    ]
    return preferred.indexOf(true)
  }
  return kinds.reduce((best, kind) =>
    (rank(kind) - rank(best) || kind.checks.length - best.checks.length) < 0 ? kind : best,
  )
}

/** The values of `affects` that describe these nodes, the best first. A standby's rules need proof of its role. */
function affectedBy(hit: string[], t: number, view: ScenarioView): string[] {
  if (hit.length > 1) return hit.length === nodesOf(view).length ? ['all', 'several'] : ['several', 'all']
  const primaries = primariesAt(view, t)
  return primaries.length > 0 && hit.some(node => !primaries.includes(node)) ? ['standby'] : ['primary']
}

function judgedAs(
  { checks, bounds, boundSources }: Omit<Kind, 'failure' | 'affects'>,
  view: ScenarioView,
): ScenarioView {
  const begin = view.begin && { ...view.begin, promises: checks, bounds, boundSources, disruptions: [] }
  return { ...view, begin, bounds: { ...view.run?.bounds, ...bounds } }
}

/** A request that is under way when the next fault comes belongs to no round. */
function partOf(
  view: ScenarioView,
  { faults, requested }: Episode,
  { previous, next }: Record<'previous' | 'next', Episode | undefined>,
): ScenarioView {
  const from = previous ? (previous.recovered < requested ? previous.recovered : previous.healed) : -Infinity
  const to = next?.requested ?? Infinity
  const isInside = (t: number): boolean => t >= from && t < to
  const { ops, keptOps, samples } = evidenceOf(view)
  const idOf = ({ client, id }: OpEvent): string => `${client} ${id}`
  const outside = new Set([...ops, ...keptOps].filter(({ t }) => !isInside(t)).map(idOf))
  // What was read only before the scenario's first fault is the baseline of every round.
  const baselineEnd = timelineOf(view).episodes[0]?.requested ?? requested
  const readOnce = new Set(
    [...samples].flatMap(([probe, all]) => (all.some(({ t }) => t >= baselineEnd && t < requested) ? [] : probe)),
  )
  const belongs = (event: HistoryEvent): boolean => {
    if (event.type === 'fault') return faults.some(({ id }) => id === event.id)
    if (event.type === 'op') return !outside.has(idOf(event))
    if (event.type === 'step' && event.changed) return event.t < to
    if (event.type !== 'sample') return isInside(event.t)
    if (event.t < baselineEnd && readOnce.has(event.probe)) return true
    return event.t >= from && event.t + (event.tookMs ?? 0) < to
  }
  return { ...view, end: next ? undefined : view.end, events: view.events.filter(belongs) }
}
