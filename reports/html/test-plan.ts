// Renders a test plan in report.html, in the plan's order and words: the list of cases, then each with its steps.
import { realpathSync } from 'node:fs'
import { join, relative } from 'node:path'
import { Exhibits, type Exhibit } from '../evidence.ts'
import type { CaseAttempt } from '../test-plan/attempts.ts'
import { reservationLines } from '../test-plan/reservations.ts'
import type { CaseResults, PlanResults } from '../test-plan/results.ts'
import type { StepResults } from '../test-plan/steps.ts'
import { caseName, resultTones, resultWords, type PlanResult } from '../test-plan/words.ts'
import { sayScope } from '../verdict/scope.ts'
import { html, type Markup } from './markup.ts'
import { attestedPart, exhibitList, factList, fileLink } from './step-part.ts'
import { rowWords, sayDate, shortened, word } from './words.ts'
import { labelsOf, withLabels } from '../verdict/qualified.ts'

/** `exhibits` reads the report's own folder. A case may have run in another. */
export function planSections(plan: PlanResults, exhibits: Exhibits): Markup {
  const shown = exhibitsOf(plan, exhibits)
  return html`<section class="card overview" id="scenarios"><h2>Cases</h2><table class="stack cases">
<thead><tr><th>Result</th><th>Case</th></tr></thead><tbody>${plan.cases.map(caseRow)}</tbody></table></section>
${reservationSection(plan)}
${plan.cases.map((one, index) => caseSection(one, index, shown, exhibits.folder))}
${requirementSection(plan)}`
}

/** The evidence of this folder that the cases show, by its path. */
export function evidenceShownBy({ cases }: PlanResults, { folder }: Exhibits): string[] {
  return cases
    .filter(({ decisive }) => decisive && pathTo(decisive, folder) === '')
    .flatMap(({ steps }) => steps.flatMap(({ evidence }) => evidence.map(({ path }) => path)))
}

function pathTo({ run }: CaseAttempt, folder: string): string {
  return relative(folder, realpathSync(run.folder))
}

/** Steps that did not pass get the budget for pictures first. */
function exhibitsOf({ cases }: PlanResults, own: Exhibits): Map<StepResults, Exhibit[]> {
  const steps = cases
    .flatMap(({ steps, decisive }) => (decisive ? steps.map(step => ({ step, in: pathTo(decisive, own.folder) })) : []))
    .sort((a, b) => Number(a.step.result === 'pass') - Number(b.step.result === 'pass'))
  return new Map(
    [...Map.groupBy(steps, step => step.in)].flatMap(([path, those]) => {
      const files = path === '' ? own : new Exhibits(join(own.folder, path))
      return those.map(
        ({ step }) => [step, step.evidence.map(one => ({ ...files.read(one), path: join(path, one.path) }))] as const,
      )
    }),
  )
}

function resultWord(result: PlanResult, ofCase?: CaseResults): Markup {
  return word(resultTones[result], withLabels(resultWords[result], ofCase ? labelsOf(ofCase) : {}))
}

const reasonCharacters = 240

function caseRow(one: CaseResults, index: number): Markup {
  const { result, attested, reasons, steps } = one
  const wrong = steps.find(step => step.result === 'fail' || step.result === 'inconclusive')
  const reason = shortened(reasons[0] ?? '', reasonCharacters)
  return html`<tr class="${resultTones[result]}"><td>${resultWord(result, one)}</td>
<td><a href="#c${index + 1}">${caseName(one)}</a> ${attested && html`<span class="tag">attested</span>`}
${reason && html`<small>${wrong ? html`<a href="#c${index + 1}-${wrong.number}">${reason}</a>` : reason}</small>`}
</td></tr>`
}

function caseSection(one: CaseResults, index: number, shown: Map<StepResults, Exhibit[]>, folder: string): Markup {
  const { result, preconditions, expected, covers, reasons, steps, attempts } = one
  const anchor = `c${index + 1}`
  const made = attempts.filter(({ scenario }) => scenario.to > scenario.from)
  return html`<section class="card case ${resultTones[result]}" id="${anchor}">
<header>${resultWord(result, one)}<h2>${caseName(one)}</h2><a class="back" href="#scenarios">All cases</a></header>
${preconditions && html`<p class="told"><b>Preconditions:</b> ${preconditions}</p>`}
${expected && html`<p class="told"><b>Expected:</b> ${expected}</p>`}
${covers.length > 0 && html`<p><b>Requirements:</b> ${covers.join(', ')}</p>`}
${reasons.length > 0 && html`<ul class="reasons">${reasons.map(reason => html`<li>${reason}</li>`)}</ul>`}
<ol>${steps.map(step => numberedStep(step, anchor, shown.get(step) ?? []))}</ol>
${made.map((attempt, number) => attemptLine(attempt, made.length > 1 && `Attempt ${number + 1}, `, folder))}</section>`
}

function numberedStep(step: StepResults, anchor: string, exhibits: Exhibit[]): Markup {
  const { number, title, result, expected, observed } = step
  const facts = factList({ Expected: expected.join('\n'), Observed: observed.join('\n') })
  const isOpen = (one: Exhibit): boolean => result !== 'pass' || one.kind === 'lines' || one.kind === 'picture'
  const others = exhibitList(exhibits.filter(one => !isOpen(one)))
  return html`<li class="step ${resultTones[result]}" id="${anchor}-${number}">
<p class="title"><b>${number}. ${title}</b><span class="time">${resultWord(result)}</span></p>
${facts}${attestedPart(step)}${exhibitList(exhibits.filter(isOpen))}
${others && html`<details><summary>Commands and their output</summary>${others}</details>`}</li>`
}

function attemptLine(attempt: CaseAttempt, name: string | false, folder: string): Markup {
  const { run, scenario, result, replaced, outdated } = attempt
  const [path, hash, text] = [pathTo(attempt, folder), `#${encodeURI(scenario.id)}`, 'Timeline and checks']
  const link = path === '' ? html`<a href="${hash}">${text}</a>` : fileLink(join(path, 'report.html'), text, hash)
  const remark = replaced
    ? `Not counted: ${replaced.reason ?? 'it was rerun'}.`
    : outdated && 'The case has been edited since.'
  return html`<p class="attempt">${name}${sayDate(run.report.startedAt)}: ${resultWords[result]}.
${sayScope(scenario.scope)}. ${remark} ${link}</p>`
}

function reservationSection({ cases }: PlanResults): Markup | false {
  const items = reservationLines(cases).map(line => html`<li>${line}</li>`)
  return items.length > 0 && html`<section class="card"><h2>Reservations</h2><ul>${items}</ul></section>`
}

function requirementSection({ requirements }: PlanResults): Markup | false {
  const rows = requirements.map(
    ({ id, statement, outcome = 'none' as const, provenBy }) => html`<tr><td>${word(outcome, rowWords[outcome])}</td>
<td><b>${id}</b> ${statement}</td><td data-label="Cases">${provenBy.join(', ')}</td></tr>`,
  )
  return (
    rows.length > 0 &&
    html`<section class="card overview"><h2>Requirements</h2><table class="stack">
<thead><tr><th>Result</th><th>Requirement</th><th>Cases</th></tr></thead><tbody>${rows}</tbody></table></section>`
  )
}
