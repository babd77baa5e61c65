// Keeps probes, clients and flight recorders running after the cluster is healthy again, until a failback or a late
// outage would have shown.
import { setTimeout as pause } from 'node:timers/promises'
import type { ScenarioView } from '../../harness/check.ts'
import { evidenceOf } from '../../harness/checks/analysis/evidence.ts'
import { ended, faultsOf } from '../../harness/checks/analysis/faults.ts'
import { healthOf, timelineOf } from '../../harness/checks/analysis/phases.ts'
import { finalWatchStep } from '../../harness/checks/analysis/recovery.ts'
import type { Sample } from '../../harness/checks/analysis/samples.ts'
import { hasBaseline, isServedNormally } from '../../harness/checks/analysis/served.ts'
import type { StepEvent } from '../../harness/history/history.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { now } from '../../harness/time/clock.ts'
import { either, type Deadline } from '../../harness/time/deadline.ts'
import { milliseconds, sayMs } from '../../harness/time/duration.ts'
import { recoveryWatchOf, recoveryWatchTitle, type RecoveryWatchPlan } from '../catalogue/recovery-watch.ts'
import type { LiveView } from './live-view.ts'
import type { Session } from './session.ts'
import { doing } from '../../harness/history/activity.ts'

/** How long missing evidence may extend a phase: more than two rounds of the slowest status probes. */
const extensionMs = 20_000

export class RecoveryWatch {
  readonly #scenario: string
  readonly #session: Session
  readonly #plan: RecoveryWatchPlan | undefined
  readonly #limit: Deadline
  readonly #live: LiveView
  #watches = 0
  #watching: Promise<void> | undefined

  /** The time spent watching does not count against `limit`. */
  constructor(scenario: Scenario, session: Session, { limit, live }: { limit: Deadline; live: LiveView }) {
    this.#scenario = scenario.id
    this.#session = session
    this.#plan = recoveryWatchOf(session.context.target, scenario)
    this.#limit = limit
    this.#live = live
  }

  /**
   * A fault could hide a failback, or the recovery itself. Faults that are injected together share one wait, which ends
   * with `last`.
   */
  beforeFault(last?: () => Promise<void>): Promise<void> {
    this.#watching ??= this.#beforeFault()
      .then(last)
      .finally(() => {
        this.#watching = undefined
      })
    return this.#watching
  }

  /** Lets the probes see an asserted recovery while leases that are no faults stay open, as in a rolling upgrade. */
  async confirm(): Promise<void> {
    const view = this.#live.read()
    const healed = timelineOf(view).episodes.at(-1)?.healed ?? Infinity
    if (evidenceOf(view).steps.some(step => step.t >= healed && assertsRecovery(step)))
      await this.#untilConfirmed(this.#limit.signal)
  }

  /** Call it when the cluster is healthy after the last heal. Resolves with false if there was no fault. */
  async atTheEnd(decided: AbortSignal): Promise<boolean> {
    if (!this.#plan || faultsOf(this.#live.read()).length === 0) return false
    using over = either(this.#session.interrupted, decided)
    try {
      await this.#watch(finalWatchStep(this.#scenario), this.#plan, over.signal)
    } catch (error) {
      if (!decided.aborted) throw error
    }
    return true
  }

  async #beforeFault(): Promise<void> {
    const { signal } = this.#limit
    const { events } = this.#live.read()
    const lastFault = events.findLastIndex(({ type }) => type === 'fault')
    const steps = lastFault < 0 ? [] : events.slice(lastFault).filter(event => event.type === 'step')
    if (this.#plan?.betweenFaults && steps.some(({ stage }) => stage === 'settle')) {
      this.#watches += 1
      await this.#watch(`${finalWatchStep(this.#scenario)}-${this.#watches}`, this.#plan, signal)
    } else if (steps.some(assertsRecovery)) await this.#untilConfirmed(signal)
    // The scenario means this fault to come before the recovery.
    else if (lastFault >= 0) return
    using _ = doing(this.#session.history, 'baseline')
    await this.#live.until(hasBaseline, { capMs: extensionMs, signal })
  }

  async #untilConfirmed(signal: AbortSignal): Promise<void> {
    using _ = doing(this.#session.history, 'recovery')
    await this.#live.until(isConfirmed, { capMs: extensionMs, signal })
  }

  async #watch(step: string, { length }: RecoveryWatchPlan, signal: AbortSignal): Promise<void> {
    const { history } = this.#session
    using _ = this.#limit.stopClock()
    const asked = now(history.clock)
    // An assertion may see a healthy cluster before the probes do, but the checks judge their samples.
    await this.#untilConfirmed(signal)
    const view = this.#live.read()
    const lengthMs = milliseconds(length)
    const since = Number.isFinite(recoveredIn(view)) ? recoveredIn(view) : asked
    const common = {
      type: 'step',
      step,
      stage: 'settle',
      title: recoveryWatchTitle,
      for: `${lengthMs / 1000}s`,
    } as const
    history.append({ ...common, phase: 'begin' })
    const leftMs = Math.max(0, since + lengthMs - now(history.clock))
    let observed: string | undefined
    try {
      // A timer may fire up to a millisecond early.
      await pause(leftMs + 2, undefined, { signal })
      // A node that restarts in order to rejoin moves the recovery, and the watch with it.
      const hasLasted = (later: ScenarioView): boolean => now(history.clock) - recoveredIn(later) >= lengthMs
      await this.#live.until(later => hasLasted(later) && isConfirmed(later), {
        capMs: lengthMs + extensionMs,
        signal,
      })
      await this.#live.until(isServedNormally, { capMs: extensionMs, signal })
      observed = `watched since ${sayMs(since)}`
    } finally {
      history.append({ ...common, phase: 'end', observed: observed ?? 'ended early' })
    }
  }
}

/** A product may assert a healthy cluster under another check, such as that of its console. */
function assertsRecovery({ check, messages = [], outcome }: StepEvent): boolean {
  const isHealth = check === 'cluster-converges' || messages.some(({ id }) => id === 'step.cluster-healthy')
  return isHealth && outcome === 'pass'
}

/** Since when the cluster has been healthy and every heal proven; Infinity if it is not. */
function recoveredIn(view: ScenarioView): number {
  const proven = faultsOf(view).map(fault => fault.phases['proven-healed'] ?? ended(fault))
  const seen = healthOf(view).nodes.size > 0 ? timelineOf(view).episodes.at(-1)?.recovered : 0
  return Math.max(seen ?? Infinity, ...proven)
}

/** Whether the cluster has recovered, each node's last two answers are good, and no bad sample awaits confirmation. */
function isConfirmed(view: ScenarioView): boolean {
  const healed = timelineOf(view).episodes.at(-1)?.healed ?? Infinity
  const recovered = recoveredIn(view)
  const { nodes, sources } = healthOf(view)
  const isGood = ({ t, state }: Sample): boolean => t >= healed && state === 'good'
  const isOpen = (samples: Sample[]): boolean => {
    const last = samples.findLast(({ state }) => state !== 'missing')
    return last?.state === 'bad' && last.t >= recovered
  }
  return recovered < Infinity && [...nodes.values()].every(own => own.slice(-2).every(isGood)) && !sources.some(isOpen)
}
