// The requirements matrix: each documented requirement, its result, and the scenarios that tested it.
import { worst } from '../../harness/check.ts'
import type { Outcome } from '../../harness/history/history.ts'
import { html, type Markup } from '../html/markup.ts'
import { rowWords } from '../html/words.ts'
import { scenarioLabel, sign, paperTable, type AcceptanceReport, type ReportWording } from './report.ts'

interface MatrixRow {
  id: string
  statement: string
  source: string
  outcome: Outcome | undefined
  /** the indexes of those scenarios in the report */
  shownBy: number[]
}

/** Every documented requirement, with its worst result in the attempts that count. */
export function rowsIn({ tested, documents }: AcceptanceReport): MatrixRow[] {
  const all = [
    ...tested.flatMap(({ decisive }, index) => decisive.scenario.rows.map(row => ({ ...row, number: index }))),
    ...documents.flatMap(({ rows }) => rows.map(row => ({ ...row, outcome: undefined, number: -1 }))),
  ]
  return [...Map.groupBy(all, ({ id }) => id)]
    .map(([id, rows]) => {
      const outcomes = rows.flatMap(({ outcome }) => outcome ?? [])
      return {
        id,
        statement: rows[0]?.statement ?? '',
        source: rows[0]?.source ?? '',
        outcome: outcomes.length > 0 ? worst(outcomes) : undefined,
        shownBy: rows.filter(({ outcome }) => outcome !== undefined).map(({ number }) => number),
      }
    })
    .toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
}

export function matrix(report: AcceptanceReport, { t, translate }: ReportWording): Markup {
  const rows = rowsIn(report)
  if (rows.length === 0) return html`<p>${t('scenarios-of-this-report-name-no')}</p>`
  const sources = report.documents.map(
    ({ title, parts = {} }) =>
      html`<li>${title}${Object.entries(parts).map(([part, what]) => html`<small>${part}: ${what}</small>`)}</li>`,
  )
  const stated = paperTable(
    'matrix',
    [
      [t('row'), 12],
      [t('statement-and-its-source'), 58],
      [t('state'), 18],
      [t('scenario'), 12],
    ],
    rows.map(
      ({ id, statement, source, outcome, shownBy }) =>
        html`<tr><td class="mono">${id}</td>
<td>${translate(statement)}${source && html`<small>${source}</small>`}</td>
<td>${sign(outcome ?? 'none', translate(rowWords[outcome ?? 'none']))}</td>
<td>${shownBy.map(scenarioLabel).join(', ')}</td></tr>`,
    ),
  )
  return html`${sources.length > 0 && html`<p>${t('sources-below-refer')}</p><ul>${sources}</ul>`}${stated}`
}
