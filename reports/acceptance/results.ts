// The results on the pages to sign: a row for each test in plain sentences, and the checks.
import { worst } from '../../harness/check.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { checkWords, endingWords } from '../html/words.ts'
import type { ScenarioReport } from '../model.ts'
import { precise } from '../say.ts'
import { byCause, byImportance } from '../verdict/topics.ts'
import { paragraph, small, type Block, type Cell, type Table } from './blocks.ts'
import { countingChecks, shortfallOf } from './decision.ts'
import { sayLateStarts } from './late-starts.ts'
import { leadingRecoveryTime, lostDataIn, type LostData } from './objectives.ts'
import { keptItsPrimary, sayPrimaries } from './primaries.ts'
import { sayChecks, sayShortfall, scenarioLabel, type AcceptanceReport, type ReportWording } from './report.ts'
import { countingIn } from './runs.ts'

/** Each row shows the attempt that counts. The annex has the others. */
export function testTable({ tested, words }: AcceptanceReport): Table {
  const { t, translate } = words
  return {
    kind: 'table',
    columns: [
      ['', 5],
      [t('test'), 24],
      [t('expected'), 27],
      [t('seen'), 29],
      [t('result'), 15],
    ],
    rows: tested
      .filter(({ isCase }) => !isCase)
      .map(({ title, attempts, decisive: { run, scenario } }, index): Cell[] => {
        const sentences = [...sentencesOf(scenario, words), ...shortfallSentences(scenario, words)]
        return [
          [scenarioLabel(index)],
          [translate(title)],
          [scenario.expected, sentences.flatMap(({ expected }) => expected ?? []).join(' ')],
          [...sayPrimaries(run, scenario, words), sentences.flatMap(({ observed }) => observed ?? []).join(' ')],
          [
            { tone: scenario.ending, text: translate(endingWords[scenario.ending]) },
            scenario.stages.some(({ steps }) => steps.some(step => step.attested)) && small(t('with-attested-steps')),
            attempts.length > 1 && small(t('number-of-attempts', { number: attempts.length })),
          ],
        ]
      }),
  }
}

/** The outage, the data loss and the number of passed checks. */
export function observationsOf(scenario: ScenarioReport, words: ReportWording): string[] {
  return sentencesOf(scenario, words).flatMap(({ observed }) => observed ?? [])
}

interface Sentences {
  expected?: string
  observed?: string
}

function sentencesOf(scenario: ScenarioReport, words: ReportWording): Sentences[] {
  const { t } = words
  const { checks } = scenario
  const { outage } = leadingRecoveryTime([scenario]) ?? {}
  const data = lostDataIn([scenario])
  const passed = checks.filter(({ verdict }) => verdict === 'pass').length
  return [
    outage && {
      expected:
        outage.boundMs === undefined ? t('expect-any-outage') : t('expect-outage', { limit: sayMs(outage.boundMs) }),
      observed:
        outage.ms === 0
          ? t(outage.countedFrom === undefined ? 'saw-no-outage' : 'saw-prompt-return')
          : t(outage.ms > (outage.boundMs ?? Infinity) ? 'saw-long-outage' : 'saw-outage', {
              time: precise(outage.ms),
            }),
    },
    ...sayLateStarts([scenario], words).map(observed => ({ observed })),
    data && {
      expected: data.limitMs === 0 ? t('expect-no-loss') : t('expect-loss', { limit: sayMs(data.limitMs) }),
      observed: sayLoss(data, words),
    },
    checks.length > 0 && { expected: t('expect-checks'), observed: t('saw-checks', { passed, all: checks.length }) },
  ].filter(one => one !== undefined && one !== false)
}

/** So many failed checks are spelled out under “Expected”. The annex has what each of them observed. */
const mostFailures = 3

function shortfallSentences(scenario: ScenarioReport, words: ReportWording): Sentences[] {
  if (scenario.ending === 'pass') return []
  const failed = scenario.checks.filter(({ verdict }) => verdict === 'fail').toSorted(byCause)
  const { checks: titles, ...besides } = shortfallOf(scenario)
  const otherwise = sayShortfall({ ...besides, checks: [] }, words)
  return [
    ...failed.slice(0, mostFailures).map(({ statement }) => ({ expected: words.translate(statement) })),
    titles.length > 0 && { observed: words.t('not-passed', { checks: sayChecks(titles, words) }) },
    otherwise !== '' && { observed: otherwise },
  ].filter(one => one !== false)
}

export function sayLoss({ acknowledged: all, lost }: LostData, { t }: ReportWording): string {
  if (lost === null) return t('saw-not-read-back')
  return lost === 0 ? t('saw-no-loss', { all }) : t('saw-loss', { lost, all })
}

const checkColumns = 3

/** Each check once, with its worst result in the attempts that count and between them. */
export function checkList({ tested, runs, words: { t, translate } }: AcceptanceReport): Block[] {
  const all = countingChecks(tested, runs)
  const cells = [...Map.groupBy(all.toSorted(byImportance), ({ title }) => title)].map(([title, checks]): Cell => {
    const tone = worst(checks.map(({ verdict }) => verdict))
    if (tone === 'pass' && checks[0]?.topic === 'failover' && countingIn(tested).every(keptItsPrimary))
      return [{ tone: 'none', text: `${translate(title)} (${t('no-takeover')})` }]
    return [{ tone, text: `${translate(title)}${tone === 'pass' ? '' : ` (${translate(checkWords[tone])})`}` }]
  })
  if (cells.length === 0) return [paragraph(t('no-check-was-judged'))]
  const height = Math.ceil(cells.length / checkColumns)
  const columns = Array.from({ length: checkColumns }, (_, column) => column)
  return [
    {
      kind: 'table',
      columns: columns.map(() => ['', 100 / checkColumns]),
      rows: Array.from({ length: height }, (_, row) => columns.map(column => cells[column * height + row] ?? [])),
    },
  ]
}
