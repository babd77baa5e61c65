// Picks the nodes' own words about a failure from their logs.
import { join } from 'node:path'
import { cutAtWord } from '../../harness/text/gist.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { Exhibits } from '../evidence.ts'
import { leadsAfter, type Lead } from '../html/logs/leads.ts'
import { firstOfEachPattern } from '../html/logs/meaning.ts'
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
      .map(({ t, node, text }) => `${node} logged at ${sayMs(t)}: ${cutAtWord(text, 200)}`)
  }

  #reportIn(folder: string): Report {
    if (this.#opened?.folder !== folder) {
      const { history, run } = openRun(folder, this.#glossary)
      this.#opened = { folder, report: reportOf(history, run, this.#glossary) }
    }
    return this.#opened.report
  }
}

function linesAbout(check: string, { checks, faults, from }: ScenarioReport, lines: LogLine[]): Lead[] {
  const { at = [], topic } = checks.find(({ name }) => name === check) ?? {}
  if (at.length === 0) return []
  const leads = topic === 'data loss' ? leadsAfter(Math.min(...at), lines) : []
  return leads.length > 0 ? leads : linesAround(at, faults[0]?.phases.requested?.t ?? from, lines)
}

/** Each node's warning, error or change of role that is nearest to the failure. What it logged before is routine. */
export function linesAround(at: number[], firstFault: number, lines: LogLine[]): LogLine[] {
  const routine = new Set(lines.filter(({ t }) => t < firstFault).map(({ node, pattern }) => `${node} ${pattern}`))
  const [from, to] = [Math.min(...at), Math.max(...at)]
  const near = lines
    .filter(({ t, node, pattern }) => t >= from - nearMs && t <= to + nearMs && !routine.has(`${node} ${pattern}`))
    .filter(({ level, text }) => level !== 'info' || roleWords.test(text))
    .toSorted((a, b) => Math.abs(a.t - from) - Math.abs(b.t - from))
  return [...Map.groupBy(firstOfEachPattern(near), ({ node }) => node).values()].flatMap(([first]) => first ?? [])
}
