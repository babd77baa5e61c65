// Picks the nodes' own words about a failure from their logs.
import { viewsIn } from '../../harness/history/frames.ts'
import { Exhibits } from '../evidence.ts'
import { leadsAfter, type Lead } from '../html/logs/leads.ts'
import { firstOfEachPattern } from '../html/logs/meaning.ts'
import { mergedLogsOf, type LogLine } from '../html/logs/read.ts'
import { reportOf, type Glossary } from '../model.ts'
import { openRun } from '../verdict/open-run.ts'
import { isAboutDataLoss } from '../verdict/topics.ts'

const most = 2
/** A node logs a cause or its effect within this time of the failure. */
const nearMs = 15_000
const roleWords = /\b(?:master|leader|primary|promot\w+|demot\w+|quorum|fenc(?:ed|ing)|elected)\b/i

/** For a check that did not pass in the run's only scenario. */
export function logQuotesOf(runDir: string, check: string, glossary: Glossary): Lead[] {
  const { history, run } = openRun(runDir, glossary)
  const report = reportOf(history, run, glossary)
  const [[scenario], [view]] = [report.scenarios, viewsIn(history)]
  const at = scenario?.checks.find(({ name }) => name === check)?.at ?? []
  if (!scenario || !view || at.length === 0) return []
  const { lines } = mergedLogsOf(scenario, { events: view.events, run: report, exhibits: new Exhibits(runDir) })
  const leads = isAboutDataLoss(check) ? leadsAfter(Math.min(...at), lines) : []
  const firstFault = scenario.faults[0]?.phases.requested?.t ?? scenario.from
  return (leads.length > 0 ? leads : linesAround(at, firstFault, lines)).slice(0, most).toSorted((a, b) => a.t - b.t)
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
