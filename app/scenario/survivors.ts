// Decides when the surviving nodes are read during a fault, and what is expected of them.
import type { ScenarioView } from '../../harness/check.ts'
import { evidenceOf, readingsOf } from '../../harness/checks/analysis/evidence.ts'
import {
  ended,
  faultsOf,
  isUnsettled,
  describeFault,
  struckAt,
  type FaultTimeline,
} from '../../harness/checks/analysis/faults.ts'
import { faultsSurvivedAt, isDown, isLoss } from '../../harness/checks/analysis/losses.ts'
import { phaseAt } from '../../harness/checks/analysis/phases.ts'
import { limitOf } from '../../harness/checks/analysis/format.ts'
import { unlistedProbe } from '../../harness/checks/data/lists-are-current.ts'
import { survivorProbe } from '../../harness/checks/availability/survivors-answer.ts'
import { messageOf } from '../../harness/text/error-text.ts'
import { rounded } from '../../harness/probes/samples.ts'
import type { Load, System } from '../../harness/systems/contract/system.ts'
import { now } from '../../harness/time/clock.ts'
import { limited } from '../../harness/time/deadline.ts'
import type { Degraded } from './state-snapshots.ts'
import type { Session } from './session.ts'
import { storedId } from '../../harness/history/stored-ids.ts'

/** The list must end well before the fault's own limit of 5 min. */
const attemptLimitMs = 70_000

/** For a scenario that names `survivors-answer`: the loss lasts until every entry has noticed it. */
export function afterLoss(view: ScenarioView, system: Pick<System, 'checks'>, lost: string[]): Degraded {
  return { faulted: [...new Set(lost)].sort(), notice: noticeOf(view, system) }
}

/**
 * For any other scenario; undefined unless the cluster has failed over. Reading prolongs the fault, so it is also left
 * out if the scenario has asserted nothing during the fault, whose length is then the point.
 */
export function afterFailover(view: ScenarioView, system: Pick<System, 'checks'>): Degraded | undefined {
  const { last, faults: events } = evidenceOf(view)
  const since = events.at(-1)?.t ?? Infinity
  const asserted = view.events.some(event => event.type === 'step' && event.t > since && event.outcome === 'pass')
  const upgrades = faultsOf(view).some(({ effect }) => effect === 'upgraded')
  if (!asserted || upgrades || isUnsettled(view) || phaseAt(view, last).name !== 'failed-over') return undefined
  // The peers' side of a partition does nothing to them.
  const faults = inForce(view).filter(({ effect, drops }) => effect !== 'unharmed' || !drops)
  // A change such as a registration may outlast the faults, and has no survivors.
  if (faultsSurvivedAt(view, last).length === 0) return undefined
  const notice = noticeOf(view, system)
  return {
    faulted: [...new Set(faults.map(({ node }) => node))].sort(),
    answersOnly: faults.some(({ effect }) => !isLoss(effect) && effect !== 'stopped'),
    notice: faults.every(fault => last - struckAt(fault) > (notice?.ms ?? 0)) ? notice : undefined,
  }
}

/** Names the faults during which the table was never read, if there are any. Overlapping faults count together. */
export function unreadFaults(view: ScenarioView): string | undefined {
  const harms = faultsOf(view).filter(({ effect }) => effect !== 'unharmed')
  const faultsAt = (t: number): string =>
    [...new Set(faultsSurvivedAt(view, t).map(describeFault))].sort().join(' and ')
  const read = readingsOf(view, { probe: survivorProbe }, value => value).readings.map(({ t }) => faultsAt(t))
  // A fault that another one joins is only a step towards their overlap.
  const latest = harms.flatMap(fault => harms.findLast(({ began }) => began < ended(fault)) ?? [])
  const unread = [...new Set(latest.map(({ began }) => faultsAt(began))).difference(new Set(['', ...read]))]
  if (unread.length === 0) return undefined
  return `not read during ${unread[0]}${unread.length > 1 ? `, nor during ${unread.length - 1} more` : ''}`
}

/** Lists the records as a client does, and notes which acknowledged ones are absent. Never rejects. */
export async function readRecords(load: Load, { access, history }: Session, signal: AbortSignal): Promise<void> {
  const t = now(history.clock)
  using limit = limited(attemptLimitMs, signal)
  const seen = await load.unlisted({ access, signal: limit.signal }).then(
    value => ({ value }),
    (error: unknown) => ({ error: messageOf(error) }),
  )
  if (!signal.aborted)
    history.append({ type: 'sample', t, probe: unlistedProbe, tookMs: rounded(now(history.clock) - t), ...seen })
}

function inForce(view: ScenarioView): FaultTimeline[] {
  return faultsOf(view).filter(fault => ended(fault) === Infinity)
}

function noticeOf(view: ScenarioView, { checks }: Pick<System, 'checks'>): Degraded['notice'] {
  const limit = checks.find(({ name }) => name === storedId('check', 'lost-nodes-reported'))?.bounds[0] ?? ''
  const ms = limitOf(view, limit)?.limit
  const down = inForce(view).flatMap(({ node, effect }) => (isDown(effect) ? node : []))
  return ms === undefined ? undefined : { down, limit, ms }
}
