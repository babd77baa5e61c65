// The first screen of report.html claims no more than was tested.
import { expect, test } from 'vitest'
import type { HistoryEvent, RunEvent, ScenarioEvent } from '../../../harness/history/history.ts'
import { Exhibits } from '../../../reports/evidence.ts'
import { htmlReport } from '../../../reports/html/report.ts'
import { reportOf } from '../../../reports/model.ts'
import { begin, ended, glossary, judged, run, temporaryFolder } from '../literal.ts'

test('it names the twin and the version, and counts the requirements that no scenario covers', () => {
  const [started, scenario] = begin as [RunEvent, ScenarioEvent]
  const history: HistoryEvent[] = [
    { ...started, target: { ...started.target, twin: true } },
    { ...scenario, covers: ['A-1'], productVersions: ['8-202006'] },
    { t: 10, type: 'step', step: 's', phase: 'end', title: 'b serves', rows: ['A-1'], outcome: 'pass' },
    ended,
  ]
  const row = { statement: '', source: '', system: 'ssm' }
  const known = { ...glossary, rows: { 'A-1': row, 'A-2': row, 'B-1': { ...row, system: 'zstack' } } }
  const report = reportOf(history, judged(history, run('pass'), known), known)
  const [top] = htmlReport(report, new Exhibits(temporaryFolder())).split('<main>')
  expect(top).toContain('version 8-202006, on a twin, simulated in containers. The real product was not tested.')
  expect(top).toContain('<dd>1 of 2<small>1 not run</small>')
})
