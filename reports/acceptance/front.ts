// The first two pages: the decision with its reasons, and the signatures.
import { sayMs } from '../../harness/time/duration.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import { html, Markup } from '../html/markup.ts'
import { icon, sayDate } from '../html/words.ts'
import { precise } from '../say.ts'
import { together } from '../model.ts'
import {
  fact,
  sayDataLoss,
  textOrBlank,
  sign,
  paperTable,
  type AcceptanceReport,
  type ReportWording,
} from './report.ts'
import { findingList } from './findings.ts'
import type { AcceptancePhrase } from './phrases.ts'
import { countingIn } from './runs.ts'
import { places } from './digest.ts'
import { rowsIn } from './matrix.ts'
import type { Decision } from './decision.ts'

const decisions: Record<
  Decision,
  { word: AcceptancePhrase; onTwin: AcceptancePhrase; tone: 'pass' | 'unknown' | 'fail' }
> = {
  accepted: { word: 'accepted', onTwin: 'accepted-on-twin', tone: 'pass' },
  'accepted with reservations': {
    word: 'accepted-with-reservations',
    onTwin: 'accepted-with-reservations-on-twin',
    tone: 'unknown',
  },
  refused: { word: 'refused', onTwin: 'refused-on-twin', tone: 'fail' },
}

export function decisionWords(report: AcceptanceReport, { t }: ReportWording): string {
  const { decision, twin } = report.verdict
  const { word, onTwin } = decisions[decision]
  if (twin === 'none') return t(word)
  if (!hasTwin(report))
    return t(twin === 'all' ? 'decision-in-containers' : 'in-part-in-containers', { decision: t(word) })
  return twin === 'all' ? t(onTwin, { product: productOf(report) }) : t('in-part-on-twins', { decision: t(word) })
}

/** Whether any run used a simulated product, as opposed to real software in containers. */
function hasTwin({ runs }: AcceptanceReport): boolean {
  return runs.some(({ report }) => clusterKindOf(report.target) === 'twin')
}

/** The product's name from details.yaml, or else from the runs. */
function productOf({ details, runs }: AcceptanceReport): string {
  const names = runs.map(({ report }) => report.versions.product ?? report.presentation.product ?? report.target.name)
  return details.product ?? [...new Set(names)].join(', ')
}

/** `ssm-twin (R1, R3)`: the clusters that Haywire started in containers, or the others. */
function ranOn({ runs }: AcceptanceReport, twin: boolean): string {
  const those = runs.filter(({ report }) => report.target.twin === twin)
  return [...Map.groupBy(those, ({ report }) => report.target.name)]
    .map(([name, runs]) => `${name} (${runs.map(({ label }) => label).join(', ')})`)
    .join(', ')
}

function notice(report: AcceptanceReport, { t }: ReportWording): Markup | false {
  const { twin } = report.verdict
  if (twin === 'none') return false
  const simulated = hasTwin(report)
  return twin === 'all'
    ? html`<p class="notice"><b>${t('this-no-acceptance-of-customer-cluster')}</b> ${t(simulated ? 'tests-ran-on-twin-same-kind' : 'tests-ran-in-containers')}</p>`
    : html`<p class="notice"><b>${t('only-part-of-tests-ran')}</b> ${t('real-clusters', { runs: ranOn(report, false) })} ${t(simulated ? 'twins-which-same-kind-of-software' : 'runs-in-containers', { runs: ranOn(report, true) })}</p>`
}

export function cover(report: AcceptanceReport, words: ReportWording): Markup {
  const { details, verdict, runs } = report
  const { t } = words
  const { tone } = decisions[verdict.decision]
  const days = [...new Set(runs.map(({ report }) => report.startedAt.slice(0, 10)))]
  const targets = [...new Set(runs.map(({ report }) => report.target.name))]
  return html`<section class="cover">
<p class="brand">${details.title ?? t('acceptance-test-of-high-availability-cluster')}</p>
<h1>${details.project ?? t('acceptance-report')}</h1>
<dl class="facts">
${fact(t('document'), textOrBlank(report.document))}${fact(t('revision-status'), textOrBlank([details.revision, details.status].filter(Boolean).join(', ')))}
${fact(t('customer'), textOrBlank(details.customer))}${fact(t('supplier'), textOrBlank(details.supplier))}
${fact(t('contract'), textOrBlank(details.contract))}${fact(t('site'), textOrBlank(details.site))}
${fact(t('product'), textOrBlank(details.product ?? runs[0]?.report.versions.product))}${fact(t('cluster-tested'), targets.join(', '))}
${fact(t('tested'), days.length > 2 ? `${days[0]} – ${days.at(-1)}` : days.join(', '))}${fact(t('classification'), textOrBlank(details.classification))}
</dl>
<div class="verdict ${tone}">${icon(tone)}<div><h2>${decisionWords(report, words)}</h2><p>${leadOf(report, words)}</p></div></div>
${notice(report, words)}
${findingList(report, words)}
${figures(report, words)}
${report.documents.length > 0 && html`<p style="margin-top:2mm"><small>${t('requirements-those', { documents: report.documents.map(({ title }) => title).join('; ') })}</small></p>`}
</section>`
}

function leadOf({ tested, verdict }: AcceptanceReport, { t }: ReportWording): string {
  const passed = tested.filter(({ decisive }) => decisive.scenario.ending === 'pass').length
  const kinds = new Set(verdict.findings.map(({ kind }) => kind))
  const { passed: checks, failed, undecided, notChecked } = verdict.scope
  const counted = [
    t('scenarios-passed', { passed, all: tested.length }),
    t('checks-passed-failed-undecided-not-checked', {
      checks,
      failed,
      undecided,
      notChecked: notChecked.length,
    }),
  ].join(' ')
  if (verdict.decision !== 'refused') return counted
  if (kinds.has('not healed')) return `${t('not-everything-that-was-done')} ${counted}`
  if (kinds.has('broken')) return `${t('cluster-broke-check')} ${counted}`
  if (kinds.has('incomplete')) return `${t('record-of-run-incomplete')} ${counted}`
  if (kinds.has('planted') || kinds.has('taken out')) return `${t('tests-were-changed-on-purpose')} ${counted}`
  if (kinds.has('not proven') || passed === 0) return `${t('nothing-was-seen-to-break-but')} ${counted}`
  return `${t('blocking-reservation-open')} ${counted}`
}

function figures(report: AcceptanceReport, { t, translate }: ReportWording): Markup {
  const counting = countingIn(report.tested).map(({ scenario }) => scenario)
  const outages = counting.flatMap(({ outages }) => outages)
  const longest = outages.toSorted((a, b) => b.ms - a.ms)[0]
  const faults = counting.flatMap(({ faults }) => faults)
  const rows = rowsIn(report)
  const healed = faults.filter(({ phases }) => phases['proven-healed']).length
  const figure = (name: string, value: string, more = ''): Markup =>
    html`<div><dt>${name}</dt><dd>${value}${more && html`<small>${more}</small>`}</dd></div>`
  return html`<dl class="figures">
${longest && figure(t('longest-time-without-service'), longest.ms === 0 ? t('none-seen') : precise(longest.ms), `± ${precise(longest.errorMs)}; ${longest.boundMs === undefined ? t('no-limit-stated') : t('limit-allowed', { limit: sayMs(longest.boundMs) })}${longest.breakdown && `; ${longest.breakdown}`}`)}
${together(counting.flatMap(({ made }) => made)).map(({ thing, lost, acknowledged, dataLoss }) => figure(t('acknowledged-and-lost', { things: translate(`${thing}s`) }), lost === null ? t('not-read-back') : t('number-of-all', { number: lost.length, all: acknowledged }), dataLoss && sayDataLoss(dataLoss, t)))}
${faults.length > 0 && figure(t('faults-undone'), t('number-of-all', { number: healed, all: faults.length }))}
${rows.length > 0 && figure(t('statements-of-documents-proven'), t('number-of-all', { number: rows.filter(({ outcome }) => outcome === 'pass').length, all: rows.length }), t('number-not-tested', { number: rows.filter(({ outcome }) => outcome === undefined).length }))}
</dl>`
}

export function signatures(report: AcceptanceReport, words: ReportWording): Markup {
  const { t } = words
  const { details, verdict, fingerprint } = report
  const people = details.people ?? [{ role: t('customer') }, { role: t('supplier') }, { role: t('witness') }]
  const { tone } = decisions[verdict.decision]
  return html`<section class="signatures" id="signatures"><div class="together"><h2>${t('signatures')}</h2>
<p>${t('by-rules-of-this-report-what')} ${sign(tone, decisionWords(report, words))}</p>
<p>${t('those-who-sign-have-decided')}</p>
<p class="boxes">${(['accepted', 'accepted-with-reservations', 'refused'] as const).map(choice => html`<span><i class="box"></i>${t(choice)}</span>`)}</p>
${paperTable(
  'signing',
  [
    [t('role'), 18],
    [t('name-company'), 30],
    [t('date'), 16],
    [t('signature'), 36],
  ],
  people.map(
    ({ role, ...person }) =>
      html`<tr><th>${role}</th><td>${'name' in person && person.name}${'company' in person && person.company && html`<small>${person.company}</small>`}</td><td></td><td></td></tr>`,
  ),
)}
<h3>${t('what-signed')}</h3>
<p>${t('this-seal-sha-256-hash')}</p>
<p class="seal">${new Markup(places.whole)}</p>
<p>${fingerprint === undefined ? t('no-key-has-signed-this-report') : html`${t('signed-with-ed25519-key-whose-public')} <span class="mono">${fingerprint}</span>`}</p>
<p>${t('checked')} <code>haywire verify REPORT --digest DIGEST${fingerprint !== undefined && ' --public-key KEY'}</code><br>${t('seal-covers-report-html-and-evidence')}</p></div>
<div class="beside"><div><h3>${t('distribution')}</h3>${details.distribution ? html`<ul>${details.distribution.map(who => html`<li>${who}</li>`)}</ul>` : html`${textOrBlank(undefined)}${textOrBlank(undefined)}`}</div>
<div><h3>${t('changes')}</h3>${
    details.changes
      ? paperTable(
          'plain',
          [
            [t('revision'), 18],
            [t('date'), 32],
            [t('change'), 50],
          ],
          details.changes.map(
            ({ revision, date, what, by }) =>
              html`<tr><td>${revision}</td><td>${date}</td><td>${what}${by && `, ${by}`}</td></tr>`,
          ),
        )
      : html`<p>${t('made', { date: sayDate(report.madeAt) })}</p>`
  }</div></div>
</section>`
}
