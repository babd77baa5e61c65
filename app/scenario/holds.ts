// Keeps a fault in force until the cluster has dealt with it by itself, and has been watched in its degraded state.
import type { ScenarioView } from '../../harness/check.ts'
import { evidenceOf } from '../../harness/checks/analysis/evidence.ts'
import { ended, faultsOf, isUnsettled } from '../../harness/checks/analysis/faults.ts'
import { settlesMs } from '../../harness/checks/tolerances/outages.ts'
import { NotProven, type Lease } from '../../harness/leases/lease.ts'
import { message } from '../../harness/message.ts'
import { defaultTimeoutMs } from '../../harness/scenario/scenario.ts'
import type { Story } from '../../harness/scenario/steps/story.ts'
import { judgeScenario } from '../../harness/systems/checks.ts'
import { usualNoticeMs } from '../../harness/systems/generic/limits.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { either, stopClocks } from '../../harness/time/deadline.ts'
import { longestMs, milliseconds, sayMs } from '../../harness/time/duration.ts'
import { overriding } from '../catalogue/overriding.ts'
import type { Timing } from '../catalogue/timing.ts'
import { fullHoldMs, takesNodeAway } from '../catalogue/waits.ts'
import type { LiveView } from './live-view.ts'
import {
  areStandbysDue,
  assertedSinceFault,
  canFailOver,
  harmsInForce,
  hasFailedOver,
  hasIntactPrimary,
  isPartlyServed,
  isUnnoticed,
  sinceReactionMs,
  sinceServedMs,
  unresolvedOutages,
  wasServed,
  type UnresolvedOutage,
} from './reaction.ts'
import { isExcused, type Decisive } from './proven-failure.ts'
import type { Session } from './session.ts'
import { Foregone } from './stop-early.ts'
import { doing, type Activity } from '../../harness/history/activity.ts'

/** Unless its target limits the outage, a cluster gets five minutes to notice a partition, and the probes 30 s more. */
const slowestNoticeMs = 330_000
/** How long the samples may take to confirm what an assertion has seen: two rounds of the slowest status probes. */
const confirmationMs = 20_000
/** Waits leave this time before a deadline, or a quarter of a short one, because the survivors are still to be read. */
const beforeDeadlineMs = 90_000

type Condition = (view: ScenarioView) => boolean

interface Parts {
  session: Pick<Session, 'access' | 'history'>
  target: Target
  live: LiveView
  timing: Pick<Timing, 'waitAfterHoldMs'>
  decisive: Pick<Decisive, 'destroys' | 'expected' | 'excused'>
  story: Pick<Story, 'step' | 'signal'>
}

/** How a scenario has held a fault: until the failover, too briefly to be noticed, or for a test plan's `for`. */
type Intent = 'failover' | 'brief' | 'exact' | undefined

export class Holds {
  readonly #parts: Parts
  // All parts of a partition share each of these waits.
  #healing: Promise<unknown> | undefined
  #serving: Promise<unknown> | undefined

  constructor(parts: Parts) {
    this.#parts = parts
  }

  /** The same lease, whose `hold()` and `heal()` follow the history. */
  of(lease: Lease): Lease {
    const { session, live, story } = this.#parts
    let intent: Intent
    let isInForce = true
    const waitThen = async (heal: () => PromiseLike<void>): Promise<void> => {
      if (!isInForce) return heal()
      isInForce = false
      // Nothing may prevent the heal.
      const problem = await (this.#healing ??= this.#beforeHeal(intent, story.signal).catch((error: unknown) => error))
      this.#healing = undefined
      await heal()
      if (problem instanceof NotProven) throw problem
    }
    return overriding(lease, {
      hold: async (length, signal, { until } = {}) => {
        using _ = doing(session.history, until ? 'degraded' : 'hold')
        const lengthMs = milliseconds(length)
        intent = until ?? (lengthMs < usualNoticeMs ? 'brief' : undefined)
        if (intent !== 'brief') await this.#untilNoticed(lease, signal)
        // If the wait for service has outlasted the stated length, the usual waits follow.
        if (lease.fault.hasStatedLength && ageMs(live.read(), lease) < lengthMs) intent = 'exact'
        await (intent === 'failover' ? this.#throughFailover(lease, lengthMs, signal) : lease.hold(length, signal))
      },
      heal: () => waitThen(() => lease.heal()),
      [Symbol.asyncDispose]: () => waitThen(() => lease[Symbol.asyncDispose]()),
    })
  }

  async #untilNoticed({ fault }: Lease, signal: AbortSignal): Promise<void> {
    const { access, history } = this.#parts.session
    using _ = doing(history, 'notice')
    await faultKinds[fault.kind]?.untilNoticed?.(fault.parameters, { access, signal })
  }

  async #throughFailover(lease: Lease, lengthMs: number, signal: AbortSignal): Promise<void> {
    const { session, target, live, timing, decisive } = this.#parts
    await lease.hold(`${lengthMs}ms`, signal)
    const noticeMs = Math.min(target.bounds.outageMs ?? slowestNoticeMs, defaultTimeoutMs)
    {
      using _ = doing(session.history, 'notice')
      await this.#hold(lease, noticeMs, view => !isUnnoticed(view) || timeLeftMs(view) <= 0, signal)
    }
    await this.#untilServed(signal)
    const view = live.read()
    // Even an expected outage ends the scenario if a later step would wait as long again, or past the fault's deadline.
    const waitMs = timing.waitAfterHoldMs(lease.fault)
    const isTooLong = waitMs >= defaultTimeoutMs || waitMs > Math.max(0, timeLeftMs(view))
    // Otherwise the next step fails at once, and says more.
    const overdue =
      isTooLong && unresolvedOutages(view).find(({ check, isOverdue }) => isOverdue && hasFailed(view, check))
    if (overdue && !decisive.destroys && !decisive.expected?.length) throw Foregone.by(overdue.check)
    await this.#confirmFailover(signal)
    await this.#watch(lengthMs, signal)
  }

  async #beforeHeal(intent: Intent, signal: AbortSignal): Promise<void> {
    const { target, live } = this.#parts
    const view = live.read()
    if (!leavesTimeToCluster(view, intent, target)) return
    await this.#untilServed(signal)
    await this.#confirmFailover(signal)
    const isOpenEnded = intent === undefined || (intent === 'brief' && wasServed(view))
    const needsWatch = isOpenEnded && !isUnsettled(view) && canFailOver(view)
    if (needsWatch) await this.#watch(fullHoldMs(target), signal)
    await this.#until('standbys', later => !areStandbysDue(later) && !this.#awaitsService(later), signal)
  }

  /** An assertion may see the other nodes serve before the probes do. */
  async #confirmFailover(signal: AbortSignal): Promise<void> {
    const view = this.#parts.live.read()
    const isExpected =
      sinceServedMs(view) < confirmationMs && harmsInForce(view).some(({ effect }) => takesNodeAway(effect))
    if (isExpected || canFailOver(view))
      await this.#until('failover', hasFailedOver, signal, isExpected ? confirmationMs : settlesMs)
  }

  /** Until clients are served, or their outage has missed its limit. */
  async #untilServed(signal: AbortSignal): Promise<void> {
    // It takes some failures to tell a partial outage from lost packets.
    await this.#until('service', view => !isPartlyServed(view), signal, usualNoticeMs)
    const isOver: Condition = view => !this.#awaitsService(view)
    if (await this.#until('service', isOver, signal, confirmationMs)) return
    const view = this.#parts.live.read()
    const time = sayMs(Math.max(0, ...this.#decisiveOutages(view).map(({ limit }) => view.bounds[limit] ?? 0)))
    const title = message('step.wait-for-outage', 'wait for the cluster to end the outage, which may last {time}', {
      time,
    })
    this.#serving ??= this.#parts.story.step(title, () => this.#until('service', isOver, signal))
    await this.#serving.finally(() => (this.#serving = undefined))
  }

  /** Once an outage has missed its limit, the verdict is certain. */
  #awaitsService(view: ScenarioView): boolean {
    const outages = this.#decisiveOutages(view)
    return outages.length > 0 && !outages.some(({ isOverdue }) => isOverdue)
  }

  /** An outage that has missed its limit as expected is left out, because it decides nothing. */
  #decisiveOutages(view: ScenarioView): UnresolvedOutage[] {
    return unresolvedOutages(view).filter(
      ({ check, isOverdue }) => !(isOverdue && isExcused(check, this.#parts.decisive)),
    )
  }

  /** Watches the degraded cluster, from its reaction on. A cluster that keeps changing gets the length twice. */
  async #watch(lengthMs: number, signal: AbortSignal): Promise<void> {
    const isFull: Condition = view => sinceReactionMs(view) >= lengthMs
    const hasTime = timeLeftMs(this.#parts.live.read()) >= 2 * lengthMs
    const isComplete = await this.#until('degraded', isFull, signal, 2 * lengthMs)
    if (!isComplete && !hasTime)
      throw new NotProven(
        `the fault's deadline came before the cluster had been watched for ${sayMs(lengthMs)} after its failover. ` +
          'Set a longer deadline: inject(…, { for: … })',
      )
  }

  /** Until `ms` after the fault was proven, unless the history `shows` it sooner. */
  async #hold(lease: Lease, ms: number, shows: Condition, signal: AbortSignal): Promise<void> {
    const over = new AbortController()
    using both = either(signal, over.signal)
    await Promise.race([
      lease.hold(`${ms}ms`, both.signal),
      this.#parts.live.until(shows, { capMs: ms, signal: both.signal }),
    ]).finally(() => over.abort())
  }

  /** The faults' deadlines limit this wait, so the scenario's timeout need not. */
  async #until(activity: Activity, shows: Condition, signal: AbortSignal, capMs = longestMs): Promise<boolean> {
    const { live, session } = this.#parts
    if (shows(live.read())) return true
    using _doing = doing(session.history, activity)
    using _ = stopClocks(signal)
    return await live.until(shows, { capMs: Math.min(capMs, timeLeftMs(live.read())), signal })
  }
}

/** Whether a heal may wait. If a scenario has not waited for the cluster, it has chosen the fault's length itself. */
function leavesTimeToCluster(view: ScenarioView, intent: Intent, { system }: Target): boolean {
  const lastOutcome = evidenceOf(view).steps.findLast(({ outcome }) => outcome)?.outcome ?? 'pass'
  // After a failed step, the scenario is ending.
  if (intent === 'exact' || lastOutcome !== 'pass') return false
  if (intent === 'failover' || wasServed(view)) return true
  const hasAsserted = assertedSinceFault(view).length > 0
  // A built-in product has many assertions that wait for its service.
  if (hasAsserted && system !== 'described') return true
  return !isUnsettled(view) && (hasAsserted ? hasIntactPrimary(view) : intent !== 'brief' && hasFailedOver(view))
}

function hasFailed(view: ScenarioView, check: string): boolean {
  return judgeScenario(view, [check]).some(({ verdict }) => verdict === 'fail')
}

function ageMs(view: ScenarioView, lease: Lease): number {
  return evidenceOf(view).last - (faultsOf(view).find(({ id }) => id === lease.id)?.phases.proven ?? Infinity)
}

/** How much longer the faults in force may be kept; 0 if there are none. */
function timeLeftMs(view: ScenarioView): number {
  const { faults, last } = evidenceOf(view)
  const inForce = faultsOf(view).flatMap(fault => (ended(fault) === Infinity ? fault.id : []))
  const deadlines = faults.flatMap(({ id, t, limitMs }) =>
    limitMs && inForce.includes(id) ? t + limitMs - Math.min(beforeDeadlineMs, limitMs / 4) : [],
  )
  return inForce.length === 0 ? 0 : Math.min(...deadlines) - last
}
