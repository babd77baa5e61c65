// The report's tables of results, deviations, open issues and evidence.
import { severities } from '../../harness/history/history.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { html, type Markup } from '../html/markup.ts'
import { endingWords, sayDate } from '../html/words.ts'
import { precise } from '../say.ts'
import { spreadsOf } from '../trends/spread.ts'
import { sayNoLimit } from '../verdict/scope.ts'
import {
  bytes,
  textOrBlank,
  momentIn,
  sayShortfall,
  scenarioLabel,
  sign,
  paperTable,
  type AcceptanceReport,
  type ReportWording,
} from './report.ts'
import { severityPhrase } from './phrases.ts'
import { countingIn, type Attempt } from './runs.ts'
import { shortfallOf } from './decision.ts'

/** Every attempt, including replaced ones, and the statistics of outages that were measured in several runs. */
export function results(report: AcceptanceReport, words: ReportWording): Markup {
  return html`${attempts(report, words)}${spread(report, words)}`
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

function attempts({ tested }: AcceptanceReport, words: ReportWording): Markup {
  const { t, translate } = words
  const line = ({ run, scenario, replaced }: Attempt): Markup => {
    const longest = scenario.outages.toSorted((a, b) => b.ms - a.ms)[0]
    const shortfall = scenario.ending === 'pass' ? '' : sayShortfall(shortfallOf(scenario), words)
    return html`<td>${run.label}<small>${sayDate(new Date(Date.parse(run.report.startedAt) + scenario.from).toISOString())}</small></td>
<td>${sign(scenario.ending, translate(endingWords[scenario.ending]))}${replaced && html`<small>${t('counts-in-its-place', { run: replaced.by })} ${replaced.reason ?? t('only-host-had-spoiled')}</small>`}${shortfall && html`<small>${shortfall}</small>`}</td>
<td>${longest ? html`${longest.ms === 0 ? t('none-seen') : precise(longest.ms)} ± ${precise(longest.errorMs)}${longest.boundMs !== undefined && html`<small>${t('limit-allowed', { limit: sayMs(longest.boundMs) })}</small>`}` : '–'}</td>`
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
          html`<tr class="${at > 0 && 'again'}"><td>${at === 0 && html`<a href="#scenario-${index + 1}">${scenarioLabel(index)}</a>`}</td><td>${at === 0 && html`${translate(title)}<small class="mono">${id}</small>`}</td>${line(attempt)}</tr>`,
      ),
    ),
  )
}

export function deviations(
  { details, tested, runs, verdict: { scope } }: AcceptanceReport,
  { t, translate, translateReason }: ReportWording,
): Markup {
  const skipped = tested.filter(({ decisive }) => decisive.scenario.ending === 'skipped')
  const leftOut = [...new Map(runs.flatMap(({ report }) => report.leftOut).map(one => [one.id, one])).values()].filter(
    ({ id }) => !tested.some(one => one.id === id),
  )
  const unseen = countingIn(tested).flatMap(({ scenario }) => scenario.unseen)
  const rows = [
    ...(details.deviations ?? []).map(
      ({ text, reason, agreedBy }) =>
        html`<tr><td>${text}</td><td>${textOrBlank(reason)}</td><td>${textOrBlank(agreedBy)}</td></tr>`,
    ),
    ...runs.flatMap(({ label, report }) => [
      ...report.planted.map(
        ({ name, what }) =>
          html`<tr><td>${t('defect-planted-on-purpose')}: ${name} (${label})</td><td>${what}</td><td></td></tr>`,
      ),
      ...report.without.map(
        check => html`<tr><td>${t('check-taken-out-on-purpose')}: ${check} (${label})</td><td></td><td></td></tr>`,
      ),
    ]),
    ...skipped.map(
      ({ title, decisive: { scenario } }) =>
        html`<tr><td>${t('not-tested')}: ${translate(title)}</td><td>${translateReason(scenario.why)}</td><td>${textOrBlank(undefined)}</td></tr>`,
    ),
    ...[...new Map(unseen.map(one => [one.title, one])).values()].map(
      ({ title, why }) =>
        html`<tr><td>${t('not-checked')}: ${t('quoted', { text: translate(title) })}</td><td>${translateReason(why)}</td><td>${textOrBlank(undefined)}</td></tr>`,
    ),
    ...[...(scope.noLimit.length > 0 ? [sayNoLimit(scope)] : []), ...scope.caveats].map(
      caveat =>
        html`<tr><td>${t('weaker-evidence')}</td><td>${translateReason(caveat)}</td><td>${textOrBlank(undefined)}</td></tr>`,
    ),
    ...[...Map.groupBy(leftOut, ({ why }) => why)].map(
      ([why, those]) =>
        html`<tr><td>${t('not-part-of-these-runs')}: ${those.map(({ id }) => id).join(', ')}</td><td>${translateReason(why)}</td><td>${textOrBlank(undefined)}</td></tr>`,
    ),
  ]
  if (rows.length === 0) return html`<p>${t('none-known')}</p>${textOrBlank(undefined)}`
  return paperTable(
    'plain',
    [
      [t('deviation'), 45],
      [t('reason'), 35],
      [t('agreed'), 20],
    ],
    rows,
  )
}

const emptyRows = 2

export function openIssues({ reservations, runs }: AcceptanceReport, { t }: ReportWording): Markup {
  const sorted = reservations.toSorted((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity))
  const empty = html`<tr class="empty"><td></td><td></td><td></td><td></td><td></td></tr>`
  return html`${paperTable(
    'reservations',
    [
      ['', 4],
      [t('reservation'), 45],
      [t('severity'), 15],
      [t('fixed'), 19],
      [t('until'), 17],
    ],
    [
      ...sorted.map(({ text, who, run, t: at, severity, owner, due, closed }, index) => {
        const of = runs.find(({ label }) => label === run)
        return html`<tr><td>${index + 1}</td><td class="told">${text}<small>${[who, ...(of ? [`${of.label} ${momentIn(of, at ?? 0)}`] : [])].filter(Boolean).join(', ')}</small>${closed && html`<small>${sign('pass', t('closed'))} ${closed}</small>`}</td><td>${t(severityPhrase[severity])}</td><td>${textOrBlank(owner)}</td><td>${textOrBlank(due)}</td></tr>`
      }),
      ...Array.from({ length: emptyRows }, () => empty),
    ],
  )}<p>${t('blocking-to-be-fixed-before-cluster')}</p>`
}

export function evidence({ evidence }: AcceptanceReport, { t }: ReportWording): Markup {
  return html`<p>${t('every-file-of-runs-below-folder')}</p>
${evidence.map(
  ({ path, files }) =>
    html`<h3 class="mono">${path}</h3>${paperTable(
      'files',
      [
        [t('file'), 40],
        [t('size'), 11],
        ['SHA-256', 49],
      ],
      files.map(file => html`<tr><td>${file.path}</td><td>${bytes(file.bytes)}</td><td>${file.sha256}</td></tr>`),
    )}`,
)}`
}
