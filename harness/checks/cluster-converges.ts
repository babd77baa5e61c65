// After each heal, the cluster is healthy again within the limit, and stays healthy.
import { unknown, type Check, type Convergence, type ScenarioView } from '../check.ts'
import { sayMs } from '../time/duration.ts'
import type { Tolerance } from '../tolerance.ts'
import { evidenceOf, targetNodes, type ProbeReading } from './analysis/evidence.ts'
import { faultFreePeriods, ended, faultsOf, isUnsettled, sinceFault } from './analysis/faults.ts'
import { conclude, finding, tooLate, violation, type Finding } from './analysis/findings.ts'
import type { HealthFacts, HealthSample } from './analysis/health.ts'
import { watchedTooBriefly } from './analysis/recovery.ts'
import { atTime, limitOf, listed, margin, missingLimit, type AppliedLimit } from './analysis/say.ts'
import { during } from './analysis/sorted.ts'
import { watchOf } from './analysis/watch.ts'

export type { HealthSample, Witness } from './analysis/health.ts'

export interface ConvergenceFacts<T> extends HealthFacts<T> {
  statement: string
  wrong(latest: [node: string, value: T | undefined][]): string | undefined
}

/** The cluster's health at one time. `why` is undefined if it was healthy. */
interface HealthObservation {
  t: number
  why: string | undefined
}

type FaultFreePeriod = { from: number; to: number }

const shortInterval: Tolerance = {
  name: 'short-fault-free-period',
  allows: 'no evidence of recovery if the next fault comes less than 5 s after a heal',
  reason: 'Consoles are polled every 5 s, so a shorter period may have no sample.',
}
const overlappingFaults: Tolerance = {
  name: 'fault-before-recovery',
  allows: 'a fault that comes before the cluster has recovered, within `limits.convergence`, if the scenario says so',
  reason: 'Such a scenario tests what a second fault does to a cluster that is still recovering.',
}
const statusTimeout: Tolerance = {
  name: 'status-timeout',
  allows: "a node's status probe that times out, if that node answers again before the next fault or the end",
  reason: 'SSH itself may hang, which says nothing about the health of the cluster.',
}

export function clusterConverges<T>(facts: ConvergenceFacts<T>): Check {
  const applies = (view: ScenarioView): boolean =>
    limitOf(view, 'convergenceMs') !== undefined &&
    evidenceOf(view).samples.has(facts.probe) &&
    evidenceOf(view).faults.length > 0
  return {
    name: 'cluster-converges',
    title: 'Cluster recovers',
    statement: facts.statement,
    bounds: ['convergenceMs', 'recoveryWatchMs'],
    tolerances: [shortInterval, overlappingFaults, statusTimeout],
    applies,
    measure: view => (applies(view) ? { convergences: convergencesIn(view, facts) } : {}),
    judge(view) {
      const limit = limitOf(view, 'convergenceMs')
      if (!limit) return unknown(missingLimit('convergenceMs'))
      const { nodes, others, odd } = facts.looks(view)
      const judged = judgeFaultFreePeriods(view, facts, limit)
      const due = isUnsettled(view) ? judged.slice(-1) : judged
      const healed = due.map(({ calm }) => calm)
      const sampledAtTheEnd = (readings: ProbeReading<unknown>[], limitMs: number): boolean =>
        healed.every(calm =>
          readings.some(
            ({ t, value }) => value !== undefined && t <= calm.to && t >= Math.max(calm.from, calm.to - limitMs),
          ),
        )
      const slowest = due.flatMap(({ tookMs }) => tookMs ?? []).sort((a, b) => b - a)[0] ?? 0
      const heals = healed.length === 1 ? 'the heal' : `each of ${healed.length} heals`
      return conclude({
        broken: judged.flatMap(({ broken }) => broken),
        tolerated: [
          faultFreePeriods(view, watchOf(view).to).filter(({ from }) => from !== undefined).length > judged.length &&
            shortInterval,
          judged.some(one => !due.includes(one) && one.missing.length > 0) && overlappingFaults,
          [...nodes.values()].some(readings =>
            readings.some(({ t, error }) => error === 'timeout' && healed.some(({ from, to }) => t >= from && t <= to)),
          ) && statusTimeout,
        ],
        missing: [
          ...odd,
          ...watchedTooBriefly(view),
          ...(nodes.size < 2 && targetNodes(view).length !== 1
            ? [finding(`${facts.probe} samples of at least two nodes are needed`)]
            : []),
          ...(healed.length === 0 ? [finding('no fault was healed, so there was no recovery to check')] : []),
          ...others
            .filter(({ places, limitMs }) => !places.some(readings => sampledAtTheEnd(readings, limitMs)))
            .map(({ absent }) => finding(`${absent} at the end of each fault-free period`)),
          ...due.flatMap(({ missing }) => missing),
        ],
        seen: () =>
          finding(
            `healthy again at most ${sayMs(slowest)} after ${heals}; limit ${limit.said}, ` +
              `${margin(slowest, limit.limit)}`,
            ...healed.map(({ from }) => from),
          ),
      })
    },
  }
}

/** One for each fault-free period, in order. */
function convergencesIn<T>(view: ScenarioView, facts: ConvergenceFacts<T>): Convergence[] {
  const limit = limitOf(view, 'convergenceMs')
  if (!limit) return []
  return judgeFaultFreePeriods(view, facts, limit).flatMap(({ calm, tookMs }) => {
    const last = faultsOf(view).findLast(fault => ended(fault) === calm.from)
    return last
      ? [
          {
            fault: last.fault,
            node: last.node,
            ms: tookMs === undefined ? null : Math.round(tookMs),
            boundMs: limit.limit,
          },
        ]
      : []
  })
}

/** Consoles are polled every 5 s, so a shorter fault-free period may have no sample. */
const shortestMs = 5_000

/** The fault-free periods that follow a heal. */
function healedIn(view: ScenarioView, nodes: Map<string, ProbeReading<unknown>[]>): FaultFreePeriod[] {
  const lastWords = [...nodes.values()].map(readings => readings.at(-1)?.t ?? -Infinity)
  const end = Math.max(watchOf(view).to, lastWords.length > 0 ? Math.min(...lastWords) : -Infinity)
  return faultFreePeriods(view, end).flatMap(({ from, to }, index, all) =>
    from !== undefined && (to - from >= shortestMs || index === all.length - 1) ? [{ from, to }] : [],
  )
}

interface Judged {
  calm: FaultFreePeriod
  broken: Finding[]
  missing: Finding[]
  /** from the heal until the cluster was healthy; absent if that is unknown */
  tookMs?: number
}

function judgeFaultFreePeriods<T>(view: ScenarioView, facts: ConvergenceFacts<T>, limit: AppliedLimit): Judged[] {
  const { nodes, others } = facts.looks(view)
  const own = samplesOf(view, nodes, facts.wrong)
  const objections = others
    .flatMap(witness => witness.objections)
    .filter(sample => !isOvertaken(view, sample))
    .sort((a, b) => a.t - b.t)
  return healedIn(view, nodes).map(calm => {
    const last = during({ from: Math.max(calm.from, calm.to - facts.limitMs), to: calm.to }, own)
    const unheard = [...nodes.keys()].filter(node => !last.some(sample => sample.node === node))
    return unheard.length > 0
      ? {
          calm,
          broken: [],
          missing: [
            finding(
              `the cluster's health after the heal ${atTime(calm.from)} is unknown: ` +
                `there is no ${facts.probe} sample of ${listed(unheard)} just before ${sayMs(calm.to)}`,
              calm.from,
              calm.to,
            ),
          ],
        }
      : { calm, ...converged(view, calm, own, objections, limit) }
  })
}

/** Whether a fault began while the sample was being taken, so that it may already show that fault. */
function isOvertaken(view: ScenarioView, { t, end }: Pick<HealthSample, 't' | 'end'>): boolean {
  return faultsOf(view).some(({ began }) => t < began && began <= end)
}

/** The cluster's health after each sample of any node, by the latest value of each node. */
function samplesOf<T>(
  view: ScenarioView,
  nodes: Map<string, ProbeReading<T>[]>,
  wrong: ConvergenceFacts<T>['wrong'],
): (HealthObservation & { node: string })[] {
  const latest = new Map<string, T | undefined>()
  return (
    [...nodes]
      // A timeout says nothing about the product, because SSH itself may hang.
      .flatMap(([node, readings]) =>
        readings
          .filter(reading => reading.error !== 'timeout' && !isOvertaken(view, reading))
          .map(({ t, value }) => ({ node, t, value })),
      )
      .sort((a, b) => a.t - b.t)
      .map(({ node, t, value }) => {
        latest.set(node, value)
        return { node, t, why: wrong([...latest]) }
      })
  )
}

function converged(
  view: ScenarioView,
  { from, to }: FaultFreePeriod,
  own: HealthObservation[],
  objections: HealthObservation[],
  limit: AppliedLimit,
): Omit<Judged, 'calm'> {
  const heal = `the heal ${atTime(from)}`
  const inFaultFreePeriod = (samples: HealthObservation[]): HealthObservation[] => during({ from, to }, samples)
  const bad = [...inFaultFreePeriod(own), ...inFaultFreePeriod(objections)]
    .filter(({ why }) => why !== undefined)
    .sort((a, b) => a.t - b.t)
  const last = bad.at(-1)
  const healthy = inFaultFreePeriod(own).find(({ t, why }) => t > (last?.t ?? -Infinity) && why === undefined)
  const lastedMs = (last?.t ?? from) - from
  if (lastedMs > limit.limit) {
    const until = last?.t ?? from
    const found = violation(
      `a healthy cluster within ${limit.said} of the heal`,
      `${sayMs(lastedMs)} after ${heal}, ${last?.why} (${atTime(until)}, ${sinceFault(view, until)})`,
      from,
      until,
    )
    // A cluster that never recovered is more than late.
    return {
      broken: [healthy ? tooLate({ byMs: lastedMs - limit.limit, from, to: until }, found) : found],
      missing: [],
    }
  }
  if (!healthy)
    return {
      broken: [],
      missing: [
        finding(
          `the cluster was not yet healthy when the watch ended ${atTime(to)}, ` +
            `${sayMs(to - from)} after ${heal}: ${last?.why ?? 'no sample'}; limit ${limit.said}`,
          from,
          to,
        ),
      ],
    }
  return { broken: [], missing: [], tookMs: healthy.t - from }
}
