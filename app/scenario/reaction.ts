// Reads from a running scenario's history how far the cluster has got in reacting to the faults in force.
import type { Check, ScenarioView } from '../../harness/check.ts'
import { couldHaveServed, lastingFaultsOf } from '../../harness/checks/analysis/ability-to-serve.ts'
import { evidenceOf, lacks, memoized } from '../../harness/checks/analysis/evidence.ts'
import { ended, isPartition, type FaultTimeline } from '../../harness/checks/analysis/faults.ts'
import { operationsOf } from '../../harness/checks/analysis/ledger.ts'
import { minoritiesOf } from '../../harness/checks/analysis/minorities.ts'
import { healthOf, phaseAt, timelineOf, type Episode } from '../../harness/checks/analysis/phases.ts'
import { primariesAt, primariesOfEachAt } from '../../harness/checks/analysis/primaries-at.ts'
import { confirmedBad } from '../../harness/checks/analysis/samples.ts'
import { isServedNormally } from '../../harness/checks/analysis/served.ts'
import { isUnresolved, type ClientOutage, type OutageCheck } from '../../harness/checks/analysis/unresolved-outages.ts'
import { settlesMs } from '../../harness/checks/tolerances/outages.ts'
import type { StepEvent } from '../../harness/history/history.ts'
import { storedId } from '../../harness/history/stored-ids.ts'
import { checksOf } from '../../harness/systems/checks.ts'
import { directionCheck } from '../../harness/systems/generic/replication/direction.ts'
import { awaitsStandbys } from '../../harness/systems/generic/replication/standbys-follow-the-primary.ts'
import { removesPrimary, type Harm } from '../catalogue/waits.ts'

/** A wait outlasts its limit by this much, so that the samples prove that the limit was missed. */
const proofMs = 10_000

export function harmsInForce(view: ScenarioView): (FaultTimeline & Harm)[] {
  return lastingFaultsOf(view)
    .filter(fault => ended(fault) === Infinity)
    .map(fault => ({ ...fault, hitsPrimary: primariesAt(view, fault.began).includes(fault.node) }))
}

/** The assertions that have passed since the last fault event. */
export function assertedSinceFault(view: ScenarioView): StepEvent[] {
  const { faults, steps } = evidenceOf(view)
  const since = faults.at(-1)?.t ?? Infinity
  return steps.filter(({ t, outcome }) => outcome === 'pass' && t > since)
}

/** Whether the scenario has waited for service during the faults in force, and has got it. */
export function wasServed(view: ScenarioView): boolean {
  return sinceServedMs(view) < Infinity
}

/** How long ago it first got it; Infinity if it has not. */
export function sinceServedMs(view: ScenarioView): number {
  const served = assertedSinceFault(view).find(({ check }) => check === storedId('check', 'outage-within-limit'))
  return evidenceOf(view).last - (served?.t ?? -Infinity)
}

/** Whether the primary is lost, and the other nodes are enough to replace it. */
export function canFailOver(view: ScenarioView): boolean {
  const harms = harmsInForce(view)
  return removesPrimary(harms) && couldHaveServed(view, { from: harms[0]?.began ?? Infinity, to: Infinity })
}

export function hasFailedOver(view: ScenarioView): boolean {
  return phaseAt(view, Infinity).name === 'failed-over'
}

/** Whether each service has a primary without a fault. */
export function hasIntactPrimary(view: ScenarioView): boolean {
  const harmed = harmsInForce(view).map(({ node }) => node)
  return primariesOfEachAt(view, Infinity).every(primaries => primaries.some(node => !harmed.includes(node)))
}

/** Whether the only primary of a service is partitioned or without quorum, and the cluster has yet to react. */
export function isUnnoticed(view: ScenarioView): boolean {
  const episode = timelineOf(view).episodes.at(-1)
  if (!episode) return false
  const left = primariesLeft(view, episode)
  const only = primariesOfEachAt(view, Infinity)
    .map(primaries => primaries.filter(node => left.includes(node)))
    .flatMap(primaries => (primaries.length === 1 ? primaries : []))
  const isPrimary = ({ node }: { node: string }): boolean => only.includes(node)
  // A product without a quorum, such as a pair whose survivor serves, does not list `majority` as lacking.
  const hasQuorumRule = checksOf(view).some(({ topic }) => topic === 'quorum') && !lacks(view, 'majority')
  const mustStepDown =
    hasQuorumRule && minoritiesOf(view).some(({ to, nodes }) => to === Infinity && nodes.some(isPrimary))
  // A standby that has noticed the partition may wait for minutes before it takes over.
  const awaitsTakeover =
    view.run?.target?.system === 'described' &&
    judgingChecks(view).some(({ name }) => name === storedId('check', 'demotion-before-takeover'))
  const isCutOff = episode.faults.filter(isPartition).some(isPrimary)
  return mustStepDown || (isCutOff && (awaitsTakeover || !hasComplained(view, episode)))
}

export type UnresolvedOutage = ClientOutage & { check: string; isOverdue: boolean }

/** The outages that the cluster could end and has not. One that `isOverdue` has missed its limit. */
export function unresolvedOutages(view: ScenarioView): UnresolvedOutage[] {
  return outagesOf(view)
    .filter(outage => isUnresolved(view, outage))
    .map(outage => ({ ...outage, isOverdue: isOverdue(view, outage.limit, outage.from) }))
}

/** Whether the scenario has seen a shared endpoint answer again, but its outage is not over: too much still fails. */
export function isPartlyServed(view: ScenarioView): boolean {
  const since = evidenceOf(view).faults.at(-1)?.t ?? Infinity
  const { requests = [] } = healthOf(view)
  const done = operationsOf(view).filter(({ invoked, completed }) => invoked > since && completed < Infinity)
  const successes = [
    done.map(({ error }) => error === undefined),
    ...requests.map(samples => samples.flatMap(({ t, why }) => (t > since ? why === undefined : []))),
  ]
  const hasRelapsed = successes.some(all => all.lastIndexOf(false) > all.indexOf(true))
  return wasServed(view) && requests.length > 0 && hasRelapsed && !isServedNormally(view)
}

/** Whether a standby has yet to follow the new primary, and still has time for that. */
export function areStandbysDue(view: ScenarioView): boolean {
  const isJudged = judgingChecks(view).some(({ name }) => name === directionCheck)
  return isJudged && awaitsStandbys(view) && !isOverdue(view, 'convergenceMs', phaseAt(view, Infinity).from)
}

/** How long ago the cluster last reacted: by a demotion, a failover or the end of an outage. Infinity if never. */
export function sinceReactionMs(view: ScenarioView): number {
  const began = harmsInForce(view).at(-1)?.began ?? Infinity
  const demotions = primariesAt(view, began).flatMap(
    node => confirmedBad(healthOf(view).primaries.get(node) ?? []).find(({ to }) => to > began)?.from ?? [],
  )
  // A service may be restarted in place, and clients may notice a failover before the status probes do.
  const outages = outagesOf(view).filter(({ from, to, isOpen }) => !isOpen && to - Math.max(from, began) > settlesMs)
  const served = hasFailedOver(view) ? [phaseAt(view, Infinity).from] : outages.map(({ to }) => to)
  return evidenceOf(view).last - Math.max(...demotions, ...served)
}

function primariesLeft(view: ScenarioView, { faults, fencings }: Episode): string[] {
  const down = [...faults.filter(fault => fault.effect === 'off' && ended(fault) === Infinity), ...fencings]
  return primariesAt(view, Infinity).filter(primary => !down.some(({ node }) => node === primary))
}

function hasComplained(view: ScenarioView, { requested }: Episode): boolean {
  return [...healthOf(view).nodes.values()].some(own => confirmedBad(own).some(({ to }) => to > requested))
}

const outagesOf = memoized((view): (ClientOutage & { check: string })[] =>
  judgingChecks(view)
    .filter((check): check is OutageCheck => 'outagesIn' in check)
    .flatMap(check => check.outagesIn(view).map(outage => ({ ...outage, check: check.name }))),
)

function isOverdue(view: ScenarioView, limit: string, since: number): boolean {
  return evidenceOf(view).last - since > (view.bounds[limit] ?? 0) + proofMs
}

function judgingChecks(view: ScenarioView): Check[] {
  return checksOf(view).filter(({ name }) => view.begin?.promises?.includes(name))
}
