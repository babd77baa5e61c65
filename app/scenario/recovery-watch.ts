// Keeps probes, clients and flight recorders running after the cluster is healthy again, until a failback or a late
// outage would have shown.
import { setTimeout as pause } from 'node:timers/promises'
import { scenariosOf, type ScenarioView } from '../../harness/check.ts'
import { ended, faultsOf } from '../../harness/checks/analysis/faults.ts'
import { finalWatchStep } from '../../harness/checks/analysis/recovery.ts'
import { milliseconds, sayMs } from '../../harness/time/duration.ts'
import { HistoryTail } from '../../harness/history/tail.ts'
import { endOfHistory, readHistory, type HistoryEvent, type StepEvent } from '../../harness/history/history.ts'
import type { Scenario } from '../../harness/scenario.ts'
import { convergences } from '../../harness/systems/checks.ts'
import { now } from '../../harness/time/clock.ts'
import type { Deadline } from '../../harness/time/deadline.ts'
import { eventually, type PollResult } from '../../harness/time/eventually.ts'
import { recoveryWatchOf, recoveryWatchTitle, type RecoveryWatchPlan } from '../catalogue/recovery-watch.ts'
import type { Session } from './session.ts'

/** Two rounds of the slowest status probes. */
const probesLag = '10s'

export class RecoveryWatch implements Disposable {
  readonly #scenario: string
  readonly #session: Session
  readonly #plan: RecoveryWatchPlan | undefined
  readonly #limit: Deadline
  readonly #tail: HistoryTail
  readonly #events: HistoryEvent[]
  #watches = 0
  #watching: Promise<unknown> | undefined

  /** Create it before the scenario's first event. The time spent watching does not count against `limit`. */
  constructor(scenario: Scenario, session: Session, limit: Deadline) {
    const { historyPath, target } = session.context
    this.#scenario = scenario.id
    this.#session = session
    this.#plan = recoveryWatchOf(target, scenario)
    this.#limit = limit
    // Only the run's own event, which names the system and its nodes.
    this.#events = readHistory(historyPath, { after: endOfHistory(historyPath) })
    this.#tail = new HistoryTail(historyPath, { last: 1 })
  }

  /** The next fault could hide a failback, or the recovery itself. Faults that are injected together share one watch. */
  beforeFault(): Promise<unknown> | undefined {
    if (this.#watching) return this.#watching
    const sinceFault = this.#stepsSinceLastFault()
    if (this.#plan?.betweenFaults && sinceFault.some(({ stage }) => stage === 'settle')) {
      this.#watches += 1
      this.#watching = this.#watch(`${this.#scenario}#recovered-${this.#watches}`, this.#limit.signal)
    } else if (sinceFault.some(({ check, outcome }) => check === 'cluster-converges' && outcome === 'pass'))
      this.#watching = this.#probesSeeRecovery()
    this.#watching = this.#watching?.finally(() => {
      this.#watching = undefined
    })
    return this.#watching
  }

  /** Call it when the cluster is healthy after the last heal. Resolves with false if there was no fault. */
  atTheEnd(): Promise<boolean> {
    return this.#watch(finalWatchStep(this.#scenario), this.#session.interrupted)
  }

  [Symbol.dispose](): void {
    this.#tail.close()
  }

  /** None before the first fault. */
  #stepsSinceLastFault(): StepEvent[] {
    const events = this.#read()
    const lastFault = events.findLastIndex(({ type }) => type === 'fault')
    return lastFault < 0 ? [] : events.slice(lastFault).filter(event => event.type === 'step')
  }

  /** An assertion may see a healthy cluster before the probes do, but the check judges their samples. */
  async #probesSeeRecovery(): Promise<void> {
    const observe = async (): Promise<PollResult<undefined>> => {
      const view = this.#view()
      return { value: undefined, satisfied: !view || convergences(view).at(-1)?.ms !== null, observed: 'not yet' }
    }
    const { signal } = this.#limit
    // If they never do, the check says so.
    await eventually('the probes see a healthy cluster', observe, { within: probesLag, every: '500ms', signal }).catch(
      () => signal.throwIfAborted(),
    )
  }

  async #watch(step: string, signal: AbortSignal): Promise<boolean> {
    const { history } = this.#session
    const since = this.#healthySince()
    if (!this.#plan || since === undefined) return false
    const { length } = this.#plan
    const common = { type: 'step', step, stage: 'settle', title: recoveryWatchTitle, for: length } as const
    using _ = this.#limit.stopClock()
    history.append({ ...common, phase: 'begin' })
    // A timer may fire up to a millisecond early.
    await pause(Math.max(0, since + milliseconds(length) - now(history.clock)) + 2, undefined, { signal })
    history.append({ ...common, phase: 'end', observed: `watched since ${sayMs(since)}` })
    return true
  }

  /** Since when the probes see a healthy cluster; now, if they cannot tell. Undefined before the first fault. */
  #healthySince(): number | undefined {
    const view = this.#view()
    const faults = view ? faultsOf(view) : []
    if (!view || faults.length === 0) return undefined
    const present = now(this.#session.history.clock)
    const tookMs = convergences(view).at(-1)?.ms ?? Infinity
    const proven = faults.map(({ phases }) => phases['proven-healed'] ?? present)
    return Math.min(present, Math.max(...faults.map(fault => ended(fault) + tookMs), ...proven))
  }

  #view(): ScenarioView | undefined {
    return scenariosOf(this.#read().toSorted((a, b) => a.t - b.t)).at(-1)
  }

  #read(): HistoryEvent[] {
    for (const event of this.#tail.read()) this.#events.push(event)
    return this.#events
  }
}
