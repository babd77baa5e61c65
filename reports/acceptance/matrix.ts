// The requirements matrix: each requirement, its result, and the cases or steps that tested it.
import { html, type Markup } from '../html/markup.ts'
import { rowWords } from '../html/words.ts'
import { sayFirst } from '../say.ts'
import { blockHtml } from './blocks-html.ts'
import { small, type Table } from './blocks.ts'
import { scenarioLabel, type AcceptanceReport, type ReportWording } from './report.ts'
import { resultWords } from '../test-plan/words.ts'
import { stepNumber } from '../test-plan/scenario-steps.ts'

export function matrix(report: AcceptanceReport, { t }: ReportWording): Markup {
  if (report.verdict.requirements.length === 0) return html`<p>${t('scenarios-of-this-report-name-no')}</p>`
  const sources = report.documents.map(
    ({ title, parts = {} }) =>
      html`<li>${title}${Object.entries(parts).map(([part, what]) => html`<small>${part}: ${what}</small>`)}</li>`,
  )
  const lead = sources.length > 0 && html`<p>${t('sources-below-refer')}</p><ul>${sources}</ul>`
  return html`${lead}${blockHtml(matrixTable(report))}`
}

export function matrixTable(report: AcceptanceReport): Table {
  const { t, translate } = report.words
  return {
    kind: 'table',
    columns: [
      [t('row'), 12],
      [t(report.plan ? 'requirement' : 'statement-and-its-source'), 50],
      [t('state'), 16],
      [t(report.plan ? 'cases' : 'steps'), 22],
    ],
    rows: report.verdict.requirements.map(({ id, statement, source, outcome }) => [
      [id],
      [translate(statement), small(source)],
      [{ tone: outcome ?? 'none', text: translate(rowWords[outcome ?? 'none']) }],
      placesOf(id, report),
    ]),
  }
}

/** `5.10, 5.11` in a test plan, and otherwise `S1: 4, 9` for each scenario. */
function placesOf(id: string, { plan, tested, words }: AcceptanceReport): string[] {
  const covering = plan?.cases.filter(({ covers }) => covers.includes(id))
  if (covering)
    return [...Map.groupBy(covering, ({ result }) => result)].map(([result, cases]) => {
      const ids = cases.map(one => one.id).join(', ')
      return result === 'pass' ? ids : `${ids} (${words.translate(resultWords[result])})`
    })
  return tested.flatMap(({ decisive }, index) =>
    decisive.scenario.rows
      .filter(row => row.id === id && row.provenBy.length > 0)
      .map(({ provenBy }) => `${scenarioLabel(index)}: ${sayFirst(provenBy.map(stepNumber), 6)}`),
  )
}
