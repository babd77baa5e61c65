// The results as the tables of a spreadsheet: the verdict, each case or scenario, its steps, and the requirements.
import { sayTested } from '../cluster-kind.ts'
import { checkWords } from '../html/words.ts'
import type { PlanResults } from '../test-plan/results.ts'
import type { StepResults } from '../test-plan/steps.ts'
import { quotedEvidence } from '../evidence.ts'
import { resultWords } from '../test-plan/words.ts'
import { scenarioStepsOf, stepNumber } from '../test-plan/scenario-steps.ts'
import { linesIn, type Cell, type Table } from './blocks.ts'
import { observedIn, remarkOn, sayAttempts } from './cases.ts'
import { decisionWords } from './cover.ts'
import { findingLine, outOfScopeNote } from './findings.ts'
import { matrixTable } from './matrix.ts'
import { scenarioLabel, startOf, type AcceptanceReport, type ReportWording } from './report.ts'
import { expectedOf, observedOf } from './step-words.ts'
import { testTable } from './results.ts'
import type { Sheet } from './sheet-layout.ts'
import { changeTable } from './remaining-changes.ts'

export function sheetsOf(report: AcceptanceReport, digest: string): Sheet[] {
  const { plan, words } = report
  const { t } = words
  const hasScenarios = !plan || report.tested.some(({ isCase }) => !isCase)
  return [
    summary(report, digest),
    ...(plan ? [cases(plan, words), caseSteps(plan, words)] : []),
    ...(hasScenarios ? [fromTable(t('test-results'), testTable(report)), scenarioSteps(report)] : []),
    fromTable(t('requirements'), matrixTable(report)),
    fromTable(t('remaining-changes'), changeTable(report)),
  ].filter(({ rows }) => rows.length > 0)
}

function summary(report: AcceptanceReport, digest: string): Sheet {
  const { document, plan, runs, verdict, words } = report
  const { t } = words
  return {
    name: t('result'),
    columns: [
      [t('document'), 20],
      [`${document} · ${t('editable-copy')}`, 110],
    ],
    rows: [
      ...(plan ? [[t('test-plan'), plan.title]] : []),
      [t('result'), decisionWords(report)],
      ...verdict.findings.map(finding => [t('reason'), findingLine(finding, words)]),
      ...outOfScopeNote(report).map(({ label, text }) => [label, text]),
      ...runs.map(run => [`${t('run')} ${run.label}`, `${run.path}: ${sayTested(run.report)}`]),
      [t('what-signed'), digest],
    ],
  }
}

function cases(plan: PlanResults, words: ReportWording): Sheet {
  const { t, translate } = words
  return {
    name: t('cases'),
    columns: [
      [t('case'), 10],
      [t('test'), 36],
      [t('result'), 15],
      [t('expected'), 40],
      [t('seen'), 50],
      [t('reason'), 40],
      [t('attested-by'), 16],
      [t('requirements'), 16],
      [t('attempts'), 36],
      ...(plan.cases.some(one => one.preconditions) ? [[t('preconditions'), 40] as [string, number]] : []),
    ],
    rows: plan.cases.map(one => [
      one.id,
      translate(one.title),
      translate(resultWords[one.result]),
      one.expected,
      observedIn(one, words),
      one.reasons.map(translate),
      [...new Set(one.steps.flatMap(({ attested }) => attested?.by ?? []))],
      one.covers,
      sayAttempts(one, words),
      one.preconditions,
    ]),
  }
}

function stepColumns({ t }: ReportWording): Sheet['columns'] {
  return [
    [t('step'), 7],
    [t('test'), 36],
    [t('result'), 15],
    [t('expected'), 40],
    [t('seen'), 50],
    [t('evidence'), 70],
  ]
}

/** The steps of every attempt. A case without an attempt lists them as planned. */
function caseSteps(plan: PlanResults, words: ReportWording): Sheet {
  const { t, translate } = words
  return {
    name: t('steps'),
    columns: [
      [t('case'), 10],
      [t('run'), 7],
      ...stepColumns(words),
      [t('attested-by'), 16],
      [t('note'), 30],
      [t('time'), 24],
    ],
    rows: plan.cases.flatMap(one =>
      [...one.attempts, ...(one.decisive ? [] : [undefined])].flatMap(attempt =>
        (attempt?.steps.length === 0 ? scenarioStepsOf(attempt.scenario) : (attempt ?? one).steps).map(step => [
          one.id,
          attempt?.run.label,
          step.number || undefined,
          translate(step.title),
          translate(resultWords[step.result]),
          expectedOf(step, words),
          observedOf(step, words),
          attempt && evidenceOf(step, attempt.run.folder),
          step.attested?.by,
          [step.attested?.note, attempt && remarkOn(attempt, words)].flatMap(text => text || []),
          attempt && step.at !== undefined ? startOf(attempt.run, step.at) : undefined,
        ]),
      ),
    ),
  }
}

/** Of a passed step, only what was judged: the annex lists everything else that it read. */
function evidenceOf({ evidence, result }: StepResults, folder: string): string[] {
  if (result !== 'pass') return quotedEvidence(evidence, folder)
  const pictures = evidence.filter(({ contentType }) => contentType.startsWith('image/'))
  return quotedEvidence(pictures.length > 0 ? pictures : evidence.filter(({ judgedLines }) => judgedLines), folder)
}

function scenarioSteps({ tested, words }: AcceptanceReport): Sheet {
  const { t, translate, translateReason } = words
  return {
    name: t('procedure'),
    columns: [[t('scenario'), 10], ...stepColumns(words), [t('attested-by'), 16], [t('requirements'), 16]],
    rows: tested
      .filter(({ isCase }) => !isCase)
      .flatMap(({ decisive: { run, scenario } }, index) =>
        scenario.stages
          .flatMap(({ steps }) => steps)
          .map(({ step, title, outcome, expected = '', observed = '', evidence, attested, rows }) => [
            scenarioLabel(index),
            stepNumber(step),
            translate(title),
            outcome && translate(checkWords[outcome]),
            translateReason(expected),
            translateReason(observed),
            quotedEvidence(evidence, run.folder),
            attested?.by,
            rows,
          ]),
      ),
  }
}

function fromTable(name: string, { columns, rows }: Table): Sheet {
  const textsOf = (cell: Cell): string[] => linesIn(cell).map(({ text }) => text)
  return {
    name,
    columns: columns.map(([head, percent]) => [head, percent * 1.5]),
    rows: rows.map(row => row.map(textsOf)),
  }
}
