// What the signatories must know besides the results: deviations from a complete test, and open issues.
import { severities } from '../../harness/history/history.ts'
import { stableTarget } from '../ci/stable-names.ts'
import { resultWords, type PlanResult } from '../test-plan/words.ts'
import { lacking, notCheckedTitle } from '../verdict/scope.ts'
import { orBlank, paragraph, small, type Block, type Cell } from './blocks.ts'
import { attemptsByHand } from './by-hand.ts'
import { whyNoFailure } from './no-failure.ts'
import { severityPhrase } from './phrases.ts'
import { cut, momentIn, type AcceptanceReport } from './report.ts'
import { countingIn, type Attempt } from './runs.ts'
import { outOfScopeIn } from './out-of-scope.ts'
import { reservationsOf } from '../test-plan/reservations.ts'
import { findingLabels } from './findings.ts'

export function deviations(report: AcceptanceReport): Block[] {
  const { details, tested, plan, runs, verdict, words } = report
  const { scope, requirements } = verdict
  const { t, translate, translateReason } = words
  const plainReason = (why: string): string =>
    runs.reduce(
      (text, { report: { target } }) => text.replaceAll(target.name, stableTarget(target)),
      withoutAdvice(translateReason(why)),
    )
  const row = (what: string, which: string[], why: string): Cell[] => [
    [which.length === 0 ? what : `${what}: ${[...new Set(which)].join(', ')}`],
    [plainReason(why)],
    orBlank(undefined),
  ]
  /** One row for all that have the same reason. */
  const byReason = (what: string, all: { name: string; why: string }[]): Cell[][] =>
    [...Map.groupBy(all, ({ why }) => plainReason(why))].map(([why, those]) =>
      row(
        what,
        those.map(({ name }) => name),
        why,
      ),
    )
  const quoted = (title: string): string => t('quoted', { text: translate(title) })
  const skipped = tested.filter(({ decisive }) => decisive.scenario.ending === 'skipped')
  const byHand = attemptsByHand(plan).map(({ scenario }) => scenario)
  // On a generic cluster the reason is a key that the target file lacks, which means nothing to those who sign.
  const inBrief = (why: string, { run, scenario }: Attempt): string =>
    run.report.target.system === 'described' && !byHand.includes(scenario) ? t('not-in-test-setup') : why
  const outOfScope = outOfScopeIn(scope, runs)
  const notChecked = countingIn(tested).flatMap(attempt =>
    lacking(attempt.scenario.scope.notChecked)
      .filter(item => !outOfScope.includes(notCheckedTitle(item)))
      .map(item => ({
        name: quoted(notCheckedTitle(item)),
        why: inBrief(item.why, attempt),
      })),
  )
  // What the target file rules out is someone's decision. What the nature of a test rules out is no deviation.
  const ruledOut = countingIn(tested).flatMap(({ run, scenario }) => {
    const reasons = run.history.outline.find(event => event.type === 'run')?.target.notApplicable ?? {}
    return scenario.unseen.flatMap(({ name, title }) =>
      reasons[name] ? { name: quoted(title), why: reasons[name] } : [],
    )
  })
  const casesThatAre = (result: PlanResult): { name: string; why: string }[] =>
    (plan?.cases ?? [])
      .filter(one => one.result === result && !one.dropped)
      .map(({ id, reasons: [why = ''] }) => ({ name: id, why }))
  const untested = requirements
    .filter(({ outcome }) => outcome === undefined)
    .map(({ id, optional }) => ({ name: id, why: t(optional ? 'cannot-be-provoked' : 'not-fully-tested') }))
  const leftOut = runs.flatMap(({ report }) => report.leftOut).filter(({ id }) => !tested.some(one => one.id === id))
  const rows = [
    ...(details.deviations ?? []).map(({ text, reason, agreedBy }) => [[text], orBlank(reason), orBlank(agreedBy)]),
    ...runs.flatMap(({ label, report: { planted, without } }) => [
      ...planted.map(({ name, what }) => row(t('defect-planted-on-purpose'), [`${name} (${label})`], what)),
      ...without.map(check => row(t('check-taken-out-on-purpose'), [`${check} (${label})`], '')),
    ]),
    ...reservationsOf(plan?.cases ?? []).map(({ kind, about, why }) =>
      row(t(findingLabels[kind]), [translate(about)], cut(translate(why), 400)),
    ),
    ...byReason(t('cases-not-run'), casesThatAre('not run')),
    ...byReason(translate(resultWords['not applicable']), [...casesThatAre('not applicable'), ...ruledOut]),
    ...byReason(t('requirements-not-run'), untested),
    ...whyNoFailure(report).map(({ label, text }) => row(label, [], text)),
    ...byReason(
      t('not-tested'),
      skipped.map(({ title, decisive }) => ({ name: quoted(title), why: inBrief(decisive.scenario.why, decisive) })),
    ),
    ...byReason(t('not-checked'), notChecked),
    ...[...new Set(scope.caveats.map(caveat => plainReason(caveat.replace(/^less evidence: /, ''))))].map(caveat =>
      row(t('weaker-evidence'), [], caveat),
    ),
    ...byReason(
      t('not-part-of-these-runs'),
      leftOut.map(({ id, why }) => ({ name: id, why })),
    ),
  ]
  if (rows.length === 0) return [paragraph(t('none-known'), ...orBlank(undefined))]
  const columns: [string, number][] = [
    [t('deviation'), 45],
    [t('reason'), 42],
    [t('agreed'), 13],
  ]
  return [{ kind: 'table', columns, rows }]
}

/** Drops each “(add `key` to …)”, which is meant for the author of the target file. The annex keeps it. */
function withoutAdvice(reason: string): string {
  return reason.replaceAll(/ ?[(（][^()（）`]*`[^()（）]*[)）]/g, '')
}

const emptyRows = 2

export function openIssues({ reservations, runs, words: { t } }: AcceptanceReport): Block[] {
  const sorted = reservations.toSorted((a, b) => severities.indexOf(a.severity) - severities.indexOf(b.severity))
  const rows = sorted.map(({ text, who, run, t: at, severity, owner, due, closed }, index): Cell[] => {
    const of = runs.find(({ label }) => label === run)
    return [
      [String(index + 1)],
      [
        ...orBlank(text),
        small([who, of && `${of.label} ${momentIn(of, at ?? 0)}`].filter(Boolean).join(', ')),
        closed !== undefined && { tone: 'pass', text: `${t('closed')} ${closed}` },
      ],
      [t(severityPhrase[severity])],
      orBlank(owner),
      orBlank(due),
    ]
  })
  const empty = Array.from({ length: emptyRows }, (_, index): Cell[] => [
    [String(rows.length + index + 1)],
    ...Array.from({ length: 4 }, () => orBlank(undefined)),
  ])
  return [
    {
      kind: 'table',
      columns: [
        ['', 4],
        [t('reservation'), 45],
        [t('severity'), 15],
        [t('fixed'), 19],
        [t('until'), 17],
      ],
      rows: [...rows, ...empty],
    },
    paragraph(small(t('blocking-to-be-fixed-before-cluster'))),
  ]
}
