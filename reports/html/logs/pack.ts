// Prepares a scenario's merged logs for the page: marks repeats and differences, and compresses the lines.
import { gzipSync } from 'node:zlib'
import type { ScenarioReport } from '../../model.ts'
import type { Baseline } from '../baseline.ts'
import type { FailureMoment } from '../failures.ts'
import { passagesAround, type Omitted, type Period } from './passages.ts'
import type { LogLine, MergedLogs } from './read.ts'

export interface ShownLine extends Omit<LogLine, 'pattern'> {
  /** on the first line of a series of similar lines: how many follow */
  repeats?: number
  /** on the other lines of that series */
  repeated?: true
  /** `new`: the passing run has no such line. `missing`: only the passing run has it */
  differs?: 'new' | 'missing'
}

export type LogEntry = ShownLine | Omitted

export interface PackedLogs extends Omit<MergedLogs, 'lines'> {
  /** whether the lines were compared with those of a passing run */
  compared: boolean
  /** `LogEntry[]` as JSON, gzipped, in base64 */
  entries: string
  /** the lines nearest to the first failure, for paper */
  excerpt: ShownLine[]
}

export function packLogs(
  { lines, nodes, notes }: MergedLogs,
  scenario: ScenarioReport,
  { failures, baseline }: { failures: FailureMoment[]; baseline: Baseline | undefined },
): PackedLogs {
  const compared = baseline !== undefined && baseline.lines.length > 0 && lines.length > 0
  const usual = new Set(baseline?.lines.map(({ pattern }) => pattern))
  const repeats = repeatsIn(lines)
  const own = lines.map((line): ShownLine => ({
    ...shown(line),
    ...repeats.get(line),
    ...(compared && !usual.has(line.pattern) && { differs: 'new' }),
  }))
  const entries: LogEntry[] = [
    ...passagesAround(own, periodsOf(scenario, failures)),
    ...(compared ? missingLines(lines, scenario, baseline) : []),
  ].sort((a, b) => a.t - b.t)
  return {
    nodes,
    notes,
    compared,
    entries: gzipSync(JSON.stringify(entries)).toString('base64'),
    excerpt: failures[0] ? nearest(own, failures[0].t) : [],
  }
}

/** The start of a scenario, and each fault and heal. Two runs of one scenario are aligned at these times. */
export function landmarksOf({ from, faults }: ScenarioReport): number[] {
  const times = faults.flatMap(({ phases }) => [phases.requested?.t ?? [], phases.healed?.t ?? []].flat())
  return [from, ...times.sort((a, b) => a - b)]
}

function shown({ pattern: _, ...line }: LogLine): ShownLine {
  return line
}

/** A series is at least this many similar lines of one node, with no longer pause between them. */
const series = { lines: 5, pauseMs: 5000 }

function repeatsIn(lines: LogLine[]): Map<LogLine, Pick<ShownLine, 'repeats' | 'repeated'>> {
  const all: LogLine[][] = []
  const latest = new Map<string, LogLine[]>()
  for (const line of lines) {
    const key = `${line.node} ${line.pattern}`
    const similar = latest.get(key)
    if (similar && line.t - (similar.at(-1)?.t ?? 0) <= series.pauseMs) similar.push(line)
    else {
      const begun = [line]
      latest.set(key, begun)
      all.push(begun)
    }
  }
  return new Map(
    all
      .filter(({ length }) => length >= series.lines)
      .flatMap(similar =>
        similar.map((line, index) => [line, index === 0 ? { repeats: similar.length - 1 } : { repeated: true }]),
      ),
  )
}

/** Effects follow their cause, so more is kept after an event than before it. */
const kept = { beforeMs: 5000, afterMs: 30_000 }

function periodsOf(scenario: ScenarioReport, failures: FailureMoment[]): Period[] {
  return [
    ...landmarksOf(scenario)
      .slice(1)
      .map(t => ({ from: t, to: t })),
    ...scenario.outages.flatMap(({ ms, from, to }) =>
      ms > 0 && from !== undefined && to !== undefined ? { from, to } : [],
    ),
    ...failures,
  ].map(({ from, to }) => ({ from: from - kept.beforeMs, to: to + kept.afterMs }))
}

/** Each is placed as long after a fault or heal as it was in the passing run. */
function missingLines(lines: LogLine[], scenario: ScenarioReport, baseline: Baseline): ShownLine[] {
  const logged = new Set(lines.map(({ pattern }) => pattern))
  const landmarks = landmarksOf(scenario)
  return baseline.lines
    .filter(({ pattern }) => !logged.has(pattern))
    .flatMap(line => {
      const index = Math.max(
        0,
        baseline.landmarks.findLastIndex(t => t <= line.t),
      )
      const [here, there] = [landmarks[index], baseline.landmarks[index]]
      // If this run never got as far as that fault, it could not have logged the line.
      if (here === undefined || there === undefined) return []
      const t = Math.min(here + line.t - there, landmarks[index + 1] ?? scenario.to)
      return [{ ...shown(line), t: Math.round(t), differs: 'missing' }]
    })
}

/** About half a page. */
const excerptLines = 30

function nearest(lines: ShownLine[], t: number): ShownLine[] {
  const distinct = lines.filter(({ repeated }) => !repeated)
  const chosen = new Set(distinct.toSorted((a, b) => Math.abs(a.t - t) - Math.abs(b.t - t)).slice(0, excerptLines))
  return distinct.filter(line => chosen.has(line))
}
