// How often the user's commands run and how long they may take, as a function of what they cost.
import type { ScenarioView } from '../../../check.ts'
import { isRecord, readingsOf } from '../../../checks/analysis/evidence.ts'
import type { Calibration } from '../../../history/schema/machine-samples.ts'

/** Its samples are the `Calibration` of each command on each node, at the start of each scenario. */
export const calibrationProbe = 'calibration'

/** The part of one core that a node's commands may use on average. The sampler and its session need some too. */
export const cpuShare = 0.07

/**
 * `flight` is the role, `word` adds the health check, and `upstream` is `replicatesFrom`. What their shares leave of
 * `cpuShare` is spent around transitions. The longest rest takes priority, because rarer samples would prove nothing.
 */
export const paces = {
  flight: { share: 0.035, shortestMs: 200, longestRestMs: 4000 },
  word: { share: 0.015, shortestMs: 1000, longestRestMs: 8000 },
  upstream: { share: 0.01, shortestMs: 1000, longestRestMs: 8000 },
}

export type StatusProbe = keyof typeof paces

export type Cost = Pick<Calibration, 'cpuMs' | 'tookMs'>

/** Even a quick command may take seconds on a busy node, and killing it would waste its work. */
export const leastTimeoutMs = 10_000
export const mostTimeoutMs = 60_000

/** `cost` is that of all the probe's commands. The sampler applies the same rule to their latest runs. */
export function paceFor(probe: StatusProbe, { cpuMs, tookMs }: Cost): NonNullable<Calibration['sampled']> {
  const { share, shortestMs, longestRestMs } = paces[probe]
  return {
    probe,
    everyMs: Math.round(Math.min(Math.max(shortestMs, cpuMs / share, 2 * tookMs), tookMs + longestRestMs)),
    timeoutMs: Math.round(Math.min(Math.max(leastTimeoutMs, 10 * tookMs), mostTimeoutMs)),
  }
}

/** The timeout of a command that the sampler does not run. It leaves a slow one room to become slower. */
export function timeoutFor(tookMs: number, usualMs: number): number {
  return Math.max(usualMs, Math.ceil((3 * tookMs) / 1000) * 1000)
}

/** The rest after a command that runs without the sampler. Its CPU time is unknown, so all of its time counts. */
export function restAfterMs(tookMs: number): number {
  return Math.min(tookMs / paces.word.share, paces.word.longestRestMs)
}

/** The rest between two samples that this host takes of a node. */
export function pollRestMs(tookMs: number): number {
  return Math.max(paces.word.shortestMs, Math.min(restAfterMs(tookMs), paces.flight.longestRestMs))
}

/** One list for each node. */
export function calibrationsIn(view: ScenarioView): Calibration[][] {
  const { readings } = readingsOf(view, { probe: calibrationProbe }, value =>
    isRecord(value) ? (value as unknown as Calibration) : undefined,
  )
  return [...Map.groupBy(readings, ({ node }) => node).values()].map(all => all.flatMap(({ value }) => value ?? []))
}

/** The usual time from one sample to the next, on the slowest node. */
export function periodMs(view: ScenarioView, probe: StatusProbe): number {
  // The other probes start with a sample of the role, so they are never more frequent.
  const periods = calibrationsIn(view)
    .flat()
    .map(({ sampled }) => (sampled && [probe, 'flight'].includes(sampled.probe) && sampled.everyMs) || 0)
  return Math.max(0, ...periods) || uncalibrated[probe].periodMs
}

/** A longer time without a sample is missing evidence: more than one sample was lost. */
export function expectedGapMs(view: ScenarioView, probe: StatusProbe): number {
  return Math.max(uncalibrated[probe].gapMs, 2 * periodMs(view, probe))
}

const uncalibrated = {
  flight: { periodMs: 1000, gapMs: 10_000 },
  word: { periodMs: 2000, gapMs: 20_000 },
  upstream: { periodMs: 2000, gapMs: 20_000 },
}
