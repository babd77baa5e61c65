// Compares response times before and after the faults, to find a service that answers but has become slow.
import type { ScenarioView } from '../../check.ts'
import { sayMs } from '../../time/duration.ts'
import type { Tolerance } from '../../tolerance.ts'
import { promptMs, type EndpointAnalysis, type Surface } from './availability.ts'
import { faultsOf } from './faults.ts'
import { finding, tooLate, violation, type Finding } from './findings.ts'
import { fromTo } from './say.ts'
import { watchOf } from './watch.ts'

/** A slowdown counts only if it exceeds both. A busy host or a more distant site can cause less. */
const slower = { factor: 10, leastMs: 400 }
/** Answers needed before and after the faults, so that a single slow one does not count. */
const fewest = 5
/** This rule as part of a check's statement. */
export const asFastAsBefore =
  `The median response time afterwards is at most ${slower.factor} times that before, or ${sayMs(slower.leastMs)}, ` +
  `given ${fewest} responses on each side`

/** For this long, every answer may be late. */
const warmsUpMs = 10_000

export const slowerAfterFailover: Tolerance = {
  name: 'slower-after-failover',
  allows:
    `a median response time after recovery of up to ${sayMs(slower.leastMs)}, ` +
    `or ${slower.factor} times that before the first fault`,
  reason: 'The service may now run at a site that is further away, with cold caches.',
}

export const warmingUp: Tolerance = {
  name: 'warming-up',
  allows: `answers that all take longer than ${sayMs(promptMs)}, for up to ${sayMs(warmsUpMs)} in a row`,
  reason: 'A server that has just started is slow at first.',
}

export interface Latency {
  broken: Finding[]
  missing: Finding[]
  tolerated: Tolerance[]
}

/** Surfaces that are slower than before. */
export function slowed(view: ScenarioView, endpoints: EndpointAnalysis): Finding[] {
  return latencyOf(view, endpoints).broken
}

export function latencyOf(view: ScenarioView, { surfacesOf }: EndpointAnalysis): Latency {
  const latency: Latency = { broken: [], missing: [], tolerated: [] }
  const faults = faultsOf(view)
  const first = Math.min(...faults.map(({ began }) => began))
  const healed = Math.max(...faults.map(({ phases }) => phases['proven-healed'] ?? Infinity))
  // After the watch, Haywire reads back and deletes records at full speed, which slows answers.
  const { to } = watchOf(view)
  // A server that has just started is slow at first.
  const since = (healed + to) / 2
  for (const { name, kind, readings } of surfacesOf(view)) {
    if (kind === 'tcp' || kind === 'ping' || kind === 'kept') continue
    const answers = readings.filter(({ t, value }) => value?.ok && t <= to)
    const early = answers.filter(({ t }) => t < first)
    const recent = answers.filter(({ t }) => t > since)
    // If the watch was too short for enough of those, use the last answers since the first fault.
    const late = recent.length >= fewest ? recent : answers.filter(({ t }) => t > first).slice(-fewest)
    const [before, after] = [medianMs(early), medianMs(late)]
    const allowedMs = Math.max(slower.leastMs, slower.factor * before)
    const from = late[0]?.t ?? since
    if (after > slower.leastMs && Math.min(early.length, late.length) < fewest)
      latency.missing.push(
        finding(
          `${name} takes ${sayMs(after)} at the end, but there are too few answers to compare: ` +
            `${early.length} before the first fault, ${late.length} after it`,
          from,
        ),
      )
    else if (after > allowedMs)
      latency.broken.push(
        tooLate(
          { byMs: after - allowedMs, from, to },
          violation(
            `${name} to be about as fast as before the first fault, ${sayMs(before)}`,
            `since ${sayMs(from)} it takes ${sayMs(after)}`,
            from,
          ),
        ),
      )
    else {
      if (after > 2 * before + 50) latency.tolerated.push(slowerAfterFailover)
      for (const run of lateRuns(answers.slice(early.length), Math.max(promptMs, allowedMs || 0))) {
        const stretch = { from: run[0]?.t ?? 0, to: run.at(-1)?.t ?? 0 }
        if (stretch.to - stretch.from <= warmsUpMs) latency.tolerated.push(warmingUp)
        else
          latency.broken.push(
            tooLate(
              { byMs: medianMs(run) - promptMs, ...stretch },
              violation(
                `prompt answers`,
                `every answer to ${name} was late ${fromTo(stretch.from, stretch.to)}, ` +
                  `with a median of ${sayMs(medianMs(run))}`,
                stretch.from,
                stretch.to,
              ),
            ),
          )
      }
    }
  }
  return latency
}

/** The runs of at least `fewest` answers in a row that each took longer than `limitMs`. */
function lateRuns(answers: Surface['readings'], limitMs: number): Surface['readings'][] {
  const runs: Surface['readings'][] = [[]]
  for (const answer of answers)
    if (answer.end - answer.t > limitMs) runs.at(-1)?.push(answer)
    else if (runs.at(-1)?.length !== 0) runs.push([])
  return runs.filter(run => run.length >= fewest)
}

function medianMs(answers: Surface['readings']): number {
  return answers.map(({ t, end }) => end - t).toSorted((a, b) => a - b)[answers.length >> 1] ?? NaN
}
