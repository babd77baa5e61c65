// The annex's sections about the cluster: the runs on it, its state before the first fault, and after the tests.
import { worst } from '../../harness/check.ts'
import { Exhibits } from '../evidence.ts'
import { html, type Markup } from '../html/markup.ts'
import { checkWords, sayDate, sayLength } from '../html/words.ts'
import { precise } from '../say.ts'
import { checkHeading, whyNotPassed, sign, paperTable, type AcceptanceReport, type ReportWording } from './report.ts'
import { exhibits } from './exhibits.ts'
import type { AcceptanceRun } from './runs.ts'

export function runTable({ runs }: AcceptanceReport, words: ReportWording): Markup {
  const { t } = words
  return html`${paperTable(
    'plain',
    [
      [t('run'), 7],
      [t('begun'), 15],
      [t('length'), 12],
      [t('cluster-tested'), 18],
      [t('versions'), 32],
      [t('seed'), 16],
    ],
    runs.map(
      ({ label, report, retake }) =>
        html`<tr><td>${label}${retake && html`<small>${t('rerun')}</small>`}</td>
<td>${sayDate(report.startedAt)}</td><td>${sayLength(report.lengthMs)}</td><td>${report.target.name}</td>
<td>${Object.entries(report.versions)
          .map(([name, version]) => `${name} ${version}`)
          .join(', ')}</td><td class="mono">${String(report.seed)}</td></tr>`,
    ),
  )}
<p>${t('times-in-utc-each-measured-time')}</p>
${configurations(runs, words)}`
}

/** The product's configuration before the first fault, once for each cluster. */
function configurations(runs: AcceptanceRun[], words: ReportWording): Markup[] {
  const clusters = new Map(runs.toReversed().map(run => [run.report.target.name, run]))
  return [...clusters].flatMap(([name, { folder }]) => {
    const files = new Exhibits(folder)
    const title = `${words.t('product-own-configuration-before-first-fault')}: ${name}`
    return files.resolve('configuration.txt') === undefined
      ? []
      : exhibits(
          [files.read({ title, path: 'configuration.txt', contentType: 'text/plain', isJudgedWhole: true })],
          words,
        )
  })
}

export function entryCriteria({ runs }: AcceptanceReport, words: ReportWording): Markup {
  const { t, translate } = words
  const steady = runs.flatMap(run =>
    run.report.scenarios.flatMap(({ stages }) => {
      const [first] = stages
      const steps = first?.stage === 'steady' ? first.steps : []
      const firstOfPlan = steps.find(({ planStep }) => planStep)?.from ?? Infinity
      return steps.filter(({ from }) => from < firstOfPlan).map(step => ({ run, step }))
    }),
  )
  const asked = steady.flatMap(({ run, step: { title, outcome } }) => (outcome ? { run, title, outcome } : []))
  const groups = [...Map.groupBy(asked, ({ title }) => title)]
  const saved = runs.filter(({ folder }) => new Exhibits(folder).resolve('configuration.txt') !== undefined)
  return html`${paperTable(
    'plain',
    [
      [t('before-first-fault'), 62],
      [t('result'), 26],
      [t('run'), 12],
    ],
    [
      ...runs.flatMap(run => steadyRow(run, words)),
      ...groups.map(([title, those]) => {
        const outcome = worst(those.map(one => one.outcome))
        return html`<tr><td>${translate(title)}</td><td>${sign(outcome, translate(checkWords[outcome]))}</td>
<td>${labels(those.map(({ run }) => run))}</td></tr>`
      }),
      ...(saved.length > 0
        ? [
            html`<tr><td>${t('product-configuration-written-down')}</td>
<td>${sign('pass', t('yes'))}</td><td>${labels(saved)}</td></tr>`,
          ]
        : []),
    ],
  )}`
}

/** A scenario begins only once the cluster has looked healthy. */
function steadyRow({ history, label }: AcceptanceRun, { t, translate }: ReportWording): Markup[] {
  const took = history.outline.flatMap(event =>
    event.type === 'scenario' && event.steadyMs !== undefined ? event.steadyMs : [],
  )
  if (took.length === 0) return []
  return [
    html`<tr><td>${t('cluster-healthy-before-each-scenario')}</td><td>${sign('pass', translate(checkWords.pass))}<small>${t('seen-at-latest-after', { time: precise(Math.max(...took)) })}</small></td><td>${label}</td></tr>`,
  ]
}

function labels(runs: Pick<AcceptanceRun, 'label'>[]): string {
  return [...new Set(runs.map(({ label }) => label))].join(', ')
}

export function leakedStateSection({ runs }: AcceptanceReport, words: ReportWording): Markup {
  const { t, translate } = words
  const checks = runs.flatMap(({ label, report }) =>
    report.scenarios.flatMap(scenario =>
      scenario.checks.filter(({ finalState }) => finalState).map(check => ({ label, check })),
    ),
  )
  const groups = [
    ...Map.groupBy(checks, ({ check }) => `${check.name} ${check.verdict === 'pass' || check.told}`).values(),
  ]
  const open = runs.flatMap(({ label, report }) =>
    report.scenarios.flatMap(({ faults }) =>
      faults
        .filter(({ phases }) => phases.requested && !phases['proven-healed'])
        .map(({ title }) => `${label}: ${translate(title)}`),
    ),
  )
  return html`${open.length > 0 && html`<p><b>${t('not-healed-list')}</b></p><ul>${open.map(title => html`<li>${title}</li>`)}</ul>`}
${
  groups.length > 0
    ? paperTable(
        'plain',
        [
          [t('after-last-fault'), 70],
          [t('result'), 18],
          [t('run'), 12],
        ],
        groups.flatMap(those => {
          const check = those[0]?.check
          return check
            ? html`<tr><td>${checkHeading(check, words)}${whyNotPassed(check, words)}</td><td>${sign(check.verdict, translate(checkWords[check.verdict]))}</td><td>${labels(those)}</td></tr>`
            : []
        }),
      )
    : html`<p>${t('runs-do-not-say-what')}</p>`
}`
}
