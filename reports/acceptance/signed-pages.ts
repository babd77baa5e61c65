// The pages to sign: the decision, the system with its objectives, the tests, and the signatures.
import { stableTarget } from '../ci/stable-names.ts'
import { clusterKindOf } from '../cluster-kind.ts'
import {
  closingHeading,
  heading,
  orBlank,
  pageHeading,
  paragraph,
  small,
  subheading,
  type Block,
  type Cell,
} from './blocks.ts'
import { caseRecord, caseTable } from './cases.ts'
import { cover, decisionTone, decisionWords } from './cover.ts'
import { matrixTable } from './matrix.ts'
import { longestOutageChart, objectiveTable } from './objective-table.ts'
import { deviations, openIssues } from './open-points.ts'
import type { AcceptanceReport } from './report.ts'
import { checkList, testTable } from './results.ts'
import { outOfScopeIn } from './out-of-scope.ts'
import { remainingChanges } from './remaining-changes.ts'
import { casesRunBy } from '../test-plan/places.ts'
import { sayExemption } from '../../harness/scenario/exemption.ts'

export function signedPages(report: AcceptanceReport): Block[] {
  const { details, plan, words } = report
  const { t } = words
  return [
    ...cover(report),
    pageHeading(t('purpose-and-scope')),
    facts([
      [t('purpose'), details.purpose],
      [t('scope'), details.scope],
      [t('not-in-scope'), notInScope(report)],
      [t('references'), details.references],
      [t('backup'), details.backup],
      [t('agreed-time'), details.window],
      [t('way-back'), details.rollback],
    ]),
    heading(t('system-under-test')),
    ...clusters(report),
    heading(t('recovery-objectives')),
    ...objectiveTable(report),
    ...longestOutageChart(report),
    ...results(report),
    subheading(t('what-had-to-hold')),
    ...checkList(report),
    ...exemptions(report),
    ...(plan ? [heading(t('cases-and-steps')), ...plan.cases.flatMap(one => caseRecord(one, words))] : []),
    heading(t('deviations')),
    ...deviations(report),
    ...remainingChanges(report),
    closingHeading(t('reservations')),
    ...openIssues(report),
    subheading(t('conditions-of-use-and-what')),
    facts([
      [t('conditions'), details.conditions],
      [t('handed-over'), details.handedOver],
    ]),
    heading(t('signatures')),
    ...signatures(report),
    subheading(t('what-signed')),
    ...digest(report),
  ]
}

function notInScope({ details, verdict, runs, words }: AcceptanceReport): string | string[] | undefined {
  const { t, translate } = words
  const checks = outOfScopeIn(verdict.scope, runs).map(title => t('quoted', { text: translate(title) }))
  if (checks.length === 0) return details.outOfScope
  return [details.outOfScope ?? [], t('checks-out-of-scope', { checks: checks.join(', ') })].flat()
}

/** One row for each phase and reason. The annex names them for each test. */
function exemptions({ verdict, plan, words: { t, translate, translateReason } }: AcceptanceReport): Block[] {
  const casesOf = (those: { scenario?: string }[]): string =>
    [...new Set(those.flatMap(({ scenario = '' }) => casesRunBy(scenario, plan)))].join(', ')
  const rows = Array.from(Map.groupBy(verdict.scope.exemptions ?? [], sayExemption), ([when, those]) => [
    [[...new Set(those.map(({ title }) => translate(title)))].join(', ')],
    [[casesOf(those), translateReason(when)].filter(Boolean).join(': ')],
  ])
  const columns: [string, number][] = [
    [t('check'), 50],
    [t('not-checked'), 50],
  ]
  return rows.length > 0 ? [subheading(t('exemptions')), { kind: 'table', columns, rows }] : []
}

function results(report: AcceptanceReport): Block[] {
  const { plan, tested, words } = report
  const { t } = words
  if (!plan) return [heading(t('test-results')), testTable(report)]
  return [
    heading(t('test-results')),
    caseTable(plan, words),
    ...(tested.some(({ isCase }) => !isCase) ? [subheading(t('tests-outside-plan')), testTable(report)] : []),
    ...(plan.requirements.length > 0 ? [subheading(t('matrix-of-documents-statements')), matrixTable(report)] : []),
  ]
}

function facts(given: [string, string | string[] | undefined][]): Block {
  return { kind: 'facts', columns: 1, facts: given.map(([name, value]) => [name, orBlank(value)]) }
}

const clusterKinds = {
  simulator: 'simulator',
  twin: 'twin-in-containers',
  containers: 'in-containers',
  real: 'real-cluster',
} as const

/** Twins of one kind differ only in their suffixes and addresses, so the last one stands for all. */
function clusters({ runs, details, words: { t } }: AcceptanceReport): Block[] {
  const targets = new Map(
    runs.map(({ report: { target } }) => [
      target.twin ? [stableTarget(target), ...target.nodes.map(({ name }) => name)].join() : JSON.stringify(target),
      target,
    ]),
  )
  return [...targets.values()].flatMap((target): Block[] => [
    subheading(`${stableTarget(target)} (${t(clusterKinds[clusterKindOf(target)])})`),
    paragraph(
      target.endpoints.length > 0 &&
        `${t('clients-come')} ${target.endpoints.map(({ name, address }) => `${address} (${name})`).join(', ')}`,
    ),
    {
      kind: 'table',
      columns: [
        [t('node'), 20],
        [t('addresses'), 42],
        [t('serial-number'), 19],
        [t('place'), 19],
      ],
      rows: target.nodes.map(({ name, addresses }) => [
        [name],
        [
          Object.entries(addresses)
            .map(([network, address]) => `${address} (${network})`)
            .join(', '),
        ],
        orBlank(details.nodes?.[name]?.serial),
        orBlank(details.nodes?.[name]?.place),
      ]),
    },
  ])
}

function signatures(report: AcceptanceReport): Block[] {
  const { t } = report.words
  const people = report.details.people ?? [{ role: t('customer') }, { role: t('supplier') }, { role: t('witness') }]
  return [
    paragraph(
      t('by-rules-of-this-report-what'),
      { tone: decisionTone(report), text: decisionWords(report), style: 'strong' },
      t('those-who-sign-have-decided'),
    ),
    { kind: 'choices', choices: [t('accepted'), t('accepted-with-reservations'), t('refused')] },
    {
      kind: 'table',
      look: 'signing',
      columns: [
        [t('role'), 18],
        [t('name-company'), 30],
        [t('date'), 16],
        [t('signature'), 36],
      ],
      rows: people.map(({ role, name, company }): Cell[] => [
        [{ text: role, style: 'strong' }],
        [name, small(company)],
        [],
        [],
      ]),
    },
  ]
}

function digest({ fingerprint, words: { t } }: AcceptanceReport): Block[] {
  return [
    paragraph(t('digest-covers')),
    { kind: 'digest' },
    paragraph(
      t(fingerprint === undefined ? 'no-key-has-signed-this-report' : 'signed-with-ed25519-key-whose-public'),
      fingerprint !== undefined && { text: fingerprint, style: 'mono' },
      `${t('checked')} haywire verify REPORT --digest DIGEST${fingerprint === undefined ? '' : ' --public-key KEY'}`,
      t('digest-does-not-cover'),
    ),
  ]
}
