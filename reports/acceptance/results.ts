// The results on the pages to sign: the recovery objectives, a row for each test in plain sentences, and the checks.
import { worst } from '../../harness/check.ts'
import { sayMs } from '../../harness/time/duration.ts'
import { checkWords, endingWords } from '../html/words.ts'
import type { ScenarioReport } from '../model.ts'
import { precise } from '../say.ts'
import { byImportance } from '../verdict/topics.ts'
import { paragraph, small, type Block, type Cell } from './blocks.ts'
import { countingChecks, shortfallOf } from './decision.ts'
import {
  checkOf,
  isOfWrites,
  leadingRecoveryTime,
  lostDataIn,
  recoveryTimesIn,
  type LostData,
  type Result,
} from './objectives.ts'
import { cut, sayChecks, sayShortfall, scenarioLabel, type AcceptanceReport, type ReportWording } from './report.ts'
import { countingIn } from './runs.ts'

export function objectiveTable({ tested, words }: AcceptanceReport): Block[] {
  const { t, translate } = words
  const scenarios = countingIn(tested).map(({ scenario }) => scenario)
  const resultCell = (result: Result, otherwise: string): Cell => [
    { tone: result, text: result === 'none' ? otherwise : translate(checkWords[result]) },
  ]
  const rto: Cell = [{ text: t('rto'), style: 'strong' }]
  const rpo: Cell = [{ text: t('rpo'), style: 'strong' }]
  const notMeasured = [['–'], [t('not-measured')], resultCell('none', t('not-checked'))]
  const times = recoveryTimesIn(scenarios).map(({ outage, result }): Cell[] => [
    [...rto, small(t(isOfWrites(outage) ? 'for-writes' : 'for-reads'))],
    [outage.boundMs === undefined ? t('no-limit-stated') : sayMs(outage.boundMs)],
    outage.ms === 0
      ? [{ text: t('none-seen'), style: 'strong' }]
      : [
          { label: precise(outage.ms), text: `± ${precise(outage.errorMs)}` },
          small(t('after-fault', { fault: cut(translate(outage.title), 120) })),
          outage.countedFrom !== undefined && small(t('counted-from-when', { what: translate(outage.countedFrom) })),
        ],
    resultCell(result, t('not-checked')),
  ])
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
        [t('objective'), 24],
        [t('limit'), 15],
        [t('measured'), 43],
        [t('result'), 18],
      ],
      rows: [...(times.length > 0 ? times : [[rto, ...notMeasured]]), [rpo, ...(loss ?? notMeasured)]],
    },
    paragraph(small(t('rto-explained')), small(t('rpo-explained'))),
  ]
}

/** Each row shows the attempt that counts. The annex has the others. */
export function testTable({ tested, words }: AcceptanceReport): Block {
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
    rows: tested.map(({ title, attempts, decisive: { scenario } }, index): Cell[] => {
      const sentences = sentencesOf(scenario, words)
      return [
        [scenarioLabel(index)],
        [translate(title)],
        [sentences.flatMap(({ expected }) => expected ?? []).join(' ')],
        [sentences.flatMap(({ observed }) => observed ?? []).join(' ')],
        [
          { tone: scenario.ending, text: translate(endingWords[scenario.ending]) },
          attempts.length > 1 && small(t('number-of-attempts', { number: attempts.length })),
        ],
      ]
    }),
  }
}

interface Sentences {
  expected?: string
  observed?: string
}

/** So many failed checks are spelled out under “Expected”. The annex has what each of them observed. */
const mostFailures = 3

function sentencesOf(scenario: ScenarioReport, words: ReportWording): Sentences[] {
  const { t, translate } = words
  const { checks, ending } = scenario
  const { outage } = leadingRecoveryTime([scenario]) ?? {}
  const data = lostDataIn([scenario])
  const passed = checks.filter(({ verdict }) => verdict === 'pass').length
  const failed = checks.filter(({ verdict }) => verdict === 'fail').toSorted(byImportance)
  const { checks: titles, ...besides } = ending === 'pass' ? { checks: [] } : shortfallOf(scenario)
  const otherwise = sayShortfall({ ...besides, checks: [] }, words)
  return [
    outage && {
      expected:
        outage.boundMs === undefined ? t('expect-any-outage') : t('expect-outage', { limit: sayMs(outage.boundMs) }),
      observed:
        outage.ms === 0
          ? t('saw-no-outage')
          : t(outage.ms > (outage.boundMs ?? Infinity) ? 'saw-long-outage' : 'saw-outage', {
              time: precise(outage.ms),
            }),
    },
    data && {
      expected: data.limitMs === 0 ? t('expect-no-loss') : t('expect-loss', { limit: sayMs(data.limitMs) }),
      observed: sayLoss(data, words),
    },
    checks.length > 0 && { expected: t('expect-checks'), observed: t('saw-checks', { passed, all: checks.length }) },
    ...failed.slice(0, mostFailures).map(({ statement }) => ({ expected: translate(statement) })),
    titles.length > 0 && { observed: t('not-passed', { checks: sayChecks(titles, words) }) },
    otherwise !== '' && { observed: otherwise },
  ].filter(one => one !== undefined && one !== false)
}

function sayLoss({ acknowledged: all, lost }: LostData, { t }: ReportWording): string {
  if (lost === null) return t('saw-not-read-back')
  return lost === 0 ? t('saw-no-loss', { all }) : t('saw-loss', { lost, all })
}

const checkColumns = 3

/** Each check once, with its worst result in the attempts that count and between them. */
export function checkList({ tested, runs, words: { t, translate } }: AcceptanceReport): Block[] {
  const all = countingChecks(tested, runs)
  const withoutLimit = recoveryTimesIn(countingIn(tested).map(({ scenario }) => scenario))
    .filter(({ outage }) => outage.ms > 0 && outage.boundMs === undefined)
    .map(({ outage }) => checkOf(outage))
  const cells = [...Map.groupBy(all.toSorted(byImportance), ({ title }) => title)].map(([title, checks]): Cell => {
    const tone = worst(checks.map(({ verdict }) => verdict))
    if (tone === 'pass' && checks.some(({ name }) => withoutLimit.includes(name)))
      return [{ tone: 'none', text: `${translate(title)} (${t('not-checked')})` }]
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
