// Renders one scenario in report.html: its failures, the timeline with the logs, faults, checks and every step.
import { sayMs } from '../../harness/time/duration.ts'
import type { FaultPhase, Outcome } from '../../harness/history/history.ts'
import { sayOthers, type Assertions } from '../assertions.ts'
import type { Exhibit } from '../evidence.ts'
import type { CheckReport, FaultReport, OutageReport, RowReport, ScenarioReport, StepReport } from '../model.ts'
import {
  faultStates,
  precise,
  sayCounted,
  sayLimit,
  sayOtherOutage,
  sayOutage,
  sayStage,
  triedIn,
  withStart,
} from '../say.ts'
import type { ScenarioNights } from '../trends/nightly-runs.ts'
import { failoverPart } from './failover-part.ts'
import { failureLink, failurePart } from './failure-part.ts'
import { knownAs, knownLabel, type KnownFailure } from './known-failures.ts'
import { html, withCode, type Markup } from './markup.ts'
import { nightsPart } from './nights.ts'
import type { PackedScenario } from './pack.ts'
import { stepPart } from './step-part.ts'
import { timelineFigure } from './timeline-figure.ts'
import { checkWords, endingWords, icon, reasonList, rowWords, sayLength, sayMoment, tallyPart, word } from './words.ts'
import { limitName } from '../../harness/target/limit-names.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'
import { withLabels } from '../verdict/qualified.ts'

export function scenarioSection(
  scenario: ScenarioReport,
  {
    number,
    several,
    nights,
    packed,
    known,
    shown,
    cases,
    tested,
  }: {
    number: number
    /** with several scenarios each shows its own result; otherwise the page header does */
    several: boolean
    /** its nightly trend, including this run */
    nights: ScenarioNights | undefined
    /** undefined if there is nothing to draw */
    packed: PackedScenario | undefined
    known: KnownFailure[]
    shown: Map<StepReport, Exhibit[]>
    /** the cases of a test plan that it ran, which have their own sections */
    cases: string[]
    /** what was tested, if the page opens here instead of at its top */
    tested: Markup | false
  },
): Markup {
  const anchors = new Map(
    scenario.stages.flatMap(stage => stage.steps).map((step, index) => [step.step, `s${number}-${index + 1}`]),
  )
  const { ending, title, id, from, to, reasons, faults, checks, stages, rows } = scenario
  const made = scenario.made.filter(tally => triedIn(tally) > 0)
  const failures = packed?.failures ?? []
  const beside = ({ name, verdict }: CheckReport): Markup | false =>
    verdict === 'fail' && html`${failureLink(number, name, failures)}${knownLabel(knownAs(known, id, name))}`
  const isCase = cases.length > 0
  const heading = isCase ? `Timeline and checks of ${cases.join(', ')}` : title
  const steps = html`<p class="tools muted">Open a step to see what was expected, what was observed, and the console
output or screenshot. <button type="button" data-unfold>Open all</button></p>${stages.map(
    ({ stage, steps }) => html`<div class="stage"><h4>${sayStage(stage)}</h4>
<div>${steps.map(step => stepPart(step, anchors.get(step.step) ?? '', shown.get(step) ?? []))}</div></div>`,
  )}`
  const foldedSteps = html`<details><summary>All steps, including Haywire's own</summary>${steps}</details>`
  return html`<section class="card scenario" id="s${number}">
<header id="${id}">${several && html`<span class="badge ${ending}">${icon(ending)} ${withLabels(endingWords[ending], scenario)}</span>`}<h2>${heading}</h2><p class="id">${id}${to > from && ` · ${sayLength(to - from)}`}</p>${several && html`<a class="back" href="#scenarios">All ${isCase ? 'cases' : 'scenarios'}</a>`}</header>
${tested}${failurePart(scenario, { number, failures, known, anchors })}
${several && html`<div class="${ending}">${reasonList(reasons.filter(({ verdict }) => verdict !== 'fail'))}</div>`}
${packed && timelineFigure(scenario, number, packed)}
${faults.length > 0 && html`<h3>Faults and outages</h3>${faults.map((fault, index) => faultPart(fault, scenario, packed && failoverPart(index, packed)))}`}
${made.length > 0 && html`<h3>Client writes</h3>${made.map(tallyPart)}`}
${nights && nightsPart(nights)}
${checks.length + scenario.unseen.length > 0 && checkPart(scenario, anchors, beside)}
${stages.length > 0 && (isCase ? foldedSteps : html`<h3>Steps</h3>${steps}`)}
${rows.length > 0 && !isCase && rowTable(rows, anchors)}
</section>`
}

/** The checks that judge the whole run, including the time between scenarios. */
export function runChecksSection(checks: CheckReport[]): Markup | false {
  return (
    checks.length > 0 &&
    html`<section class="card"><h2>The run as a whole</h2>${checkTable(checks.map(check => checkRow(check, new Map())))}</section>`
  )
}

function faultPart(fault: FaultReport, { faults, outages }: ScenarioReport, failover?: Markup | false): Markup {
  const firstOfItsKind = faults.find(other => other.fault === fault.fault) === fault
  const { requested, proven, 'proven-healed': healed } = fault.phases
  const told = proven
    ? `Injecting at ${sayMoment((requested ?? proven).t)}, injected at ${sayMoment(proven.t)}, ` +
      (healed ? `healed at ${sayMoment(healed.t)}.` : 'not healed.')
    : html`${word('unknown', 'Never took effect')}${requested && `, requested at ${sayMoment(requested.t)}`}.`
  const outage = outages.find(({ id }) => id === fault.id)
  const shared = outages.some(({ alsoFaults }) => alsoFaults?.includes(fault.id))
  return html`<div class="fault"><div><b>${fault.title}</b><p>${told} ${firstOfItsKind && html`<span class="muted">${withCode(fault.what)}</span>`}</p></div>
${outage ? outagePart(outage) : html`<p class="muted">${shared ? 'Injected together with another fault, whose outage it shares.' : 'No outage was measured.'}</p>`}${outage?.further?.map(one => html`<p>Further outage at ${sayMoment(one.from)}: ${sayOtherOutage(one)}</p>`)}
${failover}
<details><summary>Evidence</summary><div class="scroll"><table class="stack">
<thead><tr><th>State</th><th class="number">At</th><th>Confirmed by</th></tr></thead><tbody>
${faultPhases.map(phase => phaseRow(fault, phase))}</tbody></table></div>
${outage && outage.sightings.length > 1 && observerTable(outage)}</details></div>`
}

function outagePart(outage: OutageReport): Markup {
  const { ms, errorMs, boundMs } = outage
  const broken = boundMs !== undefined && ms > boundMs
  const unlimited = boundMs === undefined && ms > 0
  const full = Math.max(boundMs ?? 0, ms + errorMs) * 1.04 || 1
  const x = (value: number): string => ((value / full) * 1000).toFixed(1)
  const [least, most] = [x(Math.max(0, ms - errorMs)), x(ms + errorMs)]
  return html`<div class="outage ${broken ? 'fail' : unlimited ? 'unknown' : 'pass'}">
<b>Outage: ${sayOutage(ms, errorMs)}</b>
<span>${unlimited && 'no limit set'}${boundMs !== undefined && html`limit ${sayMs(boundMs)}${broken && html`, <b>exceeded by ${precise(ms - boundMs)}</b>`}`}${sayCounted(outage)}${outage.breakdown && html`<br>${outage.breakdown}`}</span>
<svg viewBox="0 0 1000 22" preserveAspectRatio="none" role="img" aria-label="${precise(ms)}, ${boundMs === undefined ? 'no limit' : `limit ${sayMs(boundMs)}`}">
<rect class="all" x="0" y="6" width="1000" height="10"/><rect class="had" x="0" y="6" width="${x(ms)}" height="10"/>
<path d="M${least} 3v16M${most} 3v16M${least} 11H${most}"/>
${boundMs !== undefined && html`<path class="bound" d="M${x(boundMs)} 0v22"/>`}</svg>
</div>`
}

const faultPhases = Object.keys(faultStates) as FaultPhase[]

function phaseRow({ phases }: FaultReport, phase: FaultPhase): Markup {
  const told = phases[phase]
  return html`<tr class="${told ? 'pass' : 'unknown'}"><td class="nowrap">${faultStates[phase]}</td>
<td class="number" data-label="At">${told ? sayMoment(told.t) : word('unknown', 'never')}</td><td>${told && phase !== 'requested' ? told.detail : ''}</td></tr>`
}

function observerTable({ sightings }: OutageReport): Markup {
  return html`<div class="scroll"><table class="stack"><thead><tr><th>Observer</th><th class="number">Outage</th></tr></thead><tbody>
${sightings.map(({ seenBy = '', ms, errorMs, countedFrom }) => html`<tr><td>${withStart(seenBy, { countedFrom })}</td><td class="number">${sayOutage(ms, errorMs)}</td></tr>`)}</tbody></table></div>`
}

const outcomesByGravity: Outcome[] = ['fail', 'unknown', 'pass']

function checkPart(
  { checks, unseen, scope, limits, endedEarly, countsAs, to }: ScenarioReport,
  anchors: Map<string, string>,
  beside: (check: CheckReport) => Markup | false,
): Markup {
  const sorted = checks.toSorted((a, b) => outcomesByGravity.indexOf(a.verdict) - outcomesByGravity.indexOf(b.verdict))
  const used = limits.filter(({ name }) => checks.some(check => check.limits.some(limit => limit.name === name)))
  const exempt = Array.from(
    Map.groupBy(scope.exemptions ?? [], sayExemption),
    ([when, those]) => html`<tr class="none"><td>${word('none', 'Exempt')}</td>
<td>${those.map(({ title }) => title).join(', ')}</td><td class="muted">${withCode(when)}</td></tr>`,
  )
  return html`<h3>Checks</h3>
${endedEarly !== undefined && html`<p class="early">The scenario ended early, at ${sayMoment(to)}: ${endedEarly}<br>Checks that had not failed by then are ${countsAs === 'pass' ? 'not checked' : 'inconclusive'}.</p>`}
${checkTable([...sorted.map(check => checkRow(check, anchors, beside(check))), ...unseen.map(check => html`<tr class="none"><td>${word('none', 'Not checked')}</td>${checkCell(check)}<td class="muted">${withCode(check.why)}</td></tr>`), ...exempt])}
${used.length > 0 && html`<details><summary>Where the limits come from</summary><dl class="glossary">${used.map(({ name, limit, source }) => html`<div><dt>${sayLimit(name, limit)} <span class="mono">${limitName(name)}</span></dt><dd>${source || 'Set in the target file.'}</dd></div>`)}</dl></details>`}`
}

function checkTable(rows: Markup[]): Markup {
  return html`<div class="scroll"><table class="stack"><thead><tr><th>Verdict</th><th>Check</th><th>Observed</th></tr></thead><tbody>
${rows}
</tbody></table></div>`
}

const undecidedWords = {
  'ended early': 'Until then: ',
  'late host': 'Not counted, because the test host was overloaded: ',
}

function checkCell(
  { name, title, statement }: Pick<CheckReport, 'name' | 'title' | 'statement'>,
  limits: CheckReport['limits'] = [],
): Markup {
  const applied = limits.map(({ name, limit }) => `${limitName(name)} ${sayLimit(name, limit)}`).join(', ')
  return html`<td><b>${title}</b><small>${withCode(statement)}</small><small><span class="mono">${name}</span>${applied && ` · limits: ${applied}`}</small></td>`
}

function checkRow(check: CheckReport, anchors: Map<string, string>, more?: Markup | false): Markup {
  const { verdict, told, assertions, undecided, limits } = check
  return html`<tr class="${verdict}"><td>${word(verdict, checkWords[verdict])}</td>
${checkCell(check, limits)}
<td class="told">${undecided && html`<span class="muted">${undecidedWords[undecided]}</span>`}${assertions ? assertionPart(assertions, anchors) : told}${more}</td></tr>`
}

/** Shows the first assertion that did not pass, and collapses the others. */
function assertionPart(assertions: Assertions, anchors: Map<string, string>): Markup {
  const { summary, first, others } = assertions
  const link = ({ step, title }: StepReport): Markup => html`<a href="#${anchors.get(step) ?? ''}">${title}</a>`
  return html`${first && html`${link(first)}${summary.slice(first.title.length)}\n`}${others.length > 0 && html`<details><summary>${first ? sayOthers(assertions) : summary}</summary><ul>${others.map(step => html`<li class="${step.outcome ?? 'none'}">${icon(step.outcome ?? 'none')} ${link(step)}</li>`)}</ul></details>`}`
}

function rowTable(rows: RowReport[], anchors: Map<string, string>): Markup {
  const ran = rows
    .filter(({ outcome }) => outcome !== undefined)
    .toSorted((a, b) => outcomesByGravity.indexOf(a.outcome ?? 'pass') - outcomesByGravity.indexOf(b.outcome ?? 'pass'))
  const others = rows.filter(({ outcome }) => outcome === undefined)
  return html`<h3>Requirements</h3>
${ran.length > 0 && rowPart(ran, anchors)}
${others.length > 0 && html`<details><summary>${others.length} not run: no assertion for ${others.length === 1 ? 'it' : 'them'} ran</summary>${rowPart(others, anchors)}</details>`}`
}

function rowPart(rows: RowReport[], anchors: Map<string, string>): Markup {
  return html`<div class="scroll"><table class="stack"><thead><tr><th>Id</th><th>Result</th><th>Requirement</th><th>Tested by</th></tr></thead><tbody>
${rows.map(
  row => html`<tr class="${row.outcome ?? 'none'}"><td class="mono nowrap">${row.id}</td><td>${word(row.outcome ?? 'none', rowWords[row.outcome ?? 'none'])}</td><td>${row.statement}${row.source && html`<small>Source: ${row.source}</small>`}</td>
<td>${row.provenBy.map((step, index) => html`${index > 0 && ', '}<a href="#${anchors.get(step) ?? ''}">step ${(anchors.get(step) ?? '').split('-')[1]}</a>`)}</td></tr>`,
)}</tbody></table></div>`
}
