// A test plan on the pages to sign: a row for each case, then each case with its numbered steps, to tick off.
import type { CaseAttempt } from '../test-plan/attempts.ts'
import { hasRun, type CaseResults, type PlanResults } from '../test-plan/results.ts'
import { caseName, resultWords } from '../test-plan/words.ts'
import { box, linesIn, small, subheading, typedLines, type Block, type Cell } from './blocks.ts'
import { caseSteps, resultLine } from './case-steps.ts'
import { sayPrimaries } from './primaries.ts'
import { cut, sayReplaced, startOf, type ReportWording } from './report.ts'
import { observationsOf } from './results.ts'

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
      one.expected ? typedLines(one.expected) : [one.steps.length > 0 && small(t('see-steps'))],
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
  const result = resultLine(one.result, words)
  const only = one.attempts.length === 1 && one.decisive && !remarkOn(one.decisive, words) && one.decisive
  const facts: [string, Cell][] = [
    [t('result'), [only ? { ...result, text: `${result.text} · ${sayWhen(only)}` } : result, ...reasonsOf(one, words)]],
    [t('preconditions'), typedLines(one.preconditions)],
    [t('expected'), typedLines(one.expected)],
    [t('seen'), [observedIn(one, words)]],
    [t('requirements'), [one.covers.join(', ')]],
    [t('attempts'), only ? [] : sayAttempts(one, words)],
  ]
  return [
    subheading(caseName({ id: one.id, title: translate(one.title) })),
    { kind: 'facts', columns: 1, facts: facts.filter(([, value]) => linesIn(value).length > 0) },
    ...caseSteps(one, words),
  ]
}

/** The outages are the case's own, but writes and checks are counted for its whole chain. */
export function observedIn({ decisive }: CaseResults, words: ReportWording): string {
  if (!decisive || decisive.result === 'not run') return ''
  const { run, scenario, outages, chain, planned } = decisive
  // Its only check is that its steps passed.
  if (planned.byHand) return sayPrimaries(run, decisive, words).join(' ')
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
      sayWhen(attempt),
      words.translate(resultWords[attempt.result]),
      ...(hasRun(attempt) ? [attempt !== decisive && reasonsOf(attempt, words)[0], remarkOn(attempt, words)] : []),
    ]
      .filter(Boolean)
      .join(' · '),
  )
}

function sayWhen({ run, from }: CaseAttempt): string {
  return `${run.label}, ${startOf(run, from)}`
}

const mostReasons = 4

function reasonsOf({ reasons }: { reasons: string[] }, { t, translate }: ReportWording): string[] {
  const more = reasons.length - mostReasons
  return [
    ...reasons.slice(0, mostReasons).map(reason => cut(translate(reason), 400)),
    ...(more > 0 ? [t('and-more', { number: more })] : []),
  ]
}
