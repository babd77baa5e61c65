// The recovery objectives on the pages to sign: RTO and RPO against their limits, and a timeline.
import { setByOutage, setByPreset, setByScenario, setByTarget } from '../../harness/scenario/scenario.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { html } from '../html/markup.ts'
import { checkWords } from '../html/words.ts'
import { precise } from '../say.ts'
import { paragraph, small, type Block, type Cell } from './blocks.ts'
import { sayLateStarts } from './late-starts.ts'
import { timeline } from './chart.ts'
import { isOfWrites, lostDataIn, recoveryTimesIn, type RecoveryTime, type Result } from './objectives.ts'
import type { AcceptancePhrase } from './phrases.ts'
import { cut, type AcceptanceReport, type ReportWording } from './report.ts'
import { sayLoss } from './results.ts'
import { countingIn, type Attempt } from './runs.ts'

/** Every other limit is built into Haywire. */
const limitSources = new Map<string, AcceptancePhrase>([
  [setByTarget, 'limit-of-target'],
  [setByOutage, 'limit-of-target'],
  [setByPreset, 'limit-of-preset'],
  [setByScenario, 'limit-of-case'],
])

export function objectiveTable({ tested, words }: AcceptanceReport): Block[] {
  const { t, translate } = words
  const scenarios = countingIn(tested).map(({ scenario }) => scenario)
  const resultCell = (result: Result, otherwise: string): Cell => [
    { tone: result, text: result === 'none' ? otherwise : translate(checkWords[result]) },
  ]
  const rto: Cell = [{ text: t('rto'), style: 'strong' }]
  const rpo: Cell = [{ text: t('rpo'), style: 'strong' }]
  const notMeasured = [['–'], [t('not-measured')], resultCell('none', t('not-checked'))]
  const measured = recoveryTimesIn(scenarios)
  const times = measured.map(({ outage, result, graceful, limitSource }): Cell[] => [
    [...rto, small(t(isOfWrites(outage) ? 'for-writes' : 'for-reads')), graceful && small(t('planned-not-failure'))],
    [
      outage.boundMs === undefined ? t('no-limit-stated') : sayMs(outage.boundMs),
      limitSource && small(t(limitSources.get(limitSource) ?? 'limit-of-haywire')),
    ],
    [
      outage.ms === 0
        ? { text: t('none-seen'), style: 'strong' }
        : { label: precise(outage.ms), text: `± ${precise(outage.errorMs)}` },
      small(t('after-fault', { fault: cut(translate(outage.title), 120) })),
      outage.countedFrom !== undefined && small(t('counted-from-when', { what: translate(outage.countedFrom) })),
    ],
    resultCell(result, t('not-checked')),
  ])
  const longestMs = Math.max(0, ...scenarios.flatMap(({ outages }) => outages.map(({ ms }) => ms)))
  const exceedsLongest = measured.some(({ outage }) => outage.ms > longestMs)
  const data = lostDataIn(scenarios)
  const loss: Cell[] | undefined = data && [
    [data.limitMs === 0 ? t('no-loss') : sayMs(data.limitMs)],
    [
      data.ms !== undefined && { text: data.lost === 0 ? t('no-loss') : precise(data.ms), style: 'strong' },
      sayLoss(data, words),
    ],
    resultCell(data.result, t('not-checked')),
  ]
  return [
    {
      kind: 'table',
      columns: [
        [t('objective'), 27],
        [t('limit'), 19],
        [t('measured'), 39],
        [t('result'), 15],
      ],
      rows: [...(times.length > 0 ? times : [[rto, ...notMeasured]]), [rpo, ...(loss ?? notMeasured)]],
    },
    paragraph(
      small(t('rto-explained')),
      ...sayLateStarts(scenarios, words).map(small),
      exceedsLongest && small(t('longest-explained')),
      small(t('rpo-explained')),
      builtInLimits(measured, words).length > 0 && small(t('own-limit-explained')),
    ),
  ]
}

/** How each of Haywire's own limits is calculated, for the annex. */
export function builtInLimits(times: RecoveryTime[], { t }: ReportWording): string[] {
  const lines = times.flatMap(({ outage: { boundMs }, limitSource: source }) =>
    boundMs !== undefined && source && !limitSources.has(source)
      ? t('limit-basis', { limit: sayMs(boundMs), source })
      : [],
  )
  return [...new Set(lines)]
}

/** The timeline of the test with the longest outage. */
export function longestOutageChart({ tested, words }: AcceptanceReport): Block[] {
  const longest = ({ scenario }: Attempt): number => Math.max(-1, ...scenario.outages.map(({ ms }) => ms))
  const [attempt] = countingIn(tested).toSorted((a, b) => longest(b) - longest(a))
  const chart = attempt && longest(attempt) >= 0 && timeline(attempt.scenario, attempt.run, words)
  if (!chart) return []
  const faults = attempt.scenario.faults.map(({ title }, index) => `${index + 1}. ${words.translate(title)}`)
  const markup = html`<h3>${words.t('timeline-of-longest')}</h3>${chart}<small>${cut(faults.join('; '), 600)}</small>`
  return [{ kind: 'chart', markup }]
}
