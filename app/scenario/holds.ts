// Ends a hold with `until: 'failover'` when the history shows that the cluster has dealt with the fault.
import type { ScenarioView } from '../../harness/check.ts'
import { evidenceOf, lacks } from '../../harness/checks/analysis/evidence.ts'
import { ended, unheard } from '../../harness/checks/analysis/faults.ts'
import { operationsOf } from '../../harness/checks/analysis/ledger.ts'
import { minoritiesOf } from '../../harness/checks/analysis/minorities.ts'
import { healthOf, timelineOf, type Episode } from '../../harness/checks/analysis/phases.ts'
import { confirmedBad } from '../../harness/checks/analysis/samples.ts'
import { isServedNormally } from '../../harness/checks/analysis/served.ts'
import type { Lease } from '../../harness/leases/lease.ts'
import { awaitsStandbys } from '../../harness/systems/generic/replication/standbys-follow-the-primary.ts'
import { usualNoticeMs } from '../../harness/systems/generic/limits.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { either } from '../../harness/time/deadline.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import { overriding } from '../catalogue/overriding.ts'
import { afterFailoverMs, hasOneRole } from '../catalogue/waits.ts'
import type { LiveView } from './live-view.ts'
import { primariesAt } from '../../harness/checks/analysis/primaries-at.ts'
import type { Session } from './session.ts'
import { storedId } from '../../harness/history/stored-ids.ts'

/** The longest wait for a slow cluster's reaction. It is well within the shortest deadline of a fault. */
const longestMs = 180_000

export class Holds {
  readonly #live: LiveView
  readonly #session: Pick<Session, 'context' | 'system' | 'access'>
  #serving: Promise<boolean> | undefined

  constructor(live: LiveView, session: Pick<Session, 'context' | 'system' | 'access'>) {
    this.#live = live
    this.#session = session
  }

  /** The same lease, whose `hold()` and `heal()` follow the history until the scenario is `over`. */
  of(lease: Lease, over: AbortSignal): Lease {
    return overriding(lease, {
      heal: async () => {
        await this.#untilFullyServed(over)
        await lease.heal()
      },
      hold: async (length, signal, { until } = {}) => {
        const { kind, parameters } = lease.fault
        // A shorter fault is not meant to be noticed.
        if (until || milliseconds(length) >= usualNoticeMs)
          await faultKinds[kind]?.untilNoticed?.(parameters, { access: this.#session.access, signal })
        await (until ? this.#untilFailover(lease, milliseconds(length), signal) : lease.hold(length, signal))
      },
    })
  }

  /** All parts of a partition share one wait. It never rejects, because nothing may prevent the heal. */
  async #untilFullyServed(signal: AbortSignal): Promise<void> {
    const { outageMs: capMs = longestMs } = this.#session.context.target.bounds
    this.#serving ??= this.#live.until(view => !isPartlyServed(view), { capMs, signal }).catch(() => false)
    await this.#serving
    this.#serving = undefined
  }

  async #untilFailover(lease: Lease, lengthMs: number, signal: AbortSignal): Promise<void> {
    const { outageMs = 0, writeStallMs = 0 } = this.#session.context.target.bounds
    const isDealtWith = (view: ScenarioView): boolean => this.#isDealtWith(view)
    await this.#hold(lease, lengthMs, isDealtWith, signal)
    // A heal would end the outage or the write stall within its limit, although the cluster might never have.
    const limitMs = Math.max(outageMs, writeStallMs)
    if (limitMs > lengthMs) await this.#hold(lease, limitMs, view => !isStuck(view), signal)
    // A cluster that notices the fault late gets the whole length again for its failover.
    const noticeMs = Math.min(outageMs, longestMs)
    if (noticeMs <= lengthMs || !isUnnoticed(this.#live.read())) return
    await this.#hold(lease, noticeMs, view => !isUnnoticed(view), signal)
    if (!isUnnoticed(this.#live.read())) await this.#live.until(isDealtWith, { capMs: lengthMs, signal })
  }

  async #hold(lease: Lease, ms: number, shows: (view: ScenarioView) => boolean, signal: AbortSignal): Promise<void> {
    const over = new AbortController()
    using both = either(signal, over.signal)
    await Promise.race([
      lease.hold(`${ms}ms`, both.signal),
      this.#live.until(shows, { capMs: ms, signal: both.signal }),
    ]).finally(() => over.abort())
  }

  #isDealtWith(view: ScenarioView): boolean {
    const { context, system } = this.#session
    const { name, from = 0, episode } = timelineOf(view).phases.at(-1) ?? {}
    if (name !== 'failed-over' || !episode || evidenceOf(view).last - from < afterFailoverMs) return false
    const told = system.checks.find(
      check => check.name === storedId('check', 'lost-nodes-reported') && isJudged(view, check.name),
    )
    return (
      hasOneRole(context.target) &&
      hasSteppedDown(view, episode) &&
      // A stopped node is the negative control of the health check.
      (episode.faults.every(({ effect }) => effect !== 'stopped') || hasComplained(view, episode)) &&
      told?.unwatched?.(view) === undefined &&
      !awaitsStandbys(view) &&
      isServedNormally(view)
    )
  }
}

/** Whether the former primary is off, was fenced, or has said that it is not primary. Silence proves nothing. */
function hasSteppedDown(view: ScenarioView, episode: Episode): boolean {
  const former = primariesAt(view, episode.requested)
  const remaining = primariesLeft(view, episode)
  return former.length > 0 && remaining.length === 1 && !remaining.some(primary => former.includes(primary))
}

/** Whether the only primary is partitioned or without quorum, and the cluster has yet to react. */
function isUnnoticed(view: ScenarioView): boolean {
  const episode = timelineOf(view).episodes.at(-1)
  if (!episode) return false
  const [primary, ...others] = primariesLeft(view, episode)
  if (others.length > 0) return false
  const isPrimary = ({ node }: { node: string }): boolean => node === primary
  const mustStepDown =
    !lacks(view, 'majority') && minoritiesOf(view).some(({ to, nodes }) => to === Infinity && nodes.some(isPrimary))
  return mustStepDown || (episode.faults.filter(unheard).some(isPrimary) && !hasComplained(view, episode))
}

/** Whether clients are not served although every node still runs and can be reached. */
function isStuck(view: ScenarioView): boolean {
  const { faults = [] } = timelineOf(view).episodes.at(-1) ?? {}
  return faults.every(({ effect }) => effect === 'hurt') && !isServedNormally(view)
}

/** Whether the scenario has seen a shared endpoint answer again, but its outage is not over: too much still fails. */
function isPartlyServed(view: ScenarioView): boolean {
  const { faults, steps } = evidenceOf(view)
  const since = faults.at(-1)?.t ?? Infinity
  const passed = steps.filter(({ t, outcome }) => outcome === 'pass' && t > since)
  const wasServed = passed.some(({ check }) => check === storedId('check', 'outage-within-limit'))
  const { requests = [] } = healthOf(view)
  const done = operationsOf(view).filter(({ invoked, completed }) => invoked > since && completed < Infinity)
  const successes = [
    done.map(({ error }) => error === undefined),
    ...requests.map(samples => samples.flatMap(({ t, why }) => (t > since ? why === undefined : []))),
  ]
  const hasRelapsed = successes.some(all => all.lastIndexOf(false) > all.indexOf(true))
  return wasServed && requests.length > 0 && hasRelapsed && !isServedNormally(view)
}

function primariesLeft(view: ScenarioView, { faults, fencings }: Episode): string[] {
  const down = [...faults.filter(fault => fault.effect === 'off' && ended(fault) === Infinity), ...fencings]
  return primariesAt(view, Infinity).filter(primary => !down.some(({ node }) => node === primary))
}

function hasComplained(view: ScenarioView, { requested }: Episode): boolean {
  return [...healthOf(view).nodes.values()].some(own => confirmedBad(own).some(({ to }) => to > requested))
}

function isJudged({ begin }: ScenarioView, check: string): boolean {
  return begin?.promises?.includes(check) === true
}
