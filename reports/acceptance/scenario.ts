// The record of one scenario: its faults, outages and checks, and each step with its evidence.
import { sayMs } from '../../harness/time/duration.ts'
import { nobodyStates } from '../../harness/scenario/scenario.ts'
import { html, type Markup } from '../html/markup.ts'
import { checkWords, endingWords, sayLength, sayMoment } from '../html/words.ts'
import type { FaultReport, ScenarioReport } from '../model.ts'
import { precise, sayFurtherOutage, sayLimit, triedIn, withStart } from '../say.ts'
import { resultWords } from '../test-plan/words.ts'
import {
  checkHeading,
  cut,
  momentIn,
  whyNotPassed,
  startOf,
  sign,
  paperTable,
  sayDataLoss,
  type ReportWording,
} from './report.ts'
import { severityPhrase } from './phrases.ts'
import { timeline } from './chart.ts'
import { withoutPatterns } from './pattern-words.ts'
import { stepTable } from './steps.ts'
import type { ScenarioAttempt } from '../verdict/replaced.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'

export function scenarioRecord(
  { run, scenario }: ScenarioAttempt,
  { id, number, title }: { id: string; number: string; title: string },
  words: ReportWording,
): Markup {
  const { t, translate, translateReason } = words
  const { ending, from, to, faults, checks, stages, made, endedEarly, scope } = scenario
  // The reasons of checks are shown in the table of checks.
  const otherReasons = scenario.reasons.filter(({ check }) => check === undefined)
  const remarks = run.history.outline
    .filter(event => event.type === 'remark')
    .filter(remark => remark.t >= from && remark.t <= to)
  return html`<section class="scenario" id="${id}">
<h3><span class="number">${number}</span> ${title}</h3>
<p class="under">${sign(ending, translate(endingWords[ending]))} <span class="mono">${scenario.id}</span>
· ${run.label} · ${startOf(run, from)}${to > from && ` · ${sayLength(to - from)}`}</p>
${otherReasons.length > 0 && html`<ul class="findings">${otherReasons.map(({ why }) => html`<li>${cut(translateReason(withoutPatterns(why)), 900)}</li>`)}</ul>`}
${endedEarly !== undefined && html`<p>${t('scenario-ended-early-what-held-until')}</p>`}
${faults.length > 0 && html`<h4>${t('what-was-done-and-how-long')}</h4>${faultTable(scenario, words)}`}
${made.filter(tally => triedIn(tally) > 0).map(({ thing, acknowledged, refused, unknown, lost, dataLoss }) => html`<p>${t('made-by-clients-meanwhile-acknowledged-refused', { things: translate(`${thing}s`), acknowledged, refused, unknown })} ${lost === null ? t('they-were-not-read-back') : lost.length === 0 ? t('all-acknowledged-ones-there-in-end') : html`<b>${t('acknowledged-ones-lost', { number: lost.length })}</b> ${cut(lost.join(', '))}`}${dataLoss && ` (${sayDataLoss(dataLoss, t)})`}</p>`)}
${to > from && timeline(scenario, run, words)}
${checks.length > 0 && html`<h4>${t('what-had-to-hold')}</h4>${checkTable(scenario, words)}`}
${scope.tolerances.length > 0 && html`<h4>${t('tolerances-that-were-applied')}</h4><ul>${scope.tolerances.map(({ check, name, allows }) => html`<li>${allows || name} <span class="mono">(${check})</span></li>`)}</ul>`}
${remarks.length > 0 && html`<h4>${t('remarks-of-those-present')}</h4><ul>${remarks.map(({ t: at, who, text, severity }) => html`<li>${momentIn(run, at)} <b>${who}</b>${severity && ` (${t('reservation')}, ${t(severityPhrase[severity])})`}: ${text}</li>`)}</ul>`}
<p class="witness">${t('witnessed-by-remarks')} <span class="blank"></span></p>
${stages.length > 0 && html`<h4>${t('procedure')}</h4>${stepTable(scenario, run, words)}`}
</section>`
}

function faultTable({ faults, outages, to }: ScenarioReport, { t, translate }: ReportWording): Markup {
  const longest = Math.max(1, ...outages.flatMap(({ ms, errorMs, boundMs = 0 }) => [ms + errorMs, boundMs]))
  const inEffect = ({ phases: { proven, healed } }: FaultReport): string =>
    proven ? precise((healed?.t ?? to) - proven.t) : t('never-proven')
  return paperTable(
    'faults',
    [
      [t('fault'), 34],
      [t('at'), 10],
      [t('in-effect'), 13],
      [t('without-service'), 29],
      [t('allowed'), 14],
    ],
    faults.map((fault, index) => {
      const outage = outages.find(({ id }) => id === fault.id)
      const { requested, proven } = fault.phases
      const shared = outages.find(({ alsoFaults }) => alsoFaults?.includes(fault.id))
      const together = faults.findIndex(({ id }) => id === shared?.id)
      return html`<tr><td>${index + 1}. ${translate(fault.title)}${!fault.phases['proven-healed'] && html`<small><b>${t('not-proven-to-be-undone')}</b></small>`}</td><td>${requested || proven ? sayMoment((requested ?? proven)?.t ?? 0) : '–'}</td><td>${inEffect(fault)}</td>
<td>${together >= 0 ? t('see-begun-at-same-time', { number: together + 1 }) : outage ? html`<b>${outage.ms === 0 ? t('none-seen') : precise(outage.ms)}</b> ± ${translate(withStart(precise(outage.errorMs), outage))}${outageBar(outage, longest)}${outage.breakdown && html`<small>${outage.breakdown}</small>`}${outage.further?.map(one => html`<small>${translate(sayFurtherOutage(one))}</small>`)}` : t('not-measured')}</td>
<td>${outage?.boundMs === undefined ? (outage?.unbounded ? t('no-limit-stated') : '–') : html`${sayMs(outage.boundMs)}${outage.ms > outage.boundMs && html` ${sign('fail', t('too-long'))}`}`}</td></tr>`
    }),
  )
}

/** A bar for the outage, with its error and a line at the limit. */
function outageBar(
  { ms, errorMs, boundMs }: { ms: number; errorMs: number; boundMs: number | undefined },
  longest: number,
): Markup {
  const x = (value: number): string => ((Math.max(0, value) / (longest * 1.03)) * 300).toFixed(1)
  return html`<svg class="bar" viewBox="0 0 300 12" aria-hidden="true"><path class="ground" d="M0 6H300"/><rect x="0" y="3" width="${x(ms)}" height="6"/><path class="error" d="M${x(ms - errorMs)} 1v10M${x(ms + errorMs)} 1v10"/>${boundMs !== undefined && html`<path class="limit" d="M${x(boundMs)} 0v12"/>`}</svg>`
}

const byGravity = ['fail', 'unknown', 'pass']

function checkTable({ checks, unseen, scope }: ScenarioReport, words: ReportWording): Markup {
  const { t, translate, translateReason } = words
  const ruledOut = Map.groupBy(
    [
      ...unseen.filter(({ notApplicable }) => notApplicable),
      ...(scope.exemptions ?? []).map(one => ({ ...one, why: sayExemption(one) })),
    ],
    ({ why }) => why,
  )
  return paperTable(
    'checks',
    [
      [t('check'), 67],
      [t('limit'), 15],
      [t('result'), 18],
    ],
    [
      ...checks
        .toSorted((a, b) => byGravity.indexOf(a.verdict) - byGravity.indexOf(b.verdict))
        .map(
          check =>
            html`<tr><td>${checkHeading(check, words)}${whyNotPassed(check, words)}</td><td>${check.limits.map(({ name, limit, source }) => (source.startsWith(nobodyStates) ? t('no-limit-stated') : translateReason(sayLimit(name, limit)))).join(', ')}</td><td>${sign(check.verdict, translate(checkWords[check.verdict]))}</td></tr>`,
        ),
      ...unseen
        .filter(({ notApplicable }) => !notApplicable)
        .map(
          check =>
            html`<tr><td>${checkHeading(check, words)}<small>${translateReason(check.why)}</small></td>
<td></td><td>${sign('none', t('not-checked'))}</td></tr>`,
        ),
      ...[...ruledOut].map(
        ([why, those]) => html`<tr><td>${those.map(({ title }) => translate(title)).join(', ')}
<small>${translateReason(why)}</small></td><td></td>
<td>${sign('none', translate(resultWords['not applicable']))}</td></tr>`,
      ),
    ],
  )
}
