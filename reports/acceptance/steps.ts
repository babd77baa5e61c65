// The procedure table of a scenario: each step with what was expected and observed, and its evidence below.
import { Exhibits } from '../evidence.ts'
import { html, type Markup } from '../html/markup.ts'
import { checkWords } from '../html/words.ts'
import type { ScenarioReport, StepReport } from '../model.ts'
import { cut, fact, momentIn, sign, paperTable, type ReportWording } from './report.ts'
import { exhibits } from './exhibits.ts'
import { expectedWords, withoutPatterns } from './pattern-words.ts'
import { sayAttested } from '../test-plan/words.ts'
import { stepNumber } from '../test-plan/scenario-steps.ts'
import type { ReportedRun } from '../verdict/replaced.ts'

const shownCharacters = 500

export function stepTable({ stages }: ScenarioReport, run: ReportedRun, words: ReportWording): Markup {
  const { t } = words
  // Each scenario has its own budget for screenshots.
  const files = new Exhibits(run.folder)
  const steps = stages.flatMap(stage => stage.steps)
  // In a test plan, only the plan's own steps have numbers.
  const followsPlan = steps.some(({ planStep }) => planStep)
  const numberOf = ({ step, planStep }: StepReport): string =>
    planStep ? `${t('step-of-case', planStep)} ` : followsPlan || !stepNumber(step) ? '' : `${stepNumber(step)}. `
  return paperTable(
    'steps',
    [
      [t('time'), 9],
      [t('step'), 76],
      [t('result'), 15],
    ],
    steps.map(step => stepRows({ ...step, number: numberOf(step) }, run, files, words)),
  )
}

function stepRows(
  step: StepReport & { number: string },
  run: ReportedRun,
  files: Exhibits,
  words: ReportWording,
): Markup {
  const { t, translate, translateReason } = words
  const { title, stage, from, to, outcome, evidence, number, planStep, attested, rows } = step
  // The assertions below a numbered step have its results.
  const result = planStep ? undefined : (outcome ?? (to === undefined ? 'unknown' : undefined))
  const expected = planStep ? (step.expected ?? '') : expectedWords(step.expected ?? '', t('as-documented'))
  const observed = readable(step.observed ?? '')
  // It only lists the logs that are collected at the end.
  const kept = stage === 'judge' && evidence.length > 0
  const facts = [
    expected !== '' && fact(t('expected'), cut(translateReason(expected), shownCharacters)),
    observed !== '' && fact(t('seen'), cut(translateReason(observed), shownCharacters)),
    attested && fact(t('note'), translate(sayAttested(attested))),
  ]
  return html`<tr class="step ${evidence.length > 0 && 'shown'} ${planStep && 'numbered'}">
<td>${momentIn(run, from)}</td>
<td><b>${number}${translate(title)}</b>${!kept && html`<dl>${facts}</dl>`}</td>
<td>${result && sign(result, translate(checkWords[result]))}<small>${rows.join(', ')}</small></td></tr>
${
  evidence.length > 0 &&
  html`<tr class="evidence"><td colspan="3">${exhibits(
    evidence.map(one => files.read(one)),
    words,
  )}</td></tr>`
}`
}

function readable(observed: string): string {
  return unquoted(withoutPatterns(observed))
}

/** Removes the JSON quoting from console output. */
function unquoted(said: string): string {
  return said.replace(/^"(?:[^"\\]|\\.)*"/, quoted => {
    try {
      return JSON.parse(quoted) as string
    } catch {
      return quoted
    }
  })
}
