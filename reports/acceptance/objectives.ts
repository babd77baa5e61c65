// The recovery time (RTO), the data loss (RPO) and split brain, each with its result. A figure within its limit passes
// only if the checks that judge it passed.
import { worst } from '../../harness/check.ts'
import type { Outcome } from '../../harness/history/history.ts'
import { nobodyStates } from '../../harness/scenario/scenario.ts'
import type { CheckReport, OutageReport, ScenarioReport } from '../model.ts'
import { losesTooMuch } from '../verdict/figures.ts'
import { storedId } from '../../harness/history/stored-ids.ts'

/** `none`: there is no limit, or nothing was checked. */
export type Result = Outcome | 'none'

export interface RecoveryTime {
  outage: OutageReport
  result: Result
  /** it followed a graceful stop or a switchover, not a failure */
  graceful: boolean
  /** where its limit comes from, as the history records it */
  limitSource: string | undefined
}

export interface LostData {
  acknowledged: number
  /** null if none is known to be lost, and some writes were not read back */
  lost: number | null
  /** the longest time of writes that one fault lost, if it is known */
  ms: number | undefined
  /** 0 if no loss is allowed */
  limitMs: number
  result: Result
}

const fromWorst: Result[] = ['fail', 'unknown', 'none', 'pass']

/**
 * The longest outage of reads and of writes for each limit, longest first, with planned switchovers apart from
 * failures. Each has the worst result of its kind.
 */
export function recoveryTimesIn(scenarios: ScenarioReport[]): RecoveryTime[] {
  const all = scenarios.flatMap(scenario =>
    scenario.outages
      .flatMap(outage => withOtherKind(outage, scenario))
      .map(outage => ({
        outage,
        result: resultOf(outage, scenario),
        graceful: isGraceful(outage, scenario),
        limitSource: limitFor(outage, scenario)?.source,
      })),
  )
  return [...Map.groupBy(all, ({ outage, graceful }) => `${isOfWrites(outage)} ${outage.boundMs} ${graceful}`).values()]
    .map(group => ({
      ...group.reduce((a, b) => (b.outage.ms > a.outage.ms ? b : a)),
      result: fromWorst.find(result => group.some(one => one.result === result)) ?? 'none',
    }))
    .toSorted((a, b) => b.outage.ms - a.outage.ms)
}

/** The one to show if there is room for only one: an outage over its limit, or else the longest. */
export function leadingRecoveryTime(scenarios: ScenarioReport[]): RecoveryTime | undefined {
  const times = recoveryTimesIn(scenarios)
  const reported = scenarios.flatMap(({ outages }) => outages)
  return (
    times.find(({ result }) => result === 'fail') ?? times.find(({ outage }) => reported.includes(outage)) ?? times[0]
  )
}

function isGraceful({ id, alsoFaults = [] }: OutageReport, { faults }: ScenarioReport): boolean {
  return [id, ...alsoFaults].every(one => faults.find(fault => fault.id === one)?.graceful)
}

function limitFor(
  { limitName = 'outageMs', ownLimit }: Pick<OutageReport, 'limitName' | 'ownLimit'>,
  { limits }: ScenarioReport,
): ScenarioReport['limits'][number] | undefined {
  const stated = limits.find(({ name, source }) => name === limitName && !source.startsWith(nobodyStates))
  return stated && { ...stated, ...ownLimit }
}

export function isOfWrites({ affects }: Pick<OutageReport, 'affects'>): boolean {
  return affects === 'writes'
}

/** The check that compares the outage with its limit. */
export function checkOf(outage: OutageReport): string {
  if (outage.limitName === 'readGapMs') return storedId('check', 'no-read-outage')
  return isOfWrites(outage) ? storedId('check', 'write-stall-within-limit') : storedId('check', 'outage-within-limit')
}

/** A run reports only the longer of the outages of reads and writes, but the shorter one may have a lower limit. */
export function withOtherKind(outage: OutageReport, scenario: ScenarioReport): OutageReport[] {
  const kind = isOfWrites(outage) ? 'reads' : 'writes'
  const [other] = outage.sightings.filter(({ affects }) => affects === kind).toSorted((a, b) => b.ms - a.ms)
  if (!other || outage.exempt) return [outage]
  const { ms, errorMs, affects, countedFrom, limitName, ownLimit } = other
  return [
    outage,
    { ...outage, ms, errorMs, affects, countedFrom, limitName, ownLimit, boundMs: limitFor(other, scenario)?.limit },
  ]
}

function resultOf(outage: OutageReport, { checks }: ScenarioReport): Result {
  const { ms, boundMs } = outage
  if (boundMs === undefined) return 'none'
  const verdicts = checks.filter(({ name }) => name === checkOf(outage)).map(({ verdict }) => verdict)
  // The check may have failed for another outage, or because this one never ended.
  if (verdicts.includes('fail')) return ms > boundMs ? 'fail' : 'unknown'
  return verdicts.length === 0 ? 'none' : worst(verdicts)
}

/** Undefined if no write was acknowledged. */
export function lostDataIn(scenarios: ScenarioReport[]): LostData | undefined {
  const writing = scenarios.filter(({ made }) => made.some(({ acknowledged }) => acknowledged > 0))
  const tallies = writing.flatMap(({ made }) => made).filter(({ acknowledged }) => acknowledged > 0)
  if (tallies.length === 0) return undefined
  const lost = tallies.reduce((sum, one) => sum + (one.lost?.length ?? 0), 0)
  const unread = tallies.some(one => one.lost === null)
  const times = tallies.map(one => (one.lost?.length === 0 ? 0 : one.dataLoss?.ms))
  const checks = writing.flatMap(scenario => scenario.checks)
  const checked = resultOn('data loss', checks)
  return {
    acknowledged: tallies.reduce((sum, one) => sum + one.acknowledged, 0),
    lost: lost === 0 && unread ? null : lost,
    ms: times.every(ms => ms !== undefined) ? Math.max(...times) : undefined,
    limitMs: Math.max(...tallies.map(({ dataLoss }) => dataLoss?.limitMs ?? 0)),
    result: checked === 'fail' ? 'fail' : unread || tallies.some(losesTooMuch) ? 'unknown' : checked,
  }
}

/** The worst verdict of the checks about that topic. */
export function resultOn(topic: 'data loss' | 'split brain', checks: Pick<CheckReport, 'topic' | 'verdict'>[]): Result {
  const about = checks.filter(check => check.topic === topic)
  return about.length === 0 ? 'none' : worst(about.map(({ verdict }) => verdict))
}
