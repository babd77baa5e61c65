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
import { faultKinds, systemOf } from '../../harness/systems/index.ts'
import { dataNodesOf, type Target } from '../../harness/target/target.ts'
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
import { lengthOf, type Reaction, type TimelineEntry } from './timeline.ts'
import { usualTimesOf } from './usual-times.ts'
import { runAction } from '../../harness/scenario/source-steps.ts'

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
    const timeline = this.#timelineOf(events, scenario)
    // A case that is done by hand has no baseline and no audit.
    const usual = { ...usualTimesOf(this.#target), ...(scenario.byHand && { scenario: 0 }) }
    return { events, fixedMs: lengthOf(timeline), expectedMs: lengthOf(timeline, usual) }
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

  #timelineOf(events: PlannedEvent[], scenario: Scenario): TimelineEntry[] {
    const inForce = new Set<Fault>()
    const afterReaction = (ms: number): TimelineEntry => ({ is: 'wait', ms, from: 'reaction' })
    const readings: TimelineEntry[] = this.#comparesReadings(scenario) ? [{ is: 'readings' }] : []
    const entries = events.flatMap((event, index): TimelineEntry[] => {
      const faults = [...inForce]
      switch (event.does) {
        case 'fault':
          inForce.add(event.fault)
          return [{ is: 'action', reaction: this.#reactionTo(event.fault) }]
        case 'heal': {
          inForce.delete(event.fault)
          const isHeld = !scenario.faultsMayOverlap && leavesHoldToRunner(events.slice(0, index))
          const hold = isHeld ? [afterReaction(this.#beforeHealMs(faults))] : []
          const isFirstHeal = events.slice(0, index).findLast(one => 'fault' in one)?.does === 'fault'
          return [...hold, ...(isFirstHeal ? readings : []), { is: 'action', reaction: this.#returnFrom(event.fault) }]
        }
        case 'hold': {
          const ms = milliseconds(event.length)
          if (!event.until) return [{ is: 'wait', ms, from: 'action' }]
          const endsEarly = this.#isRepeat(faults, ms) && this.#haltsPrimary(faults, scenario)
          return [afterReaction(Math.min(ms, endsEarly ? afterFailoverMs : Infinity))]
        }
        case 'watch':
          return [afterReaction(event.ms)]
        case 'expect':
        case 'step': {
          const step: TimelineEntry = { is: 'step', ms: milliseconds(event.for ?? '0s') }
          if (event.does === 'expect' && event.action?.name === runAction) return [...readings, step, ...readings]
          return event.does === 'expect' && event.within ? [afterReaction(0), step] : [step]
        }
        default:
          return []
      }
    })
    return [...readings, ...entries, ...readings]
  }

  #comparesReadings(scenario: Scenario): boolean {
    const judged = checksOn(this.#target, scenario)
    return systemOf(this.#target).checks.some(
      ({ name, evidence }) => judged.includes(name) && evidence?.includes('output-before-and-after'),
    )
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

  /** A cluster takes about as long to drop a standby, or to restart a killed service, as to replace its primary. */
  #reactionTo(fault: Fault): Reaction | undefined {
    const isNoticed = this.#takesAway(fault) || faultKinds[fault.kind]?.returnsBy !== undefined
    return isNoticed && this.#effectOf(fault) !== 'stopped' ? 'failover' : undefined
  }

  #returnFrom(fault: Fault): Reaction | undefined {
    const effect = this.#effectOf(fault)
    if (['off', 'restarted', 'upgraded'].includes(effect)) return 'boot'
    return this.#takesAway(fault) || this.#reactionTo(fault) ? 'rejoin' : undefined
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
  for (const one of all)
    times.push((await schedule.add(one).catch(() => undefined))?.expectedMs ?? usualTimesOf(target).scenario)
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
