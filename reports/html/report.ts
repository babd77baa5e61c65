// report.html: one file that says first what was proven, then shows it. It opens offline anywhere, and nothing in it
// can reach out or act.
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { sayMs } from '../../harness/time/duration.ts'
import type { History } from '../../harness/history/history.ts'
import type { Exhibit, Exhibits } from '../evidence.ts'
import type { Report, ScenarioReport, StepReport } from '../model.ts'
import { nightsOf } from '../trends/nightly-runs.ts'
import type { RunFile } from '../run-file.ts'
import { precise, sayOutage } from '../say.ts'
import { sayScope } from '../verdict/scope.ts'
import { dataBlock, hashOf, html, Markup } from './markup.ts'
import { timelineOf } from './pack.ts'
import { runChecksSection, scenarioSection } from './scenario.ts'
import { scopeSection } from './scope.ts'
import { endingWords, icon, icons, reasonList, sayDate, sayLength, sayLost, word } from './words.ts'

const style = readFileSync(join(import.meta.dirname, 'style.css'), 'utf8')
const script = readFileSync(join(import.meta.dirname, 'timeline.js'), 'utf8')

type Concluded = Pick<RunFile, 'takes' | 'scenarios' | 'outages'>

/** `concluded`: how it ended with what ran in other folders, where something did. `nights`: earlier runs, and this one. */
export function htmlReport(
  report: Report,
  history: History,
  exhibits: Exhibits,
  concluded?: Concluded,
  nights: RunFile[] = [],
): string {
  const timelines = report.scenarios.filter(scenario => scenario.to > scenario.from)
  const shown = exhibitsOf(report, exhibits)
  const several = report.scenarios.length > 1
  return `<!doctype html>\n${String(html`<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; img-src data:; style-src '${hashOf(style)}'; script-src '${hashOf(script)}'; base-uri 'none'; form-action 'none'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="referrer" content="no-referrer">
<title>${endingWords[report.ending]}: ${report.run}, Haywire report</title>
<style>${new Markup(style)}</style>
</head>
<body>
${icons}
${verdictFirst(report, concluded)}
<main>
${scopeSection(report.scope)}
${several && overview(report)}
${concluded?.takes && elsewhere(report, concluded, concluded.takes)}
${report.scenarios.map((scenario, index) => scenarioSection(scenario, { number: index + 1, several, nights: nights.length > 0 ? nightsOf(scenario.id, nights) : undefined, timeline: timelines.indexOf(scenario), shown }))}
${runChecksSection(report.runChecks)}
${aboutTheRun(report)}
${howToRead(report)}
</main>
<footer><p>Made by Haywire from <code>history.jsonl</code> of the run ${report.run}. All evidence lies in <code>evidence/</code> beside this file.</p></footer>
${dataBlock('timeline-data', timelineOf(history, report))}
<script>${new Markup(script)}</script>
</body>
</html>`)}\n`
}

/** Pictures of what did not pass come first: they are the ones that must not be left out when the budget ends. */
function exhibitsOf(report: Report, exhibits: Exhibits): Map<StepReport, Exhibit[]> {
  const steps = report.scenarios.flatMap(scenario =>
    scenario.stages.flatMap(stage => stage.steps).map(step => ({ step, scenario })),
  )
  const isOpen = ({ step: { outcome } }: (typeof steps)[number]): boolean => outcome !== undefined && outcome !== 'pass'
  return new Map(
    [...steps.filter(isOpen), ...steps.filter(one => !isOpen(one))].map(({ step, scenario }) => [
      step,
      step.evidence.map(evidence => exhibits.read(evidence, momentsOf(scenario))),
    ]),
  )
}

/** When a reader wants to see the product's logs: at each fault, at the end of its outage, at its heal, at a failure. */
function momentsOf({ faults, outages, checks }: ScenarioReport): number[] {
  return [
    ...faults.flatMap(({ phases }) => [phases.requested?.t ?? [], phases.healed?.t ?? []].flat()),
    ...outages.flatMap(({ ms, to }) => (ms > 0 && to !== undefined ? to : [])),
    ...checks.flatMap(({ verdict, at }) => (verdict === 'fail' ? at.slice(0, 1) : [])),
  ]
}

function verdictFirst(report: Report, concluded: Concluded | undefined): Markup {
  return html`<header class="top ${report.ending}"><div>
<p class="brand"><span><b>Haywire</b> · high-availability acceptance report</span><span>${report.target.name} · <time datetime="${report.startedAt}">${sayDate(report.startedAt)}</time></span></p>
<h1>${icon(report.ending)} ${endingWords[report.ending]}</h1>
<p class="lead"><b>${sentence(sayScope(report.scope))}</b></p>
<p class="lead">${leadOf(report, concluded?.takes !== undefined)}</p>
${concluded?.takes && otherTakes(report, concluded.takes)}
${report.planted.map(({ name, what }) => html`<p class="lead"><b>Planted on purpose: <span class="mono">${name}</span>.</b> ${what}</p>`)}
${report.without.length > 0 && html`<p class="lead"><b>Taken out on purpose:</b> ${report.without.map((check, index) => html`${index > 0 && ', '}<span class="mono">${check}</span>`)}. What only that would have seen was not looked for.</p>`}
${reasonList(report.reasons)}
${keyFigures(report, concluded?.takes ? concluded : undefined)}
</div></header>`
}

/** This file tells of the first take: what counts may be another one's. */
function otherTakes(report: Report, takes: Record<string, string>): Markup {
  const again = Object.entries(takes).filter(([id, folder]) => folder !== '.' && isIn(report, id))
  const listed = again.map(
    ([id, folder], index) =>
      html`${index > 0 ? ', ' : ''}<a href="${folder}/report.html"><span class="mono">${id}</span></a>`,
  )
  return html`<p class="lead">This verdict covers all parts of the run.
${again.length > 0 && html`The host had spoiled what is said below of some scenarios; what counts: ${listed}.`}</p>`
}

function isIn({ scenarios }: Report, id: string): boolean {
  return scenarios.some(scenario => scenario.id === id)
}

/** Scenarios that had another twin, each with the way to its report. */
function elsewhere(report: Report, { scenarios, outages }: Concluded, takes: Record<string, string>): Markup | false {
  const others = scenarios.filter(({ id }) => !isIn(report, id))
  if (others.length === 0) return false
  const outagesIn = (id: string): Markup[] =>
    outages
      .filter(({ scenario }) => scenario === id)
      .map(({ ms, errorMs }, at) => html`${at > 0 && html`<br>`}${sayOutage(ms, errorMs)}`)
  return html`<section class="card"><h2>On other twins</h2><div class="scroll"><table class="stack">
<thead><tr><th>Verdict</th><th>Promise</th><th>Without service</th></tr></thead>
<tbody>${others.map(
    ({ id, title = id, verdict }) => html`<tr class="${verdict}">
<td>${word(verdict, endingWords[verdict])}</td>
<td><a href="${takes[id] ?? '.'}/report.html">${title}</a><small>${id}</small></td>
<td class="nowrap" data-label="Without service">${outagesIn(id)}</td></tr>`,
  )}</tbody></table></div></section>`
}

function leadOf({ ending, scenarios, damage }: Report, inParts: boolean): string {
  const [only] = scenarios.length === 1 && !inParts ? scenarios : []
  const tested = only ? `Scenario: ${sentence(only.title)} ` : ''
  switch (ending) {
    case 'pass':
      return `${tested}Every check that ran passed, and every fault was proven and healed.`
    case 'fail':
      return `${tested}The cluster did not keep its guarantees.`
    case 'inconclusive':
      return `${tested}${damage.length > 0 ? 'The record of this run is incomplete, so it proves nothing.' : 'No check failed, but this run does not prove what it set out to prove.'}`
    case 'unfit':
      return 'A precondition failed, so a scenario did not start.'
    case 'unhealed':
      return 'Not everything that was done to the cluster could be undone. Heal it by hand before anything else.'
    case 'interrupted':
      return 'The run was interrupted; what had been done to the cluster was healed.'
    case 'skipped':
      return 'No scenario could be run against this target.'
  }
}

function sentence(title: string): string {
  return `${title.charAt(0).toUpperCase()}${title.slice(1)}${/[.!?]$/.test(title) ? '' : '.'}`
}

/** `concluded`: of a run in several parts, whose faults and rows are in each part's own report. */
function keyFigures(report: Report, concluded: Concluded | undefined): Markup {
  const outages = concluded?.outages ?? report.scenarios.flatMap(({ outages }) => outages)
  const longest = outages.toSorted((a, b) => b.ms - a.ms)[0]
  const breakdown = report.scenarios.flatMap(({ outages }) => outages).find(({ id }) => id === longest?.id)?.breakdown
  const { passed, failed, undecided, notChecked } = report.scope
  const checks = passed + failed + undecided + notChecked.length
  const scenarios = concluded ? [] : report.scenarios
  const faults = scenarios.flatMap(({ faults }) => faults)
  const proven = faults.filter(({ phases }) => phases.proven).length
  const healed = faults.filter(({ phases }) => phases['proven-healed']).length
  const rows = scenarios.flatMap(({ rows }) => rows)
  const ids = new Set(rows.map(({ id }) => id))
  const provenRows = [...ids].filter(
    id =>
      rows.some(row => row.id === id && row.outcome === 'pass') &&
      !rows.some(row => row.id === id && (row.outcome === 'fail' || row.outcome === 'unknown')),
  ).length
  return html`<dl class="figures">
${checks > 0 && html`<div><dt>Checks passed</dt><dd class="${failed > 0 && 'alarm'}">${passed} of ${checks}${notChecked.length > 0 && html`<small>${notChecked.length} not checked</small>`}</dd></div>`}
${longest && html`<div><dt>Longest time without service</dt><dd class="${longest.boundMs !== undefined && longest.ms > longest.boundMs && 'alarm'}">${longest.ms === 0 ? 'none seen' : precise(longest.ms)}<small>${[`± ${precise(longest.errorMs)}`, longest.boundMs === undefined ? 'no limit set' : `limit ${sayMs(longest.boundMs)}`, ...(breakdown ? [breakdown] : []), ...(outages.length > 1 ? [`${outages.length} faults measured`] : [])].join('; ')}</small></dd></div>`}
${report.made.map(tally => html`<div><dt>Acknowledged ${tally.thing}s lost</dt><dd class="${tally.lost !== null && tally.lost.length > 0 && 'alarm'}">${sayLost(tally)}</dd></div>`)}
${report.holders && html`<div><dt>Who had the ${report.holders.name}</dt><dd class="names">${sayPrimaries(report.holders.nodes)}</dd></div>`}
${faults.length > 0 && html`<div><dt>Faults proven</dt><dd>${proven} of ${faults.length}<small>${healed === faults.length ? 'each proven healed again' : `${healed} proven healed again`}</small></dd></div>`}
${ids.size > 0 && html`<div><dt>Acceptance rows proven</dt><dd>${provenRows} of ${ids.size}</dd></div>`}
</dl>`
}

function sayPrimaries(nodes: string[]): string {
  const most = 3
  return nodes.length <= most ? nodes.join(' → ') : `${nodes[0]} → … → ${nodes.at(-1)}, ${nodes.length - 1} changes`
}

function overview(report: Report): Markup {
  const things = report.made.map(({ thing }) => thing)
  return html`<section class="card"><h2>What was tested</h2><div class="scroll"><table class="stack">
<thead><tr><th>Verdict</th><th>Promise</th><th>Without service</th>${things.map(thing => html`<th class="number">${thing}s lost</th>`)}<th class="number">Rows proven</th></tr></thead>
<tbody>${report.scenarios.map(
    (scenario, index) => html`<tr class="${scenario.ending}">
<td>${word(scenario.ending, endingWords[scenario.ending])}</td>
<td><a href="#s${index + 1}">${scenario.title}</a><small>${scenario.id}</small></td>
<td class="nowrap" data-label="Without service">${scenario.outages.map((outage, at) => html`${at > 0 && html`<br>`}${sayOutage(outage.ms, outage.errorMs)}`)}</td>
${things.map(thing => {
  const tally = scenario.made.find(made => made.thing === thing)
  return html`<td class="number" data-label="${thing}s lost">${tally ? sayLost(tally) : '–'}</td>`
})}
<td class="number" data-label="Rows proven">${scenario.rows.filter(({ outcome }) => outcome === 'pass').length} of ${scenario.rows.length}</td></tr>`,
  )}</tbody></table></div></section>`
}

function aboutTheRun(report: Report): Markup {
  const { target } = report
  return html`<section class="card"><h2>About this run</h2><dl class="facts">
<div><dt>Cluster</dt><dd>${target.name} (${target.twin ? 'a twin in containers' : 'a real cluster'}, ${target.system})</dd></div>
<div><dt>When</dt><dd>${sayDate(report.startedAt)}, ${sayLength(report.lengthMs)}</dd></div>
<div><dt>Versions</dt><dd>${
    Object.entries(report.versions)
      .map(([name, version]) => `${name} ${version}`)
      .join(' · ') || '–'
  }</dd></div>
<div><dt>Run and seed</dt><dd><span class="mono">${report.run}</span>, ${String(report.seed)}</dd></div>
<div class="wide"><dt>Addresses</dt><dd><ul>${target.doors.map(({ name, address }) => html`<li>${name}: <span class="mono">${address}</span></li>`)}${target.nodes.map(
    node =>
      html`<li>${node.name}: <span class="mono">${Object.entries(node.addresses)
        .map(([network, address]) => `${address} (${network})`)
        .join(', ')}</span></li>`,
  )}</ul></dd></div>
${report.leftOut.length > 0 && html`<div class="wide"><dt>Left out</dt><dd><ul>${[...Map.groupBy(report.leftOut, ({ why }) => why)].map(([why, scenarios]) => html`<li>${scenarios.map(({ id }) => id).join(', ')}: ${why}</li>`)}</ul></dd></div>`}
<div class="wide"><dt>Run it again</dt><dd><code class="command">${report.again}</code></dd></div>
</dl></section>`
}

function howToRead(report: Report): Markup {
  const kinds = [
    ...new Map(report.scenarios.flatMap(({ faults }) => faults).map(fault => [fault.fault, fault.what])).entries(),
  ].filter(([, what]) => what !== '')
  return html`<section class="card"><h2>How to read this report</h2><dl class="glossary">
<div><dt>Held, broken, not known</dt><dd>A check is a statement about the whole recorded history. “Not known” means that the evidence does not decide it; it never counts as held.</dd></div>
<div><dt>Proven fault</dt><dd>A fault counts only once something independent has shown that it took hold, and that it was undone.</dd></div>
<div><dt>Time without service</dt><dd>The longest time in which clients could not do their work: a request got no good answer, or no write was acknowledged. The figure after ± says how far off it can be: the gaps between attempts, and how late the probe was.</dd></div>
<div><dt>Acknowledged, refused, no answer</dt><dd>Acknowledged: the product said that it is done. Refused: it provably never took effect. No answer after sending: nobody knows, and it counts neither way.</dd></div>
<div><dt>Proven row</dt><dd>A row of the acceptance document is proven only by an assertion that ran in this very run.</dd></div>
<div><dt>One clock</dt><dd>All times are seconds since the start of the run, on one clock, as in <code>history.jsonl</code> and on the screen.</dd></div>
${kinds.map(([kind, what]) => html`<div><dt>${kind}</dt><dd>${what}</dd></div>`)}
</dl></section>`
}
