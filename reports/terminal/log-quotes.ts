// Points to the nodes' log lines about a failure. It quotes only their keywords, because a job's output is shared.
import { join } from 'node:path'
import { sayMs } from '../../harness/time/duration.ts'
import { Exhibits } from '../evidence.ts'
import { leadsAfter, type Lead } from '../html/logs/leads.ts'
import { firstOfEachPattern, keywordIn } from '../html/logs/meaning.ts'
import { mergedLogsOf, type LogLine } from '../html/logs/read.ts'
import { reportOf, type Glossary, type Report, type ScenarioReport } from '../model.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { openRun } from '../verdict/open-run.ts'

const most = 2
/** A node logs a cause or its effect within this time of the failure. */
const nearMs = 15_000
const roleWords = /\b(?:master|leader|primary|promot\w+|demot\w+|quorum|fenc(?:ed|ing)|elected)\b/i

export class LogQuotes {
  readonly #runDir: string
  readonly #takes: JudgedRun['takes']
  readonly #glossary: Glossary
  /** Opening a long run is slow, and its scenarios share one folder unless they were rerun. */
  #opened: { folder: string; report: Report } | undefined

  constructor(runDir: string, { takes }: Pick<JudgedRun, 'takes'>, glossary: Glossary) {
    this.#runDir = runDir
    this.#takes = takes
    this.#glossary = glossary
  }

  /** The lines for a check that did not pass in a scenario. */
  about(scenarioId: string, check: string): string[] {
    const folder = join(this.#runDir, this.#takes?.[scenarioId] ?? '.')
    const report = this.#reportIn(folder)
    const scenario = report.scenarios.find(({ id }) => id === scenarioId)
    if (!scenario) return []
    const { events } = report.read(scenario)
    const { lines } = mergedLogsOf(scenario, { events, run: report, exhibits: new Exhibits(folder) })
    return linesAbout(check, scenario, lines)
      .slice(0, most)
      .toSorted((a, b) => a.t - b.t)
      .map(line => `${line.node} logged ${sayKind(line)} at ${sayMs(line.t)}: see the logs in the report`)
  }

  #reportIn(folder: string): Report {
    if (this.#opened?.folder !== folder) {
      const { history, run } = openRun(folder, this.#glossary)
      this.#opened = { folder, report: reportOf(history, run, this.#glossary) }
    }
    return this.#opened.report
  }
}

function sayKind(line: Lead | LogLine): string {
  if ('keyword' in line) return `"${line.keyword}"`
  return { error: 'an error', warning: 'a warning', info: `"${keywordIn(line.text, [roleWords])}"` }[line.level]
}

function linesAbout(check: string, { checks, faults, from }: ScenarioReport, lines: LogLine[]): (Lead | LogLine)[] {
  const { at = [], topic } = checks.find(({ name }) => name === check) ?? {}
  if (at.length === 0) return []
  const firstFault = faults[0]?.phases.requested?.t ?? from
  const returns = faults.flatMap(({ node, phases }) => (phases.healed ? { node, t: phases.healed.t } : []))
  const leads =
    topic === 'data loss'
      ? leadsAfter(Math.min(...at), lines)
      : topic === 'recovery'
        ? errorsSince(returns, withoutRoutine(lines, firstFault))
        : []
  return leads.length > 0 ? leads : linesAround(at, firstFault, lines)
}

/** A node that does not rejoin says why after its return, which may be long before the limit runs out. */
export function errorsSince(returns: { node: string; t: number }[], lines: LogLine[]): LogLine[] {
  const last = Math.max(...returns.map(({ t }) => t))
  const hasReturned = ({ node, t }: LogLine): boolean => returns.some(one => one.node === node && one.t <= t)
  const errors = lines.filter(line => line.level === 'error' && hasReturned(line))
  return firstOfEachPattern([...errors.filter(({ t }) => t >= last), ...errors])
}

/** Each node's warning, error or change of role that is nearest to the failure. */
export function linesAround(at: number[], firstFault: number, lines: LogLine[]): LogLine[] {
  const [from, to] = [Math.min(...at), Math.max(...at)]
  const near = withoutRoutine(lines, firstFault)
    .filter(({ t }) => t >= from - nearMs && t <= to + nearMs)
    .filter(({ level, text }) => level !== 'info' || roleWords.test(text))
    .toSorted((a, b) => Math.abs(a.t - from) - Math.abs(b.t - from))
  return [...Map.groupBy(firstOfEachPattern(near), ({ node }) => node).values()].flatMap(([first]) => first ?? [])
}

function withoutRoutine(lines: LogLine[], firstFault: number): LogLine[] {
  const routine = new Set(lines.filter(({ t }) => t < firstFault).map(({ node, pattern }) => `${node} ${pattern}`))
  return lines.filter(({ node, pattern }) => !routine.has(`${node} ${pattern}`))
}
