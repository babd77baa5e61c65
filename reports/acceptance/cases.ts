// A test plan on the pages to sign: a row for each case, then each case with its numbered steps, to tick off.
import type { CaseAttempt } from '../test-plan/attempts.ts'
import { hasRun, type CaseResults, type PlanResults } from '../test-plan/results.ts'
import type { StepResults } from '../test-plan/steps.ts'
import { caseName, resultTones, resultWords, sayAttested, type PlanResult } from '../test-plan/words.ts'
import { linesIn, small, subheading, type Block, type Cell, type Line } from './blocks.ts'
import { judgedEvidence } from './judged-evidence.ts'
import { sayPrimaries } from './primaries.ts'
import { cut, momentIn, sayReplaced, startOf, type ReportWording } from './report.ts'
import { observationsOf } from './results.ts'

const box: Cell = [{ text: '', style: 'box' }]

export function caseTable({ cases }: PlanResults, words: ReportWording): Block {
  const { t, translate } = words
  return {
    kind: 'table',
    columns: [
      [t('case'), 12],
      [t('test'), 34],
      [t('expected'), 32],
      [t('result'), 18],
      ['', 4],
    ],
    rows: cases.map(one => [
      [{ text: one.id, style: 'strong' }],
      [translate(one.title), small(reasonsOf(one, words)[0])],
      [one.expected],
      [
        resultLine(one.result, words),
        one.attested && small(t('with-attested-steps')),
        one.attempts.filter(hasRun).length > 1 &&
          small(t('number-of-attempts', { number: one.attempts.filter(hasRun).length })),
      ],
      box,
    ]),
  }
}

/** The steps are those of the attempt that counts. The annex has the steps of every attempt. */
export function caseRecord(one: CaseResults, words: ReportWording): Block[] {
  const { t, translate } = words
  const facts: [string, Cell][] = [
    [t('result'), [resultLine(one.result, words), ...reasonsOf(one, words)]],
    [t('expected'), [one.expected]],
    [t('seen'), [observedIn(one, words)]],
    [t('requirements'), [one.covers.join(', ')]],
    [t('attempts'), sayAttempts(one, words)],
  ]
  return [
    subheading(caseName({ id: one.id, title: translate(one.title) })),
    { kind: 'facts', columns: 1, facts: facts.filter(([, value]) => linesIn(value).length > 0) },
    ...(one.steps.length > 0 ? [stepTable(one, words)] : []),
  ]
}

/** The outages are the case's own, but writes and checks are counted for its whole chain. */
export function observedIn({ decisive }: CaseResults, words: ReportWording): string {
  if (!decisive || decisive.result === 'not run') return ''
  const { run, scenario, outages, chain } = decisive
  return [
    ...sayPrimaries(run, decisive, words),
    ...observationsOf({ ...scenario, outages }, words),
    ...(chain.length > 1 ? [words.t('judged-together', { cases: chain.join(', ') })] : []),
  ].join(' ')
}

/** Why the attempt does not count, or refers to another text of the case. */
export function remarkOn({ replaced, outdated }: CaseAttempt, words: ReportWording): string {
  return replaced ? sayReplaced(replaced, words) : outdated ? words.t('case-edited-since') : ''
}

/** One line for each attempt. The reasons of the one that counts are the case's own. */
export function sayAttempts({ attempts, decisive }: CaseResults, words: ReportWording): string[] {
  return attempts.map(attempt =>
    [
      `${attempt.run.label}, ${startOf(attempt.run, attempt.from)}`,
      words.translate(resultWords[attempt.result]),
      ...(hasRun(attempt) ? [attempt !== decisive && reasonsOf(attempt, words)[0], remarkOn(attempt, words)] : []),
    ]
      .filter(Boolean)
      .join(' · '),
  )
}

const mostReasons = 4

function reasonsOf({ reasons }: { reasons: string[] }, { t, translate }: ReportWording): string[] {
  const more = reasons.length - mostReasons
  return [
    ...reasons.slice(0, mostReasons).map(reason => cut(translate(reason), 400)),
    ...(more > 0 ? [t('and-more', { number: more })] : []),
  ]
}

function resultLine(result: PlanResult, { translate }: ReportWording): Line {
  return { tone: resultTones[result], text: translate(resultWords[result]) }
}

function stepTable({ id, steps, decisive }: CaseResults, words: ReportWording): Block {
  const { t } = words
  return {
    kind: 'table',
    columns: [
      ['', 4],
      [`${t('step')} (${id})`, 18],
      [t('expected'), 20],
      [t('seen'), 39],
      [t('result'), 15],
      ['', 4],
    ],
    rows: steps.flatMap(step => stepRows(step, decisive, words)),
  }
}

function stepRows(step: StepResults, attempt: CaseAttempt | undefined, words: ReportWording): Cell[][] {
  const { translate, translateReason } = words
  const { number, title, expected, observed, result, attested, at } = step
  const evidence = attempt ? judgedEvidence(step, attempt.run.folder, words) : []
  const row: Cell[] = [
    [{ text: String(number), style: 'strong' }],
    [translate(title)],
    expected.map(translateReason).map((text, index) => (index === 0 ? text : small(text))),
    [
      ...observed.map(text => cut(translateReason(text), 400)),
      attested && { text: translate(sayAttested(attested)), style: 'strong' },
    ],
    [resultLine(result, words), attempt && at !== undefined && small(momentIn(attempt.run, at))],
    box,
  ]
  return evidence.length > 0 ? [row, [[], evidence]] : [row]
}
