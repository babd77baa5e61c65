// Fits a scenario's timeout and its faults' deadlines to the waits in its dry run. The runner and the plan share it.
import { scenarioSteps } from '../../harness/checks/status/scenario-steps.ts'
import { extraTimeOf, type Fault } from '../../harness/fault.ts'
import type { InjectOptions } from '../../harness/leases/lease.ts'
import { defaultDeadlineMs, faultLimitMs } from '../../harness/leases/limits.ts'
import { limitFor, limitsFor, type Scenario } from '../../harness/scenario/scenario.ts'
import type { DryRunEvent } from '../../harness/scenario/steps/dry-run.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { longestMs, milliseconds, sayMs, type Duration } from '../../harness/time/duration.ts'
import { directionCheck } from '../../harness/systems/generic/replication/direction.ts'
import { checksOn } from './capabilities.ts'
import { eventsOf } from './dry-run.ts'
import { withStatedLimits } from '../../harness/scenario/stated-limits.ts'

type Injection = Extract<DryRunEvent, { does: 'fault' }>

export class Timing {
  /** how long the scenario's steps may take together */
  readonly timeoutMs: number
  readonly #target: Target
  /** each fault, with what happens until its heal */
  readonly #spans: [Injection, DryRunEvent[]][]

  constructor(target: Target, scenario: Scenario, dryRun: DryRunEvent[]) {
    const events = withWaitsOfHolds(dryRun, target, scenario)
    this.#target = withStatedLimits(target, scenario)
    const stepsMs = events.length === 0 ? 0 : sum(events.map(longestOf)) + faultLimitMs(target)
    this.timeoutMs = Math.max(limitFor(scenario, this.#target), stepsMs)
    this.#spans = events.flatMap((event, index) => {
      if (event.does !== 'fault') return []
      const later = events.slice(index + 1)
      const heal = later.findIndex(one => one.does === 'heal' && one.fault === event.fault)
      return [[event, heal < 0 ? later : later.slice(0, heal)]]
    })
  }

  /** If its dry run throws, a scenario gets the usual times. */
  static async of(target: Target, scenario: Scenario): Promise<Timing> {
    return new Timing(target, scenario, await eventsOf(target, scenario).catch(() => []))
  }

  /** A run may find the roles on other nodes than its dry run, so all faults of one kind get the same time. */
  deadlineOf(fault: Fault, options: InjectOptions = {}, paced?: Duration): Duration {
    if (options.for) return options.for
    const alike = this.#spans.filter(([one]) => (options.joint ? one.joint : one.fault.kind === fault.kind))
    const waitsMs = Math.max(0, ...alike.map(([, during]) => waitsIn(during)))
    const ms = defaultDeadlineMs(fault, faultKinds[fault.kind], this.#target, { ...options, paced, waitsMs })
    return `${Math.ceil(Math.min(ms, longestMs) / 1000)}s`
  }

  /** The longest wait for the cluster between the hold and the heal of a fault of this kind. */
  waitAfterHoldMs({ kind }: Fault): number {
    const later = this.#spans.flatMap(([{ fault }, during]) => {
      const hold = during.findIndex(event => event.does === 'hold' && event.until)
      return fault.kind === kind && hold >= 0 ? during.slice(hold) : []
    })
    // The waits that `withWaitsOfHolds` adds have no check.
    return Math.max(
      0,
      ...later.flatMap(event => (isWaitForCluster(event) && event.check !== '' ? longestOf(event) : [])),
    )
  }

  /** Why the scenario could not pass in time, however fast the cluster is. */
  get mistakes(): string[] {
    return this.#spans.flatMap(([{ fault, ...options }, during]) => {
      const deadline = this.deadlineOf(fault, options)
      const holds = during.map(event => (event.does === 'hold' && !event.until ? milliseconds(event.length) : 0))
      const heldMs = Math.max(sum(during.map(fixedOf)), ...holds)
      return heldMs <= milliseconds(deadline)
        ? []
        : `"${fault.title}" is kept for ${sayMs(heldMs)}, but would be undone at its deadline of ${deadline}.`
    })
  }
}

/** A hold until the failover also waits for service, and then for the standbys, although the dry run shows neither. */
function withWaitsOfHolds(events: DryRunEvent[], target: Target, scenario: Scenario): DryRunEvent[] {
  const { outageMs = 0, convergenceMs = 0 } = limitsFor(scenario, target).bounds
  const servedMs = Math.max(outageMs, withStatedLimits(target, scenario).bounds.writeStallMs ?? 0)
  const followedMs = checksOn(target, scenario).includes(directionCheck) ? convergenceMs : 0
  const wait: DryRunEvent = { does: 'expect', title: '', check: '', expected: '', within: `${servedMs + followedMs}ms` }
  return events.flatMap(event => (event.does === 'hold' && event.until ? [wait, event] : event))
}

/** The waits for the cluster overlap, as they are all for the same failover. The user's own steps follow each other. */
function waitsIn(events: DryRunEvent[]): number {
  const { overlapping = [], inTurn = [] } = Object.groupBy(events, event =>
    isWaitForCluster(event) ? 'overlapping' : 'inTurn',
  )
  return Math.max(0, ...overlapping.map(longestOf)) + sum(inTurn.map(longestOf))
}

function isWaitForCluster(event: DryRunEvent): event is Extract<DryRunEvent, { does: 'expect' }> {
  return event.does === 'expect' && !event.for && event.check !== scenarioSteps.name
}

function longestOf(event: DryRunEvent): number {
  if (event.does === 'fault' || event.does === 'heal') return extraTimeOf(event.fault, faultKinds).lastsMs
  if (event.does === 'hold') return milliseconds(event.length)
  if (event.does === 'command') return milliseconds(event.timeout ?? '0s')
  return event.does === 'expect' && !event.for ? milliseconds(event.within ?? '0s') : fixedOf(event)
}

function fixedOf(event: DryRunEvent): number {
  return (event.does === 'expect' || event.does === 'step') && event.for ? milliseconds(event.for) : 0
}

function sum(numbers: number[]): number {
  return numbers.reduce((total, one) => total + one, 0)
}
