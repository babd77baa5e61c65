// Predicts, from dry runs, which holds and watches a run will have and how long it will take.
import { isDeepStrictEqual } from 'node:util'
import { stableMs } from '../../harness/checks/analysis/health.ts'
import { isDownOrStopped } from '../../harness/checks/analysis/losses.ts'
import { recordedName, effectOf, type Fault } from '../../harness/fault.ts'
import type { Effect } from '../../harness/history/history.ts'
import { storedId } from '../../harness/history/stored-ids.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { DryRunEvent } from '../../harness/scenario/steps/dry-run.ts'
import { usualNoticeMs } from '../../harness/systems/generic/limits.ts'
import { faultKinds } from '../../harness/systems/index.ts'
import { dataNodesOf, hasContainers, type Target } from '../../harness/target/target.ts'
import { milliseconds } from '../../harness/time/duration.ts'
import { checksOn } from './capabilities.ts'
import { dryRun, refusedBy } from './dry-run.ts'
import { recoveryWatchOf } from './recovery-watch.ts'
import {
  afterFailoverMs,
  fullHoldMs,
  hasOneRole,
  HeldFaults,
  removesPrimary,
  takesNodeAway,
  WatchedReturns,
  type Harm,
  type Return,
} from './waits.ts'

export type PlannedEvent = DryRunEvent | { does: 'watch'; ms: number; repeated: boolean }

export interface ScheduleOptions {
  strict?: boolean | undefined
}

export interface ScheduledScenario {
  /** why it is skipped */
  refused?: string
  events: PlannedEvent[]
  /** the holds, watches and pauses that take their time however fast the cluster is */
  fixedMs: number
  /** those, and the usual times for everything else */
  expectedMs: number
}

/** Typical of the example clusters: the baseline and audit, and one failover with its rejoin. A server boots slowly. */
const usualMs = { scenario: 20_000, recovery: 25_000, boot: 180_000 }

/**
 * Add the scenarios in the order of the run. It assumes that the role goes to each node in turn, and that only a lost
 * or stopped primary fails over, so that any other hold lasts its full length.
 */
export class Schedule {
  readonly #target: Target
  readonly #strict: boolean
  readonly #watched = new WatchedReturns()
  readonly #held = new HeldFaults()
  /** The first is the primary of every dry run. */
  readonly #nodes: string[]
  #failovers = 0

  constructor(target: Target, { strict = false }: ScheduleOptions = {}) {
    this.#target = target
    this.#strict = strict
    this.#nodes = dataNodesOf(target.nodes).map(({ name }) => name)
  }

  async add(scenario: Scenario): Promise<ScheduledScenario> {
    const refused = await refusedBy(this.#target, scenario)
    if (refused) return { refused, events: [], fixedMs: 0, expectedMs: 0 }
    const own: DryRunEvent[] = []
    await dryRun(this.#target, scenario, event => {
      // Faults that were injected together are held together.
      if (event.does !== 'hold' || !isDeepStrictEqual(event, own.at(-1))) own.push(event)
    })
    const rounds = roundsOf(own)
    const events = rounds.flatMap((round, index) => [...round, ...this.#watchAfter(round, rounds[index + 1], scenario)])
    const fixedMs = this.#fixedMs(events, scenario)
    const expectedMs = rounds.reduce((sum, round) => sum + this.#recoveryMs(round), usualMs.scenario + fixedMs)
    return { events, fixedMs, expectedMs }
  }

  #watchAfter(round: DryRunEvent[], next: DryRunEvent[] | undefined, scenario: Scenario): PlannedEvent[] {
    const plan = recoveryWatchOf(this.#target, scenario)
    const healed = round.flatMap(event => (event.does === 'heal' ? event.fault : []))
    const returns = this.#returnsFrom(healed)
    if (returns.some(({ wasDemoted }) => wasDemoted)) this.#failovers += 1
    const sinceHeal = round.slice(round.findLastIndex(({ does }) => does === 'heal'))
    const hasSettled = sinceHeal.some(event => event.does === 'stage' && event.stage === 'settle')
    const isHurried = next?.[0]?.does === 'fault' && next[0].atOnce
    if (!plan || !round.some(({ does }) => does === 'fault')) return []
    if (next && (!plan.betweenFaults || !hasSettled || isHurried)) return []
    const repeated = !this.#strict && this.#watched.cover(returns, plan.betweenFaults)
    this.#watched.add(returns, plan.betweenFaults)
    const leastMs = next ? 0 : stableMs
    return [{ does: 'watch', repeated, ms: Math.min(milliseconds(plan.length), repeated ? leastMs : Infinity) }]
  }

  #returnsFrom(healed: Fault[]): Return[] {
    const harms = healed.filter(fault => this.#effectOf(fault) !== 'unharmed')
    return [...new Map(harms.map(fault => [fault.node, fault])).values()].map(fault => {
      // A switchover always leaves the node that is primary by then.
      const index = recordedName(fault) === 'switchover' ? 0 : this.#nodes.indexOf(fault.node)
      return {
        node: (index < 0 ? undefined : this.#nodes[(index + this.#failovers) % this.#nodes.length]) ?? fault.node,
        fault: recordedName(fault),
        effect: this.#effectOf(fault),
        wasDemoted: index === 0 && this.#takesAway(fault),
      }
    })
  }

  /** A hold counts from its fault and a watch from the heal, so both include the other waits since then. */
  #fixedMs(events: PlannedEvent[], scenario: Scenario): number {
    const inForce = new Set<Fault>()
    let [total, since] = [0, 0]
    for (const [index, event] of events.entries()) {
      if (event.does === 'heal' && !scenario.faultsMayOverlap && leavesHoldToRunner(events.slice(0, index)))
        total = Math.max(total, since + this.#beforeHealMs([...inForce]))
      if (event.does === 'fault') inForce.add(event.fault)
      if (event.does === 'heal') inForce.delete(event.fault)
      if (event.does === 'fault' || event.does === 'heal') since = total
      if ((event.does === 'expect' || event.does === 'step') && event.for) total += milliseconds(event.for)
      if (event.does === 'watch') total = Math.max(total, since + event.ms)
      if (event.does === 'hold') {
        const [faults, lengthMs] = [[...inForce], milliseconds(event.length)]
        const endsEarly = event.until && this.#isRepeat(faults, lengthMs) && this.#haltsPrimary(faults, scenario)
        total = Math.max(total, since + Math.min(lengthMs, endsEarly ? afterFailoverMs : Infinity))
      }
    }
    return total
  }

  #beforeHealMs(faults: Fault[]): number {
    if (faults.some(({ hasStatedLength }) => hasStatedLength)) return 0
    const lengthMs = fullHoldMs(this.#target)
    const isWatched = this.#failsOver(faults) && removesPrimary(this.#harmsOf(faults))
    return isWatched && !this.#isRepeat(faults, lengthMs) ? lengthMs : 0
  }

  /** Also notes that these faults have now been held. */
  #isRepeat(faults: Fault[], lengthMs: number): boolean {
    const isCovered = this.#held.cover(this.#harmsOf(faults), lengthMs)
    this.#held.add(this.#harmsOf(faults), lengthMs)
    return isCovered && !this.#strict
  }

  /** A partitioned primary keeps running, and may promote itself again, unless it is fenced. */
  #haltsPrimary(faults: Fault[], scenario: Scenario): boolean {
    const isHalted =
      this.#harmsOf(faults).every(({ effect }) => isDownOrStopped(effect)) ||
      checksOn(this.#target, scenario).includes('fenced-before-takeover')
    return isHalted && hasOneRole(this.#target) && this.#failsOver(faults)
  }

  #failsOver(faults: Fault[]): boolean {
    const lost = new Set(faults.filter(fault => this.#takesAway(fault)).map(({ node }) => node))
    return lost.has(this.#nodes[0] ?? '') && lost.size <= this.#target.nodes.length / 2
  }

  #harmsOf(faults: Fault[]): Harm[] {
    return faults
      .map(one => ({ fault: recordedName(one), effect: this.#effectOf(one), hitsPrimary: one.node === this.#nodes[0] }))
      .filter(({ effect }) => effect !== 'unharmed')
  }

  #recoveryMs(round: DryRunEvent[]): number {
    const effects = round.flatMap(event => (event.does === 'fault' ? this.#effectOf(event.fault) : []))
    const boots = effects.includes('off') && !this.#target.twin && !hasContainers(this.#target)
    return (effects.length > 0 ? usualMs.recovery : 0) + (boots ? usualMs.boot : 0)
  }

  #effectOf(fault: Fault): Effect {
    return effectOf(fault, faultKinds, this.#target)
  }

  #takesAway(fault: Fault): boolean {
    return takesNodeAway(this.#effectOf(fault))
  }
}

/** How long each scenario should take, in ms. One whose dry run throws reports that when it runs. */
export async function expectedTimes(target: Target, all: Scenario[], options: ScheduleOptions): Promise<number[]> {
  const schedule = new Schedule(target, options)
  const times: number[] = []
  for (const one of all) times.push((await schedule.add(one).catch(() => undefined))?.expectedMs ?? usualMs.scenario)
  return times
}

/** Whether the scenario has waited for the cluster since its last fault, and has left open how long that lasts. */
function leavesHoldToRunner(earlier: PlannedEvent[]): boolean {
  const during = earlier.slice(earlier.findLastIndex(({ does }) => does === 'fault' || does === 'heal'))
  const served = storedId('check', 'outage-within-limit')
  const briefMs = during.some(event => event.does === 'expect' && event.check === served) ? 0 : usualNoticeMs
  return (
    during.some(({ does }) => does === 'expect') &&
    !during.some(event => event.does === 'hold' && (event.until || milliseconds(event.length) < briefMs))
  )
}

/** A new round begins with a fault that follows the heal of all earlier ones. */
function roundsOf(events: DryRunEvent[]): DryRunEvent[][] {
  const rounds: DryRunEvent[][] = [[]]
  let inForce = 0
  for (const event of events) {
    if (event.does === 'fault' && inForce++ === 0) rounds.push([])
    if (event.does === 'heal') inForce -= 1
    rounds.at(-1)?.push(event)
  }
  return rounds
}
