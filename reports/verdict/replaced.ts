// Decides when a later attempt counts in place of an earlier one: after a rerun, or as an agreed retest.
import type { HistoryReader } from '../../harness/history/reader.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import type { Report, ScenarioReport } from '../model.ts'
import { message } from '../../harness/message.ts'

/** One of the runs that are reported together. */
export interface ReportedRun {
  /** its label in the report: `R1` */
  label: string
  /** its folder, as named in the list of evidence */
  path: string
  folder: string
  report: Report
  history: HistoryReader
  /** by scenario, the folder of the attempt that counts */
  takes: Record<string, string>
}

export interface ScenarioAttempt {
  run: ReportedRun
  scenario: ScenarioReport
  /** why another attempt counts in its place */
  replaced?: Replaced
}

export interface Replaced {
  by: string
  /** absent for an automatic rerun */
  reason?: string
  /** what to say instead, if a suite was resumed */
  note?: string
}

/** A later run that the signatories count in place of an earlier one. */
export interface Retest {
  run: string
  replaces: string
  reason: string
}

/** `all`: the attempts at the same test. */
export function replacementOf(
  { run, scenario }: ScenarioAttempt,
  all: ScenarioAttempt[],
  retests: Retest[],
): Replaced | undefined {
  const take = run.takes[scenario.id]
  const counts = all.find(other => other.run.path === take)
  const byPart = counts && counts.run !== run && replacementBy(counts, scenario)
  if (byPart) return byPart
  for (const { run: later, replaces, reason } of retests) {
    const better = all.findLast(other => isIn(later, other.run) && canReplace(other, run))
    if (better && isIn(replaces, run)) return { by: better.run.label, reason }
  }
  return undefined
}

/** The other results of a flaky scenario stand beside its failure, so that a retest can be agreed on. */
function replacementBy({ run, scenario }: ScenarioAttempt, { ending, countsAs }: ScenarioReport): Replaced | undefined {
  const by = run.label
  if (scenario.ending === 'fail' && !scenario.countsAs && (ending === 'pass' || ending === 'fail')) return undefined
  if (!run.history.outline.some(event => event.type === 'run' && event.suite && event.resumes)) return { by }
  return ending === 'fail' && !countsAs
    ? {
        by,
        reason: message('suite.retested', 'it was run again after the build, the version or the scenario had changed'),
      }
    : { by, note: message('suite.resumed', 'the suite was resumed, and it was run again') }
}

/** Whether it is the run of that name, or one of its further parts. */
export function isIn(name: string, { path }: ReportedRun): boolean {
  return path === name || path.startsWith(`${name}/retakes/`)
}

const realism = { simulator: 0, twin: 1, containers: 1, real: 2 }

/** A retest must have run the scenario again, and simulators and containers prove nothing about a real cluster. */
export function canReplace({ run: { report }, scenario }: ScenarioAttempt, { report: earlier }: ReportedRun): boolean {
  const isWeaker = realism[clusterKindOf(report.target)] < realism[clusterKindOf(earlier.target)]
  return report.startedAt > earlier.startedAt && scenario.ending !== 'skipped' && !isWeaker
}
