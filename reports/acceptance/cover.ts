// The first page: what was tested, the decision with its reasons, and the main figures.
import { sayMs } from '../../harness/time/duration.ts'
import { stableTarget } from '../ci/stable-names.ts'
import { clusterKindOf, type ClusterKind } from '../cluster-kind.ts'
import { sayDate, type Tone } from '../html/words.ts'
import { precise, withStart } from '../say.ts'
import type { PlanResults } from '../test-plan/results.ts'
import { lacking } from '../verdict/scope.ts'
import { orBlank, paragraph, small, type Block, type Cell } from './blocks.ts'
import type { Decision } from './decision.ts'
import { findingList, outOfScopeNote } from './findings.ts'
import { sayLateStarts } from './late-starts.ts'
import { whyNoFailure } from './no-failure.ts'
import { lostDataIn } from './objectives.ts'
import type { AcceptancePhrase } from './phrases.ts'
import { cut, type AcceptanceReport, type ReportWording } from './report.ts'
import { countingIn } from './runs.ts'

export function cover(report: AcceptanceReport): Block[] {
  const { details, runs, documents, logo, plan, words } = report
  const { t } = words
  const days = [...new Set(runs.map(({ report }) => report.startedAt.slice(0, 10)))]
  const targets = [...new Set(runs.map(({ report }) => stableTarget(report.target)))]
  return [
    {
      kind: 'title',
      above: details.title ?? t('acceptance-test-of-high-availability-cluster'),
      title: details.project ?? plan?.title ?? t('acceptance-report'),
      logo,
    },
    {
      kind: 'facts',
      columns: 2,
      facts: [
        [t('document'), orBlank(report.document)],
        [t('revision-status'), orBlank([details.revision, details.status].filter(Boolean).join(', '))],
        [t('customer'), orBlank(details.customer)],
        [t('supplier'), orBlank(details.supplier)],
        [t('contract'), orBlank(details.contract)],
        [t('site'), orBlank(details.site)],
        [t('product'), orBlank(details.product ?? runs[0]?.report.presentation.product)],
        [t('product-version'), versionOf(report)],
        [t('cluster-tested'), [targets.join(', ')]],
        [t('tested'), [days.length > 2 ? `${days[0]} – ${days.at(-1)}` : days.join(', ')]],
        [t('classification'), orBlank(details.classification)],
        ...(plan && details.project ? [[t('test-plan'), [plan.title]] satisfies [string, Cell]] : []),
      ],
    },
    { kind: 'verdict', tone: decisionTone(report), decision: decisionWords(report), lead: leadOf(report) },
    ...notice(report),
    ...findingList(report),
    ...figures(report),
    paragraph(
      ...sayLateStarts(
        countingIn(report.tested).map(({ scenario }) => scenario),
        words,
      ),
      ...whyNoFailure(report),
      ...outOfScopeNote(report),
      documents.length > 0 &&
        small(t('requirements-those', { documents: documents.map(({ title }) => title).join('; ') })),
    ),
    {
      kind: 'facts',
      columns: 1,
      facts: [
        [t('distribution'), orBlank(details.distribution?.join('; '))],
        [
          t('changes'),
          details.changes?.map(
            ({ revision, date, what, by }) => `${revision}, ${date}: ${what}${by ? ` (${by})` : ''}`,
          ) ?? [t('made', { date: sayDate(report.madeAt) })],
        ],
        [t('annex'), [t('annex-has')]],
      ],
    },
  ]
}

/** A version from details.yaml never hides the one that the cluster itself reported. */
function versionOf({ details, runs, words: { t } }: AcceptanceReport): Cell {
  const joined = (versions: string[]): string => cut([...new Set(versions)].join(', '))
  const reported = joined(runs.flatMap(({ report }) => report.productVersions))
  const builds = joined(runs.flatMap(({ report }) => report.versions.build ?? []))
  const version = details.version ?? (reported || builds)
  return [
    ...orBlank(version),
    reported !== '' && reported !== version && small(t('cluster-reports-version', { version: reported })),
    builds !== '' && builds !== version && small(t('build', { build: builds })),
  ]
}

const decisions: Record<
  Decision,
  { word: AcceptancePhrase; onTwin: AcceptancePhrase; tone: 'pass' | 'unknown' | 'fail' }
> = {
  accepted: { word: 'accepted', onTwin: 'accepted-on-twin', tone: 'pass' },
  'accepted with reservations': {
    word: 'accepted-with-reservations',
    onTwin: 'accepted-with-reservations-on-twin',
    tone: 'unknown',
  },
  refused: { word: 'refused', onTwin: 'refused-on-twin', tone: 'fail' },
}

export function decisionTone({ verdict }: AcceptanceReport): Tone {
  return decisions[verdict.decision].tone
}

export function decisionWords(report: AcceptanceReport): string {
  const { t } = report.words
  const { decision, twin } = report.verdict
  const { word, onTwin } = decisions[decision]
  if (twin === 'none') return t(word)
  const kinds = kindsIn(report)
  if (kinds.has('simulator'))
    return t(kinds.size === 1 ? 'decision-on-simulator' : 'in-part-on-simulator', { decision: t(word) })
  if (!kinds.has('twin'))
    return t(twin === 'all' ? 'decision-in-containers' : 'in-part-in-containers', { decision: t(word) })
  return twin === 'all' ? t(onTwin, { product: productOf(report) }) : t('in-part-on-twins', { decision: t(word) })
}

function kindsIn({ runs }: AcceptanceReport): Set<ClusterKind> {
  return new Set(runs.map(({ report }) => clusterKindOf(report.target)))
}

/** The product's name from details.yaml, or else from the runs. */
function productOf({ details, runs }: AcceptanceReport): string {
  const names = runs.map(({ report }) => report.presentation.product ?? stableTarget(report.target))
  return details.product ?? [...new Set(names)].join(', ')
}

/** `ssm-twin (R1, R3)`: the clusters of one kind. */
function ranOn({ runs }: AcceptanceReport, kind: ClusterKind): string {
  const those = runs.filter(({ report }) => clusterKindOf(report.target) === kind)
  return [...Map.groupBy(those, ({ report }) => stableTarget(report.target))]
    .map(([name, runs]) => `${name} (${runs.map(({ label }) => label).join(', ')})`)
    .join(', ')
}

/** What the cover says if some of the runs, or all of them, were on a kind of cluster. */
const notices: { kind: ClusterKind; some: AcceptancePhrase; all?: AcceptancePhrase }[] = [
  { kind: 'real', some: 'real-clusters' },
  { kind: 'containers', some: 'runs-in-containers', all: 'tests-ran-in-containers' },
  { kind: 'twin', some: 'twins-which-same-kind-of-software', all: 'tests-ran-on-twin-same-kind' },
  { kind: 'simulator', some: 'runs-on-simulator' },
]

/** A framed warning, unless all tests ran on real clusters. */
export function notice(report: AcceptanceReport): Block[] {
  const { t } = report.words
  const { twin } = report.verdict
  if (twin === 'none') return []
  const kinds = kindsIn(report)
  const line = {
    label: t(twin === 'all' ? 'this-no-acceptance-of-customer-cluster' : 'only-part-of-tests-ran'),
    text: notices
      .filter(({ kind }) => kinds.has(kind))
      .map(({ kind, some, all = some }) => t(kinds.size === 1 ? all : some, { runs: ranOn(report, kind) }))
      .join(' '),
  }
  return [{ kind: 'text', lines: [line], framed: true }]
}

function sayCases({ cases }: PlanResults, { t }: ReportWording): string {
  const passed = cases.filter(({ result }) => result === 'pass')
  const attested = passed.filter(one => one.attested).length
  const others = cases.filter(({ result }) => result === 'not applicable').length
  return [
    t('cases-passed', { passed: passed.length, all: cases.length }),
    ...(attested > 0 ? [t('cases-attested', { number: attested })] : []),
    ...(others > 0 ? [t('cases-not-applicable', { number: others })] : []),
  ].join(' ')
}

function leadOf({ tested, plan, verdict, words }: AcceptanceReport): string {
  const { t } = words
  const passed = tested.filter(({ decisive }) => decisive.scenario.ending === 'pass').length
  const kinds = new Set(verdict.findings.map(({ kind }) => kind))
  const { passed: checks, failed, undecided, notChecked } = verdict.scope
  const counted = [
    plan ? sayCases(plan, words) : t('scenarios-passed', { passed, all: tested.length }),
    t('checks-passed-failed-undecided-not-checked', {
      checks,
      failed,
      undecided,
      notChecked: lacking(notChecked).length,
    }),
  ].join(' ')
  if (verdict.decision !== 'refused') return counted
  if (kinds.has('not healed')) return `${t('not-everything-that-was-done')} ${counted}`
  if (kinds.has('broken') || kinds.has('failed case')) return `${t('cluster-broke-check')} ${counted}`
  if (kinds.has('incomplete')) return `${t('record-of-run-incomplete')} ${counted}`
  if (kinds.has('planted') || kinds.has('taken out')) return `${t('tests-were-changed-on-purpose')} ${counted}`
  if (kinds.has('not proven') || passed === 0) return `${t('nothing-was-seen-to-break-but')} ${counted}`
  return `${t('blocking-reservation-open')} ${counted}`
}

function figures(report: AcceptanceReport): Block[] {
  const { t } = report.words
  const counting = countingIn(report.tested).map(({ scenario }) => scenario)
  const [outage] = counting.flatMap(({ outages }) => outages).toSorted((a, b) => b.ms - a.ms)
  const data = lostDataIn(counting)
  const faults = counting.flatMap(({ faults }) => faults)
  const rows = report.verdict.requirements
  const share = <T>(all: T[], counts: (one: T) => unknown): string =>
    t('number-of-all', { number: all.filter(counts).length, all: all.length })
  const limit = (ms: number | undefined): string =>
    ms === undefined ? t('no-limit-stated') : t('limit-allowed', { limit: sayMs(ms) })
  const shown = [
    outage && {
      name: t('longest-time-without-service'),
      value: outage.ms === 0 ? t('none-seen') : precise(outage.ms),
      more: report.words.translate(withStart(limit(outage.boundMs), outage)),
    },
    data && {
      name: t('writes-lost'),
      value:
        data.lost === null ? t('not-read-back') : t('number-of-all', { number: data.lost, all: data.acknowledged }),
      more:
        data.limitMs > 0 && data.ms !== undefined
          ? t('data-loss-and-limit', { time: precise(data.ms), limit: sayMs(data.limitMs) })
          : undefined,
    },
    faults.length > 0 && { name: t('faults-undone'), value: share(faults, ({ phases }) => phases['proven-healed']) },
    rows.length > 0 && {
      name: t('statements-of-documents-proven'),
      value: share(rows, ({ outcome }) => outcome === 'pass'),
      more: t('number-not-tested', { number: rows.filter(({ outcome }) => outcome === undefined).length }),
    },
  ].filter(one => one !== undefined && one !== false)
  return shown.length === 0 ? [] : [{ kind: 'figures', figures: shown }]
}
