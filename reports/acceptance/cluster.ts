// The sections about the cluster: what was tested, its state before the first fault, and its state after the tests.
import { worst } from '../../harness/check.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import { html, type Markup } from '../html/markup.ts'
import { checkWords, sayDate, sayLength } from '../html/words.ts'
import { precise } from '../say.ts'
import {
  fact,
  textOrBlank,
  list,
  checkHeading,
  whyNotPassed,
  sign,
  paperTable,
  type AcceptanceReport,
  type ReportWording,
} from './report.ts'
import { exhibits } from './exhibits.ts'
import type { AcceptanceRun } from './runs.ts'

export function purpose({ details }: AcceptanceReport, { t }: ReportWording): Markup {
  return html`<dl class="wide">${fact(t('purpose'), textOrBlank(details.purpose))}${fact(t('scope'), textOrBlank(details.scope))}${fact(t('not-in-scope'), textOrBlank(details.outOfScope))}${fact(t('references'), list(details.references))}</dl>`
}

const clusterKinds = { twin: 'twin-in-containers', containers: 'in-containers', real: 'real-cluster' } as const

export function system({ runs, details }: AcceptanceReport, words: ReportWording): Markup {
  const { t } = words
  const clusters = [...new Map(runs.map(({ report }) => [JSON.stringify(report.target), report])).values()]
  return html`${clusters.map(
    ({ target }) => html`<h3>${target.name} (${t(clusterKinds[clusterKindOf(target)])})</h3>
${target.doors.length > 0 && html`<p>${t('clients-come')} ${target.doors.map(({ name, address }, index) => html`${index > 0 && ', '}${name} <span class="mono">${address}</span>`)}</p>`}
${paperTable(
  'plain',
  [
    [t('node'), 20],
    [t('addresses'), 42],
    [t('serial-number'), 19],
    [t('place'), 19],
  ],
  target.nodes.map(
    ({ name, addresses }) =>
      html`<tr><td>${name}</td><td>${Object.entries(addresses).map(([network, address]) => html`<span class="pairs">${network} <span class="mono">${address}</span></span>`)}</td><td>${textOrBlank(details.nodes?.[name]?.serial)}</td><td>${textOrBlank(details.nodes?.[name]?.place)}</td></tr>`,
  ),
)}`,
  )}
${configurations(runs, words)}
${paperTable(
  'plain',
  [
    [t('run'), 7],
    [t('begun'), 15],
    [t('length'), 12],
    [t('versions'), 50],
    [t('seed'), 16],
  ],
  runs.map(
    ({ label, report, retake }) =>
      html`<tr><td>${label}${retake && html`<small>${t('rerun')}</small>`}</td><td>${sayDate(report.startedAt)}</td><td>${sayLength(report.lengthMs)}</td><td>${Object.entries(
        report.versions,
      )
        .map(([name, version]) => `${name} ${version}`)
        .join(', ')}</td><td class="mono">${String(report.seed)}</td></tr>`,
  ),
)}
<p>${t('times-in-utc-each-measured-time')}</p>`
}

/** The product's configuration before the first fault, once for each cluster. */
function configurations(runs: AcceptanceRun[], words: ReportWording): Markup[] {
  const clusters = new Map(runs.toReversed().map(run => [run.report.target.name, run]))
  return [...clusters].flatMap(([name, { exhibits: files }]) => {
    const title = `${words.t('product-own-configuration-before-first-fault')}: ${name}`
    return files.resolve('configuration.txt') === undefined
      ? []
      : exhibits([files.read({ title, path: 'configuration.txt', contentType: 'text/plain' })], words)
  })
}

export function entryCriteria({ runs, details }: AcceptanceReport, words: ReportWording): Markup {
  const { t, translate } = words
  const steady = runs.flatMap(run =>
    run.report.scenarios.flatMap(({ stages }) => {
      const [first] = stages
      return first?.stage === 'steady' ? first.steps.map(step => ({ run, step })) : []
    }),
  )
  const asked = steady.flatMap(({ run, step: { title, outcome } }) => (outcome ? { run, title, outcome } : []))
  const groups = [...Map.groupBy(asked, ({ title }) => title)]
  const saved = runs.filter(({ exhibits }) => exhibits.resolve('configuration.txt') !== undefined)
  return html`<dl class="wide">${fact(t('backup'), textOrBlank(details.backup))}${fact(t('agreed-time'), textOrBlank(details.window))}${fact(t('way-back'), textOrBlank(details.rollback))}</dl>
${paperTable(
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
      return html`<tr><td>${translate(title)}</td><td>${sign(outcome, translate(checkWords[outcome]))}</td><td>${labels(those.map(({ run }) => run))}</td></tr>`
    }),
    ...(saved.length > 0
      ? [
          html`<tr><td>${t('product-configuration-written-down')}</td><td>${sign('pass', t('yes'))}</td><td>${labels(saved)}</td></tr>`,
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

/** The checks that judge the final state of the cluster. */
const afterwards = [
  'every-fault-proven-and-healed',
  'nothing-left-behind',
  'cluster-converges',
  'shows-the-same-as-before',
]

export function leakedStateSection({ runs }: AcceptanceReport, words: ReportWording): Markup {
  const { t, translate } = words
  const checks = runs.flatMap(({ label, report }) =>
    report.scenarios.flatMap(scenario =>
      scenario.checks.filter(({ name }) => afterwards.includes(name)).map(check => ({ label, check })),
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
