// Collects the trend of one scenario over nightly runs: its results, outages and recovery times.
import { buildOf, type Ending, type RunFile } from '../run-file.ts'
import { withStart } from '../say.ts'
import { lateStartIn, median, timesIn, type MeasuredTimes } from './spread.ts'
import { displayId } from '../../harness/history/stored-ids.ts'

export interface ScenarioNights {
  nights: Night[]
  /** what was measured, by fault */
  measured: MeasuredNights[]
}

export interface Night {
  startedAt: string
  build: string
  /** the worst result of its runs */
  ending: Ending
  /** it failed, but only as expected */
  isExpected?: true
  runs: number
  /** how many of them had that result */
  ended: number
}

export interface MeasuredNights {
  /** `outage after power-off` */
  title: string
  limitMs: number | undefined
  /** one for each night; undefined if nothing was measured */
  spreads: ({ leastMs: number; medianMs: number; mostMs: number } | undefined)[]
}

/** Runs of the same build that start within this time of the first belong to one night. */
const nightMs = 12 * 60 * 60_000
/** Up to this many faults get a chart each. With more, one chart shows the longest time of each run. */
const mostFaults = 3

const byGravity: Ending[] = ['unhealed', 'fail', 'interrupted', 'inconclusive', 'unfit', 'pass', 'skipped']

export function nightsOf(id: string, runs: RunFile[]): ScenarioNights {
  const nights = together(runs.filter(({ scenarios }) => scenarios.some(scenario => scenario.id === id)))
  return {
    nights: nights.map(([first, ...others]) => {
      const results = [first, ...others].flatMap(({ scenarios }) => scenarios.filter(scenario => scenario.id === id))
      const endings = results.map(({ verdict }) => verdict)
      const ending = byGravity.find(one => endings.includes(one)) ?? 'skipped'
      return {
        startedAt: first.startedAt,
        build: buildOf(first),
        ending,
        ...(ending === 'fail' &&
          results.every(({ verdict, countsAs }) => verdict !== 'fail' || countsAs) && { isExpected: true }),
        runs: endings.length,
        ended: endings.filter(one => one === ending).length,
      }
    }),
    measured: [
      ...measuredOf(nights, 'outage after', ({ outages }) => outages.filter(({ scenario }) => scenario === id)),
      ...measuredOf(nights, 'recovery time after', ({ convergences = [] }) =>
        convergences.filter(({ scenario }) => scenario === id),
      ),
    ],
  }
}

type RunsOfNight = [RunFile, ...RunFile[]]

/** Groups the runs by night, in order of time. Duplicates count once. */
function together(runs: RunFile[]): RunsOfNight[] {
  const each = new Map(runs.map(run => [`${run.startedAt} ${run.seed}`, run]))
  const nights: RunsOfNight[] = []
  for (const run of [...each.values()].toSorted((a, b) => a.startedAt.localeCompare(b.startedAt))) {
    const last = nights.at(-1)
    const isSame =
      last && buildOf(last[0]) === buildOf(run) && Date.parse(run.startedAt) - Date.parse(last[0].startedAt) < nightMs
    if (isSame) last.push(run)
    else nights.push([run])
  }
  return nights
}

function measuredOf(
  nights: RunsOfNight[],
  what: string,
  measured: (run: RunFile) => (MeasuredTimes & { boundMs?: number })[],
): MeasuredNights[] {
  const runs = nights.flatMap((runs, night) => runs.map(run => ({ night, times: measured(run) })))
  const limitMs = runs.flatMap(({ times }) => times.flatMap(({ boundMs }) => boundMs ?? [])).at(-1)
  const faults = timesIn(
    runs.map(({ times }) => times),
    ({ fault }) => fault,
  )
  const shown =
    faults.size <= mostFaults
      ? [...faults]
      : [
          [
            `any of ${faults.size} faults, the longest`,
            runs.flatMap(({ times }, run) => {
              const known = times.flatMap(({ ms, errorMs = 0, countedFrom }) =>
                ms === null ? [] : [{ run, ms, errorMs, countedFrom }],
              )
              return known.toSorted((a, b) => b.ms - a.ms).slice(0, 1)
            }),
          ] as const,
        ]
  return shown.map(([fault, times]) => ({
    title: withStart(`${what} ${displayId('fault', fault)}`, lateStartIn(times)),
    limitMs,
    spreads: nights.map((_, night) => {
      const own = times.filter(({ run }) => runs[run]?.night === night)
      const sorted = own.map(({ ms }) => ms).toSorted((a, b) => a - b)
      // A single run has no spread, so show its measurement error instead.
      const errorMs = own.length === 1 ? (own[0]?.errorMs ?? 0) : 0
      return sorted.length === 0
        ? undefined
        : {
            leastMs: Math.max(0, (sorted[0] ?? 0) - errorMs),
            medianMs: median(sorted),
            mostMs: (sorted.at(-1) ?? 0) + errorMs,
          }
    }),
  }))
}
