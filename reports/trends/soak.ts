// Shows how outages, recovery times, memory and disk use developed over the runs of a soak.
import { oneLine } from '../redact.ts'
import type { RunFile } from '../run-file.ts'
import { count, precise, withStart } from '../say.ts'
import { lateStartIn, timesIn, type MeasuredTimes } from './spread.ts'
import { textTable } from './text-table.ts'

/** One figure, with its value in each run that measured it. */
interface Trend {
  title: string
  points: { value: number; error: number }[]
  say: (value: number) => string
}

/** With this many runs, noise alone makes one figure in 70 look rising; with 6 runs, one in 6. */
const fewestRuns = 12
/** This share of the runs in each third may be outliers. */
const outliers = 1 / 8
const bars = '▁▂▃▄▅▆▇█'
const mostBars = 20
/** The bars span at least this share of the largest value, so that noise looks flat. */
const leastSpan = 0.2

/** Empty unless the runs are those of a soak, which alone measures the nodes. */
export function soakTrends(runs: RunFile[]): string[] {
  if (runs.length === 0 || runs.some(({ nodeUsage }) => nodeUsage === undefined)) return []
  const trends = [
    ...timeTrends(
      'outage',
      runs.map(({ outages }) => outages),
    ).filter(({ points }) => points.some(({ value }) => value > 0)),
    ...timeTrends(
      'recovery',
      runs.map(({ convergences = [] }) => convergences),
    ),
    ...usageTrends(runs),
  ]
  return [
    '',
    ...textTable([['trend', 'first to last run', 'first third', 'last third', ''], ...trends.map(rowOf)], { left: 2 }),
    ...(runs.length < fewestRuns ? [`  A trend needs at least ${fewestRuns} runs.`] : []),
    ...notMeasured(runs),
  ]
}

function timeTrends(what: string, runs: MeasuredTimes[][]): Trend[] {
  return [...timesIn(runs)].map(([title, times]) => ({
    title: withStart(`${what}, ${title}`, lateStartIn(times)),
    points: times.map(({ ms, errorMs }) => ({ value: ms, error: errorMs })),
    say: precise,
  }))
}

function usageTrends(runs: RunFile[]): Trend[] {
  const whole = (value: number): string => String(Math.round(value))
  const mebibytes = (value: number): string => `${whole(value)} MiB`
  const measured = runs
    .flatMap(({ nodeUsage = [] }) => nodeUsage)
    .flatMap(usage =>
      'error' in usage
        ? []
        : [
            { title: `memory of ${usage.node}`, value: usage.memoryMb, say: mebibytes },
            ...Object.entries(usage.usedMb).map(([mount, value]) => ({
              title: `disk ${mount} of ${usage.node}`,
              value,
              say: mebibytes,
            })),
            { title: `processes of ${usage.node}`, value: usage.processes, say: whole },
          ],
    )
  return [...Map.groupBy(measured, ({ title }) => title)].map(([title, all]) => ({
    title,
    points: all.map(({ value }) => ({ value, error: 0 })),
    say: all[0]?.say ?? whole,
  }))
}

/** A figure is rising if its last third is above its first third, apart from outliers and beyond the errors. */
function rowOf({ title, points, say }: Trend): string[] {
  const third = Math.max(1, Math.floor(points.length / 3))
  const [first, last] = [points.slice(0, third), points.slice(-third)]
  const ignored = Math.floor(third * outliers)
  const highest = first.map(({ value, error }) => value + error).sort((a, b) => b - a)[ignored] ?? Infinity
  const lowest = last.map(({ value, error }) => value - error).sort((a, b) => a - b)[ignored] ?? 0
  const rising = points.length >= fewestRuns && lowest > highest
  return [oneLine(title), barsOf(points), say(meanOf(first)), say(meanOf(last)), rising ? 'rising' : '']
}

/** In a long soak, each bar is the mean of several runs. */
function barsOf(points: Trend['points']): string {
  const length = Math.min(mostBars, points.length)
  const start = (bar: number): number => Math.floor((bar * points.length) / length)
  const values = Array.from({ length }, (_, bar) => meanOf(points.slice(start(bar), start(bar + 1))))
  const [least, most] = [Math.min(...values), Math.max(...values)]
  const span = Math.max(most - least, leastSpan * most) || 1
  return values.map(value => bars[Math.round(((value - least) / span) * (bars.length - 1))]).join('')
}

function meanOf(points: Trend['points']): number {
  return points.reduce((sum, { value }) => sum + value, 0) / points.length
}

function notMeasured(runs: RunFile[]): string[] {
  const failed = runs.flatMap(({ nodeUsage = [] }) => nodeUsage).filter(usage => 'error' in usage)
  return [...Map.groupBy(failed, ({ node }) => node)].map(
    ([node, all]) => `  ${oneLine(`${node} was not measured after ${count(all.length, 'run')}: ${all.at(-1)?.error}`)}`,
  )
}
