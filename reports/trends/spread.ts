// Computes the spread of outages and recovery times across runs.
import type { RunFile } from '../run-file.ts'
import { withStart } from '../say.ts'

export interface Spread {
  /** the fault, with its scenario or node */
  title: string
  runs: number
  minMs: number
  medianMs: number
  p95Ms: number
  maxMs: number
  countedFrom?: string
  /** the largest measurement error */
  errorMs: number
}

export interface MeasuredTimes {
  scenario?: string
  fault: string
  node?: string
  /** null: not known */
  ms: number | null
  errorMs?: number
  countedFrom?: string
}

/** One run's measurement of an event that every run has. */
export interface Time {
  title: string
  scenario: string | undefined
  /** the index of the run */
  run: number
  ms: number
  errorMs: number
  countedFrom?: string | undefined
}

export function spreadsOf(runs: RunFile[]): Spread[] {
  return spreads(
    runs.map(({ outages }) => outages),
    faultIn,
  )
}

export function faultIn({ scenario, fault, node }: MeasuredTimes): string {
  return scenario ? `${scenario}: ${fault}` : `${fault}${node ? ` on ${node}` : ''}`
}

export function spreads<T extends MeasuredTimes>(runs: T[][], nameOf: (measured: T) => string): Spread[] {
  return [...timesIn(runs, nameOf).values()].map(times => ({
    ...spreadOf(times),
    title: withStart(times[0].title, lateStartIn(times)),
  }))
}

/**
 * Groups the times by title. Faults come in the same order in every run, so the n-th one of each name is the same
 * event, whichever node it hit.
 */
export function timesIn<T extends MeasuredTimes>(
  runs: T[][],
  nameOf: (measured: T) => string = faultIn,
): Map<string, [Time, ...Time[]]> {
  const all = runs.flatMap((measured, run) => {
    const seen = new Map<string, number>()
    return measured.flatMap(one => {
      const name = nameOf(one)
      const number = (seen.get(name) ?? 0) + 1
      seen.set(name, number)
      const title = number === 1 ? name : `${name} #${number}`
      const { scenario, ms, errorMs = 0, countedFrom } = one
      return ms === null ? [] : [{ title, scenario, run, ms, errorMs, countedFrom }]
    })
  })
  return Map.groupBy(all, ({ title }) => title) as Map<string, [Time, ...Time[]]>
}

export function spreadOf(times: [Time, ...Time[]]): Spread {
  const sorted = times.map(({ ms }) => ms).sort((a, b) => a - b)
  return {
    title: times[0].title,
    ...lateStartIn(times),
    runs: sorted.length,
    minMs: quantile(sorted, 0),
    medianMs: median(sorted),
    p95Ms: quantile(sorted, 0.95),
    maxMs: quantile(sorted, 1),
    errorMs: Math.max(...times.map(({ errorMs }) => errorMs)),
  }
}

/** Nearest rank: a value that was really measured. */
export function quantile(sorted: number[], share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? NaN
}

export function median(sorted: number[]): number {
  const upper = sorted[Math.floor(sorted.length / 2)] ?? NaN
  return sorted.length % 2 === 1 ? upper : ((sorted[sorted.length / 2 - 1] ?? NaN) + upper) / 2
}

/** The event that any of these times is counted from. */
export function lateStartIn(times: readonly Pick<Time, 'ms' | 'countedFrom'>[]): { countedFrom?: string } {
  const countedFrom = times.find(one => one.countedFrom)?.countedFrom
  return countedFrom === undefined ? {} : { countedFrom }
}
