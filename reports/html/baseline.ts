// Reads what a passing run logged and how long its failovers took, so that a report can mark what differs.
import { join } from 'node:path'
import { HistoryError } from '../../harness/history/history.ts'
import { Exhibits } from '../evidence.ts'
import { reportOf, type Glossary } from '../model.ts'
import { isRunFolder, type RunFile } from '../run-file.ts'
import { openRun } from '../verdict/open-run.ts'
import { failoversOf, type Failover } from './failovers.ts'
import { firstOfEachPattern } from './logs/meaning.ts'
import { landmarksOf } from './logs/pack.ts'
import { mergedLogsOf, type LogLine } from './logs/read.ts'
import { rowsDuring } from './timeline-data.ts'

/** One scenario of a passing run. */
export interface Baseline {
  run: string
  startedAt: string
  /** the first line of each pattern */
  lines: LogLine[]
  landmarks: number[]
  failovers: Failover[]
}

export interface StoredRun {
  folder: string
  run: RunFile
}

/**
 * By scenario: the last run before `own` in which it passed, or else the first one after it. `unreadable` names the
 * runs that were left out because their history is damaged.
 */
export function baselinesFor(
  own: RunFile,
  others: StoredRun[],
  glossary: Glossary,
): { baselines: Map<string, Baseline>; unreadable: string[] } {
  const byTime = others.toSorted((a, b) => a.run.startedAt.localeCompare(b.run.startedAt))
  const candidates = [
    ...byTime.filter(({ run }) => run.startedAt < own.startedAt).reverse(),
    ...byTime.filter(({ run }) => run.startedAt > own.startedAt),
  ]
  const baselines = new Map<string, Baseline>()
  const unreadable: string[] = []
  const isWanted = (id: string): boolean => !baselines.has(id) && own.scenarios.some(scenario => scenario.id === id)
  for (const { folder, run } of candidates) {
    const passed = run.scenarios.filter(({ id, verdict }) => verdict === 'pass' && isWanted(id)).map(({ id }) => id)
    for (const [part, ids] of Map.groupBy(passed, id => join(folder, run.takes?.[id] ?? '.'))) {
      if (!isRunFolder(part)) continue
      try {
        for (const [id, baseline] of passedIn(part, ids, glossary)) baselines.set(id, baseline)
      } catch (error) {
        if (!(error instanceof HistoryError || error instanceof SyntaxError)) throw error
        unreadable.push(`${part}: ${error.message}`)
      }
    }
  }
  return { baselines, unreadable }
}

/** Its history decides whether a scenario passed, whatever its run.json claims. */
function passedIn(folder: string, ids: string[], glossary: Glossary): [id: string, baseline: Baseline][] {
  const { history, run } = openRun(folder, glossary)
  const report = reportOf(history, run, glossary)
  const exhibits = new Exhibits(folder)
  return report.scenarios
    .filter(({ id, ending }) => ending === 'pass' && ids.includes(id))
    .map(scenario => {
      const { events, rows } = report.read(scenario)
      const { lines } = mergedLogsOf(scenario, { events, run: report, exhibits })
      const baseline = {
        run: report.run,
        startedAt: report.startedAt,
        lines: firstOfEachPattern(lines),
        landmarks: landmarksOf(scenario),
        failovers: failoversOf(scenario, rowsDuring(scenario, rows), lines),
      }
      return [scenario.id, baseline]
    })
}
