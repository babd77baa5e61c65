// Says which node took over.
import { primariesIn, type Row } from '../lanes.ts'
import type { ReportedRun, ScenarioAttempt } from '../verdict/replaced.ts'
import { cut, type ReportWording } from './report.ts'

/** `Primary: a → b.` Empty if none was seen in that period, or the cluster has several at a time. */
export function sayPrimaries(run: ReportedRun, period: { from: number; to: number }, { t }: ReportWording): string[] {
  const nodes = successivePrimaries(run, period)
  return nodes.length > 0 ? [t('saw-primaries', { nodes: cut(nodes.join(' → ')) })] : []
}

/** Whether there was no fault, or only one node was seen as the primary. */
export function keptItsPrimary({ run, scenario }: ScenarioAttempt): boolean {
  return scenario.faults.length === 0 || successivePrimaries(run, scenario).length === 1
}

function successivePrimaries({ report, history }: ReportedRun, { from, to }: { from: number; to: number }): string[] {
  const { activeActive, services = [] } = history.outline.find(event => event.type === 'run')?.target ?? {}
  if (to <= from || activeActive || services.length > 1) return []
  const rows = report
    .read({ from, to })
    .rows.map(row => ({ ...row, stretches: row.stretches.filter(one => one.to > from && one.from < to) }))
  return primariesIn(rows)?.nodes ?? promotedIn(rows)
}

/** For a cluster in which only the nodes themselves tell their roles. */
function promotedIn(rows: Row[]): string[] {
  return rows
    .filter(({ about }) => about === 'node')
    .flatMap(({ name, stretches }) =>
      stretches
        .filter(({ style }, index) => style === 'active' && stretches[index - 1]?.style !== 'active')
        .map(({ from }) => ({ name, from })),
    )
    .toSorted((a, b) => a.from - b.from)
    .map(({ name }) => name)
    .filter((name, index, all) => name !== all[index - 1])
}
