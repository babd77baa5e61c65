// Compares response times in each phase with the baseline, to find a service that answers but has become slow.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { promptMs } from './availability.ts'
import { finding, tooLate, violation, type Finding } from './findings.ts'
import { timelineOf, windowsOf } from './phases.ts'
import { fromTo } from './say.ts'
import { during } from './sorted.ts'
import { hasFailed, medianMs, type Attempt, type Stream } from './streams.ts'
import { watchOf, type TimeWindow } from './watch.ts'
import { overlapsPlannedOutage } from '../tolerances/planned-outages.ts'

/** A slowdown counts only if it exceeds all three. A busy host, a cold cache or a more distant site can cause less. */
const slower = { factor: 10, leastMs: 400, forMs: 10_000 }
/** Answers needed, so that a single slow one does not count. */
const fewest = 5
/** This rule as part of a check's statement. */
export const asFastAsBefore = `Responses do not stay more than ${slower.factor} times as slow as before the first fault`

export const slowerAfterFailover: Tolerance = {
  name: 'slower-after-failover',
  allows:
    `response times of up to ${slower.factor} times the median before the first fault, or ${sayMs(promptMs)} ` +
    `(${sayMs(slower.leastMs)} for probes after recovery), and slower ones for ${sayMs(slower.forMs)}`,
  reason: 'The service may now run at a site that is further away, with cold caches.',
}

export interface Latency {
  broken?: Finding[]
  missing?: Finding[]
  tolerated?: Tolerance[]
}

export function latencyOf(view: ScenarioView, stream: Stream): Latency {
  const { name, kind, surface, attempts, baseline } = stream
  if (kind === 'tcp' || kind === 'ping' || kind === 'kept') return {}
  // After the watch, Haywire reads back and deletes records at full speed, which slows answers.
  const watch = watchOf(view)
  const answersIn = ({ from, to }: TimeWindow): Attempt[] =>
    during({ from, to: Math.min(to, watch.to) }, attempts).filter(
      one => !hasFailed(one) && !overlapsPlannedOutage(view, { from: one.t, to: one.end }),
    )
  const beforeMs = medianMs(baseline) || 0
  const lateMs = Math.max(promptMs, slower.factor * beforeMs)
  const recoveredMs = surface ? Math.max(slower.leastMs, slower.factor * beforeMs) : lateMs
  const recovered = windowsOf(view, ['recovered']).map(({ from, to }) => ({ from, to: Math.min(to, watch.to) }))
  const periods = [
    ...recovered.map(({ from, to }) => ({
      answers: answersIn({ from: Math.min((from + to) / 2, to - slower.forMs), to }).filter(({ t }) => t >= from),
      limitMs: recoveredMs,
    })),
    ...(surface ? [watch] : [...recovered, ...servedWithoutFaultedNode(view, stream)])
      .flatMap(window => lateRuns(answersIn(window), lateMs))
      .map(answers => ({ answers, limitMs: lateMs })),
  ].flatMap(period => (period.answers.length < fewest ? [] : { ...period, ms: medianMs(period.answers) }))
  const slow = periods.find(({ ms, limitMs }) => ms > limitMs)
  if (!slow) return periods.some(({ ms }) => ms > 2 * beforeMs + 50) ? { tolerated: [slowerAfterFailover] } : {}
  const [from, to] = [slow.answers[0]?.t ?? 0, slow.answers.at(-1)?.t ?? 0]
  const took = `took ${sayMs(slow.ms)} ${fromTo(from, to)}`
  // A client's first writes are its slowest, so even one of them sets no limit that is too low.
  if (baseline.filter(one => !hasFailed(one)).length < (surface ? fewest : 1))
    return { missing: [finding(`${name} ${took}, but has too few answers before the first fault to compare`, from)] }
  const expected = `${name} to be about as fast as before the first fault, ${sayMs(beforeMs)}`
  return { broken: [tooLate({ byMs: slow.ms - slow.limitMs, from, to }, violation(expected, `it ${took}`, from, to))] }
}

/** A client that picks nodes itself may wait for the faulted one, and a write may wait for a degraded replica. */
function servedWithoutFaultedNode(view: ScenarioView, { picksNodes, node }: Stream): TimeWindow[] {
  if (picksNodes || node !== undefined) return []
  return timelineOf(view).phases.filter(
    ({ name, episode }) => name === 'failed-over' && episode?.faults.every(({ effect }) => effect !== 'hurt'),
  )
}

/** The lasting runs of answers that each took longer than `limitMs`. */
function lateRuns(answers: Attempt[], limitMs: number): Attempt[][] {
  const runs: Attempt[][] = [[]]
  for (const answer of answers)
    if (answer.end - answer.t > limitMs) runs.at(-1)?.push(answer)
    else if (runs.at(-1)?.length !== 0) runs.push([])
  return runs.filter(run => (run.at(-1)?.t ?? 0) - (run[0]?.t ?? 0) > slower.forMs)
}
