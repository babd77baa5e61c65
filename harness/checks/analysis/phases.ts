// The one timeline of a scenario: what each node, and the cluster as a whole, was at each moment.
import type { ScenarioView } from '../../check.ts'
import { commandOperation } from '../../history/console-commands.ts'
import { evidenceOf, lacks, memoized, nodesOf } from './evidence.ts'
import { ended, faultsOf, returnedAt, type FaultTimeline } from './faults.ts'
import { faultsAndFencingsOf, fencingsOf, type Fencing } from './fencings.ts'
import { noticeMs, recoveryIn, stableMs, type Health, type Transition } from './health.ts'
import { jointAmong } from './joint-faults.ts'
import { withoutMajority } from './majority.ts'
import { firstStable, takenIn, type Sample } from './samples.ts'
import { during } from './sorted.ts'
import { mergeWindows, without, type TimeWindow } from './windows.ts'

/**
 * - `healthy`: no fault has hit it yet
 * - `faulted`: from the request of a fault
 * - `failed-over`: the fault lasts, but a node without a fault is primary and clients are served
 * - `rejoining`: from the heal
 * - `recovered`: from the first stable recovery until the next fault. A relapse does not end it: it is a failure
 */
export type PhaseName = 'healthy' | 'faulted' | 'failed-over' | 'rejoining' | 'recovered'

export interface Phase extends TimeWindow {
  name: PhaseName
  /** absent if it is `healthy` */
  episode?: Episode
}

/** Faults that overlap, and the recovery from them. A time is Infinity if the history does not show it. */
export interface Episode {
  /** Haywire's faults. Those of a node never include one that leaves it unharmed. */
  faults: FaultTimeline[]
  /** the fencings that a fault explains, and that came before the recovery */
  fencings: Fencing[]
  /** when the first fault was requested */
  requested: number
  /** when it and the faults that were injected with it had been proven */
  proven: number
  /** the start of the first `failed-over` phase; a further fault begins another `faulted` phase */
  failedOver: number
  /** when the last fault was healed, and the last fenced node had power again */
  healed: number
  recovered: number
  /** the request of the next episode, or the end of the history */
  until: number
}

/** The phases follow each other without gaps, from the scenario's first event to its last. */
export interface Timeline {
  phases: Phase[]
  episodes: Episode[]
}

export interface Phases {
  cluster: Timeline
  nodes: Map<string, Timeline>
  /** the time before the first fault */
  baseline: TimeWindow
}

/** While a scenario runs, its last `failed-over` or `recovered` phase may still turn out to be a false start. */
export const phasesOf = memoized((view): Phases => {
  if (view.exempt) return phasesOf(view.exempt.whole)
  const { first, last } = evidenceOf(view)
  const faults = faultsOf(view)
  const fencings = fencingsOf(view).filter(fencing => isBeforeRecovery(view, fencing))
  const ofNode = (name: string): Timeline =>
    timelineFrom(
      view,
      faults.filter(({ node, effect }) => node === name && effect !== 'unharmed'),
      fencings.filter(({ node }) => node === name),
    )
  return {
    cluster: timelineFrom(view, faults, fencings),
    nodes: new Map(nodesOf(view).map(node => [node, ofNode(node)])),
    baseline: { from: first, to: faults[0]?.began ?? last },
  }
})

/** The timeline of a node, or without one of the cluster. */
export function timelineOf(view: ScenarioView, node?: string): Timeline {
  const { cluster, nodes } = phasesOf(view)
  return node === undefined ? cluster : (nodes.get(node) ?? timelineFrom(view, [], []))
}

/** The phase of a node, or without one of the cluster, at a time. */
export function phaseAt(view: ScenarioView, t: number, node?: string): Phase {
  return timelineOf(view, node).phases.findLast(({ from }) => from <= t) ?? { name: 'healthy', from: t, to: t }
}

/** When a node, or without one the cluster, was in any of these phases. Adjacent phases are one window. */
export function windowsOf(view: ScenarioView, names: readonly PhaseName[], node?: string): TimeWindow[] {
  return mergeWindows(timelineOf(view, node).phases.filter(({ name }) => names.includes(name)))
}

/** An episode's `rejoining` and `recovered` phases. A fault that harms no node in particular concerns them all. */
export function afterHeal(
  view: ScenarioView,
  { faults, fencings, healed, until }: Pick<Episode, 'faults' | 'fencings' | 'healed' | 'until'>,
): Transition {
  const harmed = [...faults.filter(({ effect }) => effect !== 'unharmed'), ...fencings].map(({ node }) => node)
  const returning = harmed.length > 0 ? harmed : nodesOf(view)
  const returns = [...faults.map(returnedAt), ...fencings.map(({ back }) => back)].filter(Number.isFinite)
  const restartsBy = Math.max(healed, ...returns) + noticeMs
  return { from: healed, to: until, returning, restartsBy, mayFailBack: lacks(view, 'no-failback') }
}

const healthBySystem = new Map<string, (view: ScenarioView) => Health>()

/** Says how to read health from the histories of a system, so that `phasesOf` needs nothing but a view. */
export function defineHealth(system: string, read: (view: ScenarioView) => Health): void {
  healthBySystem.set(system, read)
}

/** A node that was never asked is left out: a target may have no status command. */
export const healthOf = memoized((view): Health => {
  const health = healthBySystem.get(view.run?.target?.system ?? '')?.(view)
  const nodes = new Map([...(health?.nodes ?? [])].filter(([, samples]) => samples.length > 0))
  return { sources: [], service: [], primaries: new Map(), ...health, nodes }
})

/** A cluster may decide to fence a node just before the heal, or when it notices the node's return. */
function isBeforeRecovery(view: ScenarioView, { node, cause, after }: Fencing): boolean {
  if (!cause) return false
  const mayBeUnnoticed = cause.effect !== 'off' && after - ended(cause) < noticeMs
  if (mayBeUnnoticed || healthOf(view).nodes.size === 0) return true
  const rejoining = { from: ended(cause), to: after, returning: [node], restartsBy: returnedAt(cause) + noticeMs }
  return after - recoveredIn(view, rejoining) < stableMs
}

function timelineFrom(view: ScenarioView, faults: FaultTimeline[], fencings: Fencing[]): Timeline {
  const { first, last } = evidenceOf(view)
  // A fencing belongs to the episode of its cause, even if it comes after the heal.
  const windows = mergeWindows([
    ...faults.map(fault => ({ from: fault.began, to: ended(fault) })),
    ...fencings.map(({ cause, after, on }) => ({
      from: cause && faults.includes(cause) ? cause.began : after,
      to: on,
    })),
  ])
  const starts: Omit<Phase, 'to'>[] = [{ name: 'healthy', from: first }]
  const episodes = windows.map(({ from, to }, index) => {
    const until = windows[index + 1]?.from ?? last
    const own = faults.filter(({ began }) => began >= from && began <= to)
    const fenced = fencings.filter(({ by }) => by >= from && by <= to)
    const failovers = failoversOf(view).filter(one => one.from >= from && one.from < to)
    const episode: Episode = {
      faults: own,
      fencings: fenced,
      requested: from,
      proven: own.length > 0 ? provenAt(own) : (fenced[0]?.by ?? Infinity),
      failedOver: failovers[0]?.from ?? Infinity,
      healed: to,
      recovered: recoveredIn(view, afterHeal(view, { faults: own, fencings: fenced, healed: to, until })),
      until,
    }
    const begin = (name: PhaseName, t: number): number => starts.push({ name, from: t, episode })
    begin('faulted', from)
    for (const failover of failovers) {
      begin('failed-over', failover.from)
      if (failover.to < Math.min(to, last)) begin('faulted', failover.to)
    }
    begin('rejoining', to)
    begin('recovered', episode.recovered)
    return episode
  })
  const phases = starts
    .filter(({ from }) => from <= last)
    .map((phase, index, all) => ({ ...phase, to: all[index + 1]?.from ?? last }))
  return { episodes, phases: phases.filter(({ from, to }) => to > from || to === last) }
}

function provenAt(faults: FaultTimeline[]): number {
  const [joint] = jointAmong(faults)
  return joint ? Math.max(...[joint.main, ...joint.others].map(({ phases }) => phases.proven ?? Infinity)) : Infinity
}

/** The cluster can recover only while no node is harmed. Without status samples, the proof of the heal has to do. */
function recoveredIn(view: ScenarioView, window: Transition): number {
  const health = healthOf(view)
  const harmed = harmsOf(view).map(fault => ({
    from: fault.began,
    to: health.nodes.size > 0 ? ended(fault) : Math.max(ended(fault), fault.phases['proven-healed'] ?? Infinity),
  }))
  return Math.min(...without(window, harmed).map(period => recoveryIn(health, { ...window, ...period }) ?? Infinity))
}

const harmsOf = memoized(view => faultsAndFencingsOf(view).filter(({ effect }) => effect !== 'unharmed'))

/** When the cluster had dealt with the faults in force. That lasts until the next one is requested. */
const failoversOf = memoized((view): TimeWindow[] => {
  const faults = faultsAndFencingsOf(view)
  const changes = [...new Set(harmsOf(view).flatMap(fault => [fault.began, ended(fault)]))].sort((a, b) => a - b)
  const needsQuorum = nodesOf(view).length > 2 && !lacks(view, 'majority')
  const found = changes.flatMap((change, index) => {
    const inForce = faults.filter(fault => fault.began <= change && change < ended(fault))
    const harmed = inForce.flatMap(({ node, effect }) => (effect === 'unharmed' ? [] : node))
    if (harmed.length === 0) return []
    if (needsQuorum && withoutMajority(view).some(({ from, to }) => from <= change && change < to)) return []
    const to = Math.min(changes[index + 1] ?? Infinity, evidenceOf(view).last)
    const proven = Math.max(change, ...inForce.map(({ phases }) => phases.proven ?? Infinity))
    const from = failedOverIn(view, { from: proven, to }, harmed)
    return from < to ? [{ from, to: harmsOf(view).find(({ began }) => began > change)?.began ?? Infinity }] : []
  })
  return mergeWindows(found)
})

function failedOverIn(view: ScenarioView, window: TimeWindow, harmed: string[]): number {
  const { primaries, services = [primaries], service } = healthOf(view)
  const stableFrom = (from: number, samples: Sample[]): number =>
    firstStable(takenIn({ ...window, from }, samples), stableMs)?.from ?? Infinity
  const electedIn = (roles: Health['primaries']): number =>
    Math.min(...[...roles].flatMap(([node, own]) => (harmed.includes(node) ? [] : stableFrom(window.from, own))))
  const elected = primaries.size > 0 ? Math.max(...services.map(electedIn)) : window.from
  const served = Math.max(elected, ...service.map(samples => stableFrom(elected, samples)))
  const writes = writesOf(view)
  if (!writes.some(({ t }) => t < window.from)) return served
  return during({ ...window, from: served }, writes).reduce((first, { end }) => Math.min(first, end), Infinity)
}

/** The acknowledged writes, in order of their start. Unlike a read, a write has its value from the start. */
const writesOf = memoized((view): { t: number; end: number }[] => {
  const ops = evidenceOf(view).ops.filter(({ client }) => client !== commandOperation.client)
  const acknowledged = new Map(
    ops.flatMap(({ client, id, phase, t }) => (phase === 'ok' ? [[`${client} ${id}`, t]] : [])),
  )
  return ops.flatMap(({ client, id, phase, t, value }) => {
    const end = phase === 'invoke' && (value ?? null) !== null ? acknowledged.get(`${client} ${id}`) : undefined
    return end === undefined ? [] : { t, end }
  })
})
