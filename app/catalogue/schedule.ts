// Predicts, from dry runs, which holds and watches a run will have and how long it will take.
import { isDeepStrictEqual } from 'node:util'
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
import { fullHoldMs, removesPrimary, takesNodeAway, type Harm } from './waits.ts'
import { lengthOf, type Reaction, type TimelineEntry } from './timeline.ts'
import { usualTimesOf } from './usual-times.ts'
import { runAction } from '../../harness/scenario/source-steps.ts'

export type PlannedEvent = DryRunEvent | { does: 'watch'; ms: number }

export interface ScheduledScenario {
  /** why it is skipped */
  refused?: string
  events: PlannedEvent[]
  /** the holds, watches and pauses that take their time however fast the cluster is */
  fixedMs: number
  /** those, and the usual times for everything else */
  expectedMs: number
}

/** Predicts the scenarios of one target. It assumes that only a lost or stopped primary fails over. */
export class Schedule {
  readonly #target: Target
  /** The first is the primary of every dry run. */
  readonly #nodes: string[]

  constructor(target: Target) {
    this.#target = target
    this.#nodes = dataNodesOf(target.nodes).map(({ name }) => name)
  }

  async of(scenario: Scenario): Promise<ScheduledScenario> {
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
    const sinceHeal = round.slice(round.findLastIndex(({ does }) => does === 'heal'))
    const hasSettled = sinceHeal.some(event => event.does === 'stage' && event.stage === 'settle')
    const isHurried = next?.[0]?.does === 'fault' && next[0].atOnce
    if (!plan || !round.some(({ does }) => does === 'fault')) return []
    if (next && (!plan.betweenFaults || !hasSettled || isHurried)) return []
    return [{ does: 'watch', ms: milliseconds(plan.length) }]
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
        case 'hold':
          return [{ is: 'wait', ms: milliseconds(event.length), from: event.until ? 'reaction' : 'action' }]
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
    return this.#failsOver(faults) && removesPrimary(this.#harmsOf(faults)) ? fullHoldMs(this.#target) : 0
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
export async function expectedTimes(target: Target, all: Scenario[]): Promise<number[]> {
  const schedule = new Schedule(target)
  const times: number[] = []
  for (const one of all)
    times.push((await schedule.of(one).catch(() => undefined))?.expectedMs ?? usualTimesOf(target).scenario)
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
