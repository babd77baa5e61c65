// The timeline of each fault: when it was requested, proven, healed and proven healed.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import { effects, type Dropped, type Effect, type FaultPhase } from '../../history/history.ts'
import type { StopEnding } from '../../history/schema/fault.ts'
import { evidenceOf, memoized } from './evidence.ts'
import { droppedInOldHistory, healMsInOldHistory, mechanismByName } from './old-faults.ts'
import { storedId } from '../../history/stored-ids.ts'
import type { Mechanism } from '../../history/vocabulary.ts'

export interface FaultTimeline {
  id: string
  fault: string
  node: string
  /** what it does to the node */
  effect: Effect
  /** how it does that, if its kind says so */
  mechanism?: Mechanism
  /** which traffic it drops, if it is a network fault */
  drops?: Dropped
  /** the earliest time at which it can have taken effect: its request, unless it waited for a person */
  began: number
  /** the time of the first event of each phase */
  phases: Partial<Record<FaultPhase, number>>
  /** when its heal began, if that took a measured time */
  healing?: number
  /** the cluster ended it by rebooting its node or powering it on; `phases.healed` is then the time of that */
  cutShort?: true
  /** the part of a graceful stop that the container engine's default timeout would have cut off */
  extraTime?: { from: number; to: number }
  /** a graceful stop that ended in a kill */
  killedStop?: StopEnding
  /** a person injected it */
  byHand?: true
  /** Nothing was injected into this node: it needs this device, which has the fault. */
  through?: string
}

/** The effects of faults in old histories, which do not record them. The default is `hurt`. */
export const effectByName = new Map<string, Effect>([
  ['power-off', 'off'],
  ['freeze-node', 'frozen'],
  ['isolate', 'cut-off'],
  ['engine-disconnect', 'cut-off'],
  ['blips', 'blips'],
  ['ha-stop', 'stopped'],
  ['disk-read-only', 'restarted'],
])

/** The leases that did something to the cluster. */
export const faultsOf = memoized(view =>
  leasesOf(view)
    .flatMap((lease, _, all) => (lease.mechanism === 'rollback' ? rollbackBy(lease, all) : lease))
    .sort((a, b) => a.began - b.began),
)

/** Everything that Haywire has to prove and heal. */
export const leasesOf = memoized((view): FaultTimeline[] => {
  const faults = new Map<string, FaultTimeline>()
  for (const event of evidenceOf(view).faults) {
    const { id, fault, node, phase, t, effect, drops, detail, tookMs, notBefore, stop } = event
    const timeline = faults.get(id) ?? {
      id,
      fault,
      node,
      effect: effectByName.get(fault) ?? 'hurt',
      began: t,
      phases: {},
    }
    if (effect !== undefined && effects.includes(effect)) timeline.effect = effect
    const mechanism = event.mechanism ?? timeline.mechanism ?? mechanismByName.get(fault)
    if (mechanism) timeline.mechanism = mechanism
    const dropped = phase === 'requested' ? (drops ?? droppedInOldHistory(fault, detail)) : undefined
    if (dropped) timeline.drops = dropped
    const healMs = phase === 'healed' ? (tookMs ?? healMsInOldHistory(detail)) : 0
    if (healMs > 0) timeline.healing ??= t - healMs
    if (typeof notBefore === 'number' && notBefore < t)
      Object.assign(timeline, { began: Math.max(timeline.began, notBefore), byHand: true })
    if (stop?.extraMs && tookMs !== undefined) {
      const to = t - tookMs + stop.waitedMs
      timeline.extraTime = { from: to - stop.extraMs, to }
    }
    if (stop?.killed) timeline.killedStop = stop
    timeline.phases[phase] ??= t
    faults.set(id, timeline)
  }
  const all = [...faults.values()].sort((a, b) => a.began - b.began)
  for (const { t, action, after, endedFaults } of evidenceOf(view).powers) {
    const on = action === 'back' ? after : t
    for (const fault of all.filter(({ id }) => Array.isArray(endedFaults) && endedFaults.includes(id)))
      if (on < ended(fault) && !isBlockedByPeers(fault, all, on))
        Object.assign(fault, { cutShort: true, phases: { ...fault.phases, healed: on } })
  }
  return all.flatMap(fault => [fault, ...onDependents(view, fault)])
})

/** Such a lease spans a whole rolling upgrade. It acts only at its heal, if the node has not been rolled back by then. */
function rollbackBy({ healing, ...lease }: FaultTimeline, all: FaultTimeline[]): FaultTimeline[] {
  const [, rollback] = all.filter(
    ({ node, effect, began }) =>
      node === lease.node && effect === 'upgraded' && lease.began <= began && began <= ended(lease),
  )
  if (rollback || ended(lease) === Infinity) return []
  if (healing === undefined) return [lease]
  const phases = { ...lease.phases, requested: healing, proven: ended(lease) }
  return [{ ...lease, effect: 'upgraded', began: healing, phases }]
}

/** A fault on a device degrades each node that needs the device. All other nodes must not notice it. */
function onDependents(view: ScenarioView, fault: FaultTimeline): FaultTimeline[] {
  const { dependents } = evidenceOf(view).faults.find(({ id }) => id === fault.id) ?? {}
  if (!Array.isArray(dependents)) return []
  return dependents.map(node => ({ ...fault, id: `${fault.id} ${node}`, node, effect: 'hurt', through: fault.node }))
}

/** A partition outlasts the reboot of its node if each peer drops that node's packets too. */
function isBlockedByPeers({ node, drops }: FaultTimeline, faults: FaultTimeline[], t: number): boolean {
  const dropping = faults.filter(other => other.drops?.peers?.includes(node) && other.began <= t && t < ended(other))
  return drops?.peers?.every(peer => dropping.some(other => other.node === peer)) ?? false
}

/** Whether the fault partitions a running node from its peers. */
export function isPartition({ effect }: FaultTimeline): boolean {
  return effect === 'cut-off' || effect === 'cut-apart'
}

export function isKill({ mechanism }: FaultTimeline): boolean {
  return mechanism === 'kill' || mechanism === 'kill-until-heal'
}

export function isReboot({ mechanism }: FaultTimeline): boolean {
  return mechanism === 'reboot'
}

export function isKillOrHang(fault: FaultTimeline): boolean {
  return isKill(fault) || fault.mechanism === 'hang'
}

export function describeFault({ fault, node, through }: Pick<FaultTimeline, 'fault' | 'node' | 'through'>): string {
  // Ids cannot change, and this one means nothing to a reader. Its node is a peer of the partitioned one.
  return fault === storedId('fault', 'drop-from-peer') ? 'the partition' : `${fault} on ${through ?? node}`
}

/** The time from which a fault's length is counted. A wait for a person or a slow stop is no part of it. */
export function struckAt({ byHand, began, phases, extraTime }: FaultTimeline): number {
  return (byHand && phases.proven) ?? began + (extraTime ? extraTime.to - extraTime.from : 0)
}

/** When a fault was healed; Infinity if it was not. */
export function ended({ phases }: FaultTimeline): number {
  return phases.healed ?? phases['proven-healed'] ?? Infinity
}

/** When the node was back: at the heal, or once it had booted. */
export function returnedAt(fault: FaultTimeline): number {
  const boots = fault.effect === 'off' || fault.effect === 'restarted'
  return (boots && !fault.cutShort ? fault.phases['proven-healed'] : undefined) ?? ended(fault)
}

/** A heal takes effect at some time between this and `ended`. */
export function healBegan(fault: FaultTimeline): number {
  return Math.min(fault.healing ?? Infinity, ended(fault))
}

/** Whether a fault harmed the node between `from` and `to`, or was healed at most `afterHealMs` earlier. */
export function wasHit(
  view: ScenarioView,
  { node, from, to }: { node: string; from: number; to: number },
  afterHealMs: number,
): boolean {
  return faultsOf(view).some(
    fault =>
      fault.node === node &&
      fault.effect !== 'unharmed' &&
      fault.began <= to &&
      from <= (fault.phases['proven-healed'] ?? ended(fault)) + afterHealMs,
  )
}

/** The last fault event before `t`: `2.1 s after ha-stop on primary-node was requested at 10 s`. */
export function sinceFault(view: ScenarioView, t: number): string {
  const last = evidenceOf(view).faults.findLast(event => event.t <= t)
  if (!last) return 'before any fault'
  return `${sayMs(t - last.t)} after ${describeFault(last)} was ${last.phase.replace('-', ' ')} at ${sayMs(last.t)}`
}

/** Whether the next fault may come before the cluster has recovered. Old histories show it by omitting a check. */
export function isUnsettled({ begin }: ScenarioView): boolean {
  return begin?.faultsMayOverlap ?? (Array.isArray(begin?.promises) && !begin.promises.includes('cluster-converges'))
}

/** The periods without a fault. `from` is the heal that began the period, and undefined for the first one. */
export function faultFreePeriods(view: ScenarioView, until: number): { from: number | undefined; to: number }[] {
  const faults = faultsOf(view)
  const found: { from: number | undefined; to: number }[] = []
  let from: number | undefined
  let open = -Infinity
  for (const fault of faults) {
    if (fault.began >= open) found.push({ from, to: fault.began })
    open = Math.max(open, ended(fault))
    from = open
  }
  if (open < until) found.push({ from, to: until })
  return found
}
