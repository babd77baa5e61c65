// The table of a case's steps on the pages to sign: those of the plan, or those of the scenario that it names.
import type { ScenarioReport } from '../model.ts'
import type { CaseAttempt } from '../test-plan/attempts.ts'
import type { CaseResults } from '../test-plan/results.ts'
import { scenarioStepsOf } from '../test-plan/scenario-steps.ts'
import { observedIn, type StepResults } from '../test-plan/steps.ts'
import { resultTones, resultWords, sayAttested, type PlanResult } from '../test-plan/words.ts'
import { box, paragraph, small, typedLines, type Block, type Cell, type Line } from './blocks.ts'
import { judgedEvidence } from './judged-evidence.ts'
import { expectedWords } from './pattern-words.ts'
import { cut, momentIn, type ReportWording } from './report.ts'
import { expectedOf, observedOf } from './step-words.ts'

/** Of a scenario's passed steps. The annex has them all. */
const most = { rows: 40, pictures: 2, outputs: 2 }
/** Of what a passed step observed, in characters. More is hard to read in a narrow column. */
const longest = 170

export function caseSteps(one: CaseResults, words: ReportWording): Block[] {
  if (one.steps.length > 0) return [plannedTable(one, words)]
  return one.decisive ? scenarioTable(one.decisive, words) : []
}

export function resultLine(result: PlanResult, { translate }: ReportWording): Line {
  return { tone: resultTones[result], text: translate(resultWords[result]) }
}

function plannedTable({ id, steps, decisive }: CaseResults, words: ReportWording): Block {
  const { t, translate } = words
  // What a person does takes more words than what they answer.
  const isMeasured = steps.some(({ observed, attested }) => observed.length > 0 && !attested)
  return {
    kind: 'table',
    look: 'case',
    columns: [
      ['', 4],
      [`${t('step')} (${id})`, isMeasured ? 19 : 29],
      [t('expected'), isMeasured ? 23 : 26],
      [t('seen'), isMeasured ? 36 : 23],
      [t('result'), 15],
      ['', 3],
    ],
    rows: steps.flatMap(step => {
      const [expected, ...compared] = expectedOf(step, words)
      const evidence = evidenceRows(step, decisive, words)
      const row: Cell[] = [
        [{ text: String(step.number), style: 'strong' }],
        typedLines(translate(step.title)),
        [...typedLines(expected), ...compared.map(small)],
        observedCell(step, evidence, words),
        [resultLine(step.result, words), timeOf(step, decisive)],
        box,
      ]
      return [row, ...evidence]
    }),
  }
}

/** An assertion's title says what it is about, so what it expected is spelled out only if it did not pass. */
function scenarioTable(attempt: CaseAttempt, words: ReportWording): Block[] {
  const { t, translate } = words
  const all = scenarioStepsOf(attempt.scenario)
  if (all.length === 0) return []
  const samples = samplesAmong(all)
  const isRoutine = (step: StepResults): boolean =>
    step.result === 'pass' && step.number > 0 && !step.attested && !samples.includes(step)
  const rowsOf = (step: StepResults): Cell[][] => {
    const { number, title, result, faults } = step
    const evidence = isRoutine(step) ? [] : evidenceRows(step, attempt, words)
    const expected = result === 'pass' && faults.length === 0 ? '' : expectedOf(step, words).join('; ')
    const row: Cell[] = [
      [number > 0 && { text: String(number), style: 'strong' }],
      [{ text: cut(translate(title)), ...(number === 0 && { style: 'strong' }) }],
      [
        ...observedCell(step, evidence, words),
        small(expected && t('expected-was', { text: cut(expectedWords(expected, t('as-documented')), 500) })),
      ],
      [resultLine(result, words), (number === 0 || result !== 'pass') && timeOf(step, attempt)],
      box,
    ]
    return [row, ...evidence]
  }
  const groups = adjacent(all, step => all.length > most.rows && isRoutine(step) && checkOf(step) !== undefined)
  const columns: [string, number][] = [
    ['', 5],
    [`${t('step')} (${attempt.planned.id})`, 32],
    [t('seen'), 45],
    [t('result'), 15],
    ['', 3],
  ]
  const rows = groups.flatMap(steps =>
    steps.length > 2 ? [summaryRow(steps, attempt.scenario, words)] : steps.flatMap(rowsOf),
  )
  return [{ kind: 'table', look: 'case', columns, rows }, paragraph(small(t('annex-has-all-steps')))]
}

/** The passed assertions whose evidence is printed: the first different pages and outputs after a fault. */
function samplesAmong(steps: StepResults[]): StepResults[] {
  const passed = steps
    .slice(steps.findIndex(({ faults }) => faults.length > 0) + 1)
    .filter(step => step.result === 'pass' && checkOf(step) !== undefined)
    .filter((step, index, all) => all.findIndex(({ title }) => title === step.title) === index)
  const judged = passed.filter(({ evidence }) => evidence.some(({ judgedLines }) => judgedLines))
  const isPictured = ({ evidence }: StepResults): boolean => evidence.some(one => one.contentType.startsWith('image/'))
  return [
    ...[...new Set([...judged, ...passed])].filter(isPictured).slice(0, most.pictures),
    ...judged.filter(step => !isPictured(step)).slice(0, most.outputs),
  ]
}

/** Groups the neighbours that may share a row. */
function adjacent(steps: StepResults[], mayShare: (step: StepResults) => boolean): StepResults[][] {
  const groups: StepResults[][] = []
  for (const step of steps) {
    const last = groups.at(-1)
    if (last?.[0] && mayShare(last[0]) && mayShare(step)) last.push(step)
    else groups.push([step])
  }
  return groups
}

function summaryRow(steps: StepResults[], { checks }: ScenarioReport, words: ReportWording): Cell[] {
  const { t, translate } = words
  const numbers = steps.map(({ number }) => number)
  const titles = checks
    .filter(({ name }) => steps.some(step => checkOf(step) === name))
    .map(({ title }) => t('quoted', { text: translate(title) }))
  const range = t('steps-from-to', { first: Math.min(...numbers), last: Math.max(...numbers) })
  return [[], [range], [t('as-expected-for', { checks: titles.join(', ') })], [resultLine('pass', words)], box]
}

function checkOf({ parts }: StepResults): string | undefined {
  return parts[0]?.check
}

function observedCell(step: StepResults, evidence: Cell[][], words: ReportWording): Cell {
  const { attested, result, observed } = step
  const isLong = (text: string): boolean => result === 'pass' && !attested && text.length > longest
  const briefs = observed.map(text => {
    if (!isLong(text)) return text
    if (evidence.length > 0 && step.parts.some(part => observedIn(part) === text)) return words.t('as-expected-below')
    return cut(words.translateReason(text), longest).replace(/(?<=[,;]) [^,;]{0,60}…$/, ' …')
  })
  // “Confirmed by …” would only repeat the attestation.
  const isMereAnswer = attested && result === 'pass' && observed.length === 1
  const lines = isMereAnswer ? typedLines(attested.note) : observedOf({ ...step, observed: briefs }, words)
  return [
    ...lines.map(text => cut(text, 500)),
    attested && { text: words.translate(sayAttested(attested)), style: 'strong' },
  ]
}

function timeOf({ at }: StepResults, attempt: CaseAttempt | undefined): Line | undefined {
  return attempt && at !== undefined ? small(momentIn(attempt.run, at)) : undefined
}

function evidenceRows(step: StepResults, attempt: CaseAttempt | undefined, words: ReportWording): Cell[][] {
  return attempt ? judgedEvidence(step, attempt.run.folder, words).map(cell => [[], cell]) : []
}
