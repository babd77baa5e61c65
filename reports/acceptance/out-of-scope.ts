// The checks that could not run and that the test plan never asked for. They are named, but are no reservation.
import type { ReportedRun } from '../verdict/replaced.ts'
import { lacking, notCheckedName, notCheckedTitle, type Scope } from '../verdict/scope.ts'
import { byImportance } from '../verdict/topics.ts'

/**
 * Their short names, the most important first. A check that any run has judged is in scope, so taking a key out of
 * the target file cannot hide it.
 */
export function outOfScopeIn({ notChecked }: Scope, runs: ReportedRun[]): string[] {
  const judged = new Set(
    runs.flatMap(({ report }) => report.scenarios).flatMap(({ checks }) => checks.map(({ name }) => name)),
  )
  return [...Map.groupBy(lacking(notChecked).toSorted(byImportance), notCheckedTitle)].flatMap(([title, items]) =>
    items.every(item => item.outOfScope && !judged.has(notCheckedName(item))) ? title : [],
  )
}
