// Compares response times in each phase with the baseline, to find a service that answers but has become slow.
import type { ScenarioView } from '../../check.ts'
import { sayShare, type Share } from '../../presentation.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { promptMs } from './availability.ts'
import { finding, tooLate, violation, type Finding } from './findings.ts'
import { timelineOf, windowsOf } from './phases.ts'
import { fromTo } from './format.ts'
import { againstBaseline, normalAfter } from './shares.ts'
import { during } from './sorted.ts'
import { hasFailed, medianMs, type Attempt, type Stream } from './streams.ts'
import { mergeWindows, observationWindowOf, type TimeWindow } from './windows.ts'
import { stalledMsIn } from '../tolerances/overloaded-host.ts'
import { overlapsPlannedOutage } from '../tolerances/planned-outages.ts'

/** A slowdown counts only if it exceeds all three. A busy host, a cold cache or a more distant site can cause less. */
const slower = { factor: 10, leastMs: 400, forMs: 10_000 }
/** Answers needed, so that a single slow one does not count. */
const fewest = 5
/** Among fast answers, slow ones count if they are more than this share, and come back this many times. */
const recurring = { share: 0.1, times: 3 }
/** This rule as part of a check's statement. */
export const asFastAsBefore = `Responses do not stay more than ${slower.factor} times as slow as before the first fault`

export const slowerAfterFailover: Tolerance = {
  name: 'slower-after-failover',
  allows:
    `response times of up to ${slower.factor} times the median before the first fault, or ${sayMs(promptMs)} ` +
    `(${sayMs(slower.leastMs)} for probes after recovery), and slower ones for ${sayMs(slower.forMs)} ` +
    `or in ${recurring.share * 100} % of the answers`,
  reason: 'The service may now run at a site that is further away, with cold caches.',
}

export interface Latency {
  broken?: Finding[]
  missing?: Finding[]
  tolerated?: Tolerance[]
}

/** Answers that are judged together. They are too slow if more than `allowedShare` of them exceed `limitMs`. */
interface Period {
  answers: Attempt[]
  limitMs: number
  allowedShare: number
}

export function latencyOf(view: ScenarioView, stream: Stream): Latency {
  const { name, kind, surface: probe, attempts, baseline } = stream
  if (kind === 'tcp' || kind === 'ping' || kind === 'kept') return {}
  // After the observation window, Haywire reads back and deletes records at full speed, which slows answers.
  const observation = observationWindowOf(view)
  const answersIn = ({ from, to }: TimeWindow): Attempt[] =>
    during({ from, to: Math.min(to, observation.to) }, attempts).filter(
      one => !hasFailed(one) && !overlapsPlannedOutage(view, { from: one.t, to: one.end }),
    )
  const beforeMs = medianMs(baseline) || 0
  const lateMs = Math.max(promptMs, slower.factor * beforeMs)
  const recoveredMs = probe ? Math.max(slower.leastMs, slower.factor * beforeMs) : lateMs
  const recovered = windowsOf(view, ['recovered']).map(({ from, to }) => ({ from, to: Math.min(to, observation.to) }))
  const usual = baseline.filter(one => !hasFailed(one))
  const comparedIn = ({ answers, limitMs }: Period): string =>
    againstBaseline(slowShareOf(answers, limitMs), slowShareOf(usual, limitMs))
  const partlySlow = recovered
    .flatMap(window => slowPeriods(answersIn(window), lateMs, normalAfter))
    .filter(answers => keepsSlowingDown(answers, lateMs))
    .map(answers => ({ answers, limitMs: lateMs, allowedShare: recurring.share }))
  // The observation window of an exempt check begins after its last exemption, and so lacks the earlier recoveries.
  const probed = [observation, ...recovered.filter(({ to }) => to <= observation.from)]
  // The next fault can come before the caches are warm. Slow answers before the recovery count towards the limit too.
  const mayBeWarmingUp = ({ from, to }: TimeWindow): boolean =>
    to < observation.to &&
    to - from <= slower.forMs &&
    slowPeriods(answersIn({ from: to - 2 * slower.forMs, to }), recoveredMs, 1).length === 0
  const periods: Period[] = [
    ...recovered.map(({ from, to }) => ({
      answers: answersIn({ from: Math.min((from + to) / 2, to - slower.forMs), to }).filter(({ t }) => t >= from),
      limitMs: recoveredMs,
      allowedShare: mayBeWarmingUp({ from, to }) ? 1 : 0.5,
    })),
    ...(probe ? probed : [...recovered, ...servedWithoutFaultedNode(view, stream)])
      .flatMap(window => slowPeriods(answersIn(window), lateMs, 1))
      .map(answers => ({ answers, limitMs: lateMs, allowedShare: 0.5 })),
    ...partlySlow.filter(period => comparedIn(period) !== 'normal'),
  ].filter(({ answers }) => answers.length >= fewest)
  const tooSlow = periods.filter(isTooSlow)
  const certain = tooSlow.find(period => isTooSlow(withoutStalls(view, attempts, period)))
  const period = certain ?? tooSlow[0]
  if (!period) {
    const isSlower = partlySlow.length > 0 || periods.some(({ answers }) => medianMs(answers) > 2 * beforeMs + 50)
    return isSlower ? { tolerated: [slowerAfterFailover] } : {}
  }
  const { answers, limitMs } = period
  const slow = slowAmong(answers, limitMs)
  const [from, to] = [answers[0]?.t ?? 0, answers.at(-1)?.t ?? 0]
  const isPartial = partlySlow.includes(period)
  const share = isPartial ? ` in ${sayShare(slowShareOf(answers, limitMs))} attempts` : ''
  const took = `took ${sayMs(medianMs(slow))}${share} ${fromTo(from, to)}`
  // A client's first writes are its slowest, so even one of them sets no limit that is too low.
  if (usual.length < (probe ? fewest : 1) || (isPartial && comparedIn(period) === 'unclear'))
    return { missing: [finding(`${name} ${took}, but has too few answers before the first fault to compare`, from)] }
  const expected = `${name} to be about as fast as before the first fault, ${sayMs(beforeMs)}`
  const found = violation(expected, `it ${took}`, from, to)
  const byMs = Math.min(...slow.map(({ t, end }) => end - t - limitMs))
  return { broken: [certain ? found : tooLate({ byMs, from: from - slower.forMs, to: slow.at(-1)?.end ?? to }, found)] }
}

function isTooSlow({ answers, limitMs, allowedShare }: Period): boolean {
  return slowAmong(answers, limitMs).length > allowedShare * answers.length
}

/**
 * A stall of the test host delays the answers that were under way. If slow answers began with a stall, later requests
 * wait in a queue behind them, so the stalls of the last `slower.forMs` delay those too.
 */
function withoutStalls(view: ScenarioView, attempts: Attempt[], period: Period): Period {
  const slow = slowAmong(attempts, period.limitMs).map(({ t, end }) => ({ from: t, to: end }))
  const stalled = new Set(slow.filter(answer => stalledMsIn(view, answer) > 0).map(({ from }) => from))
  const queues = mergeWindows(slow).filter(({ from }) => stalled.has(from))
  const answers = period.answers.map(({ t, end }) => {
    const queuedSince = queues.find(({ from, to }) => from <= t && t <= to)?.from ?? t
    return { t, end: end - stalledMsIn(view, { from: Math.max(queuedSince, t - slower.forMs), to: end }) }
  })
  return { ...period, answers }
}

/** A client that picks nodes itself may wait for the faulted one, and a write may wait for a degraded replica. */
function servedWithoutFaultedNode(view: ScenarioView, { picksNodes, node }: Stream): TimeWindow[] {
  if (picksNodes || node !== undefined) return []
  return timelineOf(view).phases.filter(
    ({ name, episode }) => name === 'failed-over' && episode?.faults.every(({ effect }) => effect !== 'hurt'),
  )
}

/** The lasting periods from one slow answer to another. `endsAfter` fast answers in a row end a period. */
function slowPeriods(answers: Attempt[], limitMs: number, endsAfter: number): Attempt[][] {
  const periods: { first: number; last: number }[] = []
  for (const [index, { t, end }] of answers.entries()) {
    if (end - t <= limitMs) continue
    const open = periods.at(-1)
    if (open && index - open.last <= endsAfter) open.last = index
    else periods.push({ first: index, last: index })
  }
  return periods
    .map(({ first, last }) => answers.slice(first, last + 1))
    .filter(own => (own.at(-1)?.t ?? 0) - (own[0]?.t ?? 0) > slower.forMs)
}

function keepsSlowingDown(answers: Attempt[], limitMs: number): boolean {
  const slow = new Set<Attempt | undefined>(slowAmong(answers, limitMs))
  const starts = answers.filter((answer, index) => slow.has(answer) && !slow.has(answers[index - 1]))
  return slow.size >= fewest && starts.length >= recurring.times
}

function slowShareOf(answers: Attempt[], limitMs: number): Share {
  return { failed: slowAmong(answers, limitMs).length, attempts: answers.length }
}

function slowAmong(answers: Attempt[], limitMs: number): Attempt[] {
  return answers.filter(({ t, end }) => end - t > limitMs)
}
