// The annex's tables of attempts and evidence.
import { sayMs } from '../../harness/time/duration.ts'
import { html, type Markup } from '../html/markup.ts'
import { endingWords } from '../html/words.ts'
import { precise, sayBytes, withStart } from '../say.ts'
import { spreadsOf } from '../trends/spread.ts'
import type { PlanResults } from '../test-plan/results.ts'
import { resultWords } from '../test-plan/words.ts'
import { blockHtml } from './blocks-html.ts'
import { sayAttempts } from './cases.ts'
import {
  sayReplaced,
  sayShortfall,
  startOf,
  scenarioLabel,
  sign,
  paperTable,
  type AcceptanceReport,
  type ReportWording,
} from './report.ts'
import type { Attempt } from './runs.ts'
import { shortfallOf } from './decision.ts'

/** Every attempt, including replaced ones, and the statistics of outages that were measured in several runs. */
export function results(report: AcceptanceReport, words: ReportWording): Markup {
  return html`${report.plan && caseAttempts(report.plan, words)}${attempts(report, words)}${spread(report, words)}`
}

function spread({ runs }: AcceptanceReport, { t, translate }: ReportWording): Markup | false {
  const repeated = spreadsOf(runs.flatMap(({ concluded }) => concluded ?? [])).filter(({ runs }) => runs > 1)
  return (
    repeated.length > 0 &&
    html`<h3>${t('time-without-service-over-several-runs')}</h3>${paperTable(
      'plain',
      [
        [t('fault'), 46],
        [t('runs'), 9],
        [t('shortest'), 15],
        [t('median'), 15],
        [t('longest'), 15],
      ],
      repeated.map(
        ({ title, runs, minMs, medianMs, maxMs, errorMs }) =>
          html`<tr><td>${translate(title)}</td><td>${runs}</td><td>${precise(minMs)}</td><td>${precise(medianMs)}</td><td>${precise(maxMs)}<small>± ${precise(errorMs)}</small></td></tr>`,
      ),
    )}`
  )
}

function caseAttempts({ cases }: PlanResults, words: ReportWording): Markup {
  const { t, translate } = words
  return blockHtml({
    kind: 'table',
    columns: [
      [t('case'), 12],
      [t('test'), 30],
      [t('attempts'), 58],
    ],
    rows: cases.map(one => [
      [one.id],
      [translate(one.title)],
      one.attempts.length > 0 ? sayAttempts(one, words) : [translate(resultWords[one.result])],
    ]),
  })
}

function attempts(report: AcceptanceReport, words: ReportWording): Markup | false {
  const tested = report.tested.filter(({ isCase }) => !isCase)
  if (tested.length === 0) return false
  const { t, translate } = words
  const line = ({ run, scenario, replaced }: Attempt): Markup => {
    const longest = scenario.outages.toSorted((a, b) => b.ms - a.ms)[0]
    const shortfall = scenario.ending === 'pass' ? '' : sayShortfall(shortfallOf(scenario), words)
    return html`<td>${run.label}<small>${startOf(run, scenario.from)}</small></td>
<td>${sign(scenario.ending, translate(endingWords[scenario.ending]))}
${replaced && html`<small>${sayReplaced(replaced, words)}</small>`}
${shortfall && html`<small>${shortfall}</small>`}</td>
<td>${longest ? html`${longest.ms === 0 ? t('none-seen') : precise(longest.ms)} ± ${translate(withStart(precise(longest.errorMs), longest))}${longest.boundMs !== undefined && html`<small>${t('limit-allowed', { limit: sayMs(longest.boundMs) })}</small>`}` : '–'}</td>`
  }
  return paperTable(
    'attempts',
    [
      ['', 5],
      [t('scenario'), 36],
      [t('run'), 14],
      [t('result'), 28],
      [t('longest-time-without-service'), 17],
    ],
    tested.flatMap(({ id, title, attempts }, index) =>
      attempts.map(
        (attempt, at) =>
          html`<tr class="${at > 0 && 'again'}"><td>${at === 0 && scenarioLabel(index)}</td>
<td>${at === 0 && html`${translate(title)}<small class="mono">${id}</small>`}</td>${line(attempt)}</tr>`,
      ),
    ),
  )
}

export function evidence({ evidence }: AcceptanceReport, { t }: ReportWording): Markup {
  const rows = evidence.map(({ path, files }) => {
    const size = sayBytes(files.reduce((sum, file) => sum + file.bytes, 0))
    return html`<tr><td class="mono">${path}</td><td>${files.length}</td><td>${size}</td></tr>`
  })
  const columns: [string, number][] = [
    [t('folder'), 70],
    [t('number-of-files'), 15],
    [t('size'), 15],
  ]
  return html`<p>${t('record-lists-every-file')}</p>${paperTable('plain', columns, rows)}`
}
