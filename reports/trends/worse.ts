// Formats the comparison of two builds: first whether the second is worse and why, then all the figures.
import { runsThatTell } from './chance.ts'
import { oneLine } from '../redact.ts'
import type { ComparedTime, Comparison, Loss, Side } from './compare.ts'
import { count, precise, sayOutage, withStart } from '../say.ts'
import { buildOf } from '../run-file.ts'
import type { Spread } from './spread.ts'
import { textTable } from './text-table.ts'
import { withPlainIds } from '../plain-ids.ts'

interface BuildVerdict {
  verdict: 'worse' | 'not worse' | 'unknown'
  /** what is worse, or why the comparison is inconclusive */
  why: string[]
}

export function buildVerdictOf(comparison: Comparison): BuildVerdict {
  const worse = worseIn(comparison)
  if (worse.length > 0) return { verdict: 'worse', why: worse }
  const open = openIn(comparison)
  return { verdict: open.length > 0 ? 'unknown' : 'not worse', why: open }
}

function worseIn({ reds, losses, outages, convergences }: Comparison): string[] {
  const longer = (times: ComparedTime[], what: string): string[] =>
    times.flatMap(({ title, change, before, after }) =>
      change === 'longer' && before && after
        ? [`longer: ${title}: ${what} ${precise(after.medianMs)} (before: ${precise(before.medianMs)})`]
        : [],
    )
  return [
    ...losses.flatMap(({ thing, before, after, worse }) =>
      worse && after
        ? [
            `lost: ${count(after.lost, `acknowledged ${thing}`)} (before: ${before ? before.lost || 'none' : 'not read back'})`,
          ]
        : [],
    ),
    ...reds
      .filter(({ worse }) => worse)
      .map(
        ({ scenario, check, before, after }) =>
          `failed: ${scenario}: ${check}, in ${count(after, 'run')} (before: ${before === 0 ? 'none' : before})`,
      ),
    ...longer(outages, 'outage'),
    ...longer(convergences, 'recovery time'),
  ]
}

function openIn({ scenarios, losses, outages, convergences }: Comparison): string[] {
  const byScenario = Map.groupBy(
    [...outages, ...convergences].filter(({ before, after }) => before && after),
    ({ scenario, title }) => scenario ?? title,
  )
  const tooFew = [...byScenario].filter(([, times]) => times.every(({ change }) => change === null))
  return [
    ...(scenarios.some(({ compared }) => compared) ? [] : ['no scenario passed or failed on both builds']),
    ...scenarios.filter(({ open }) => open).map(({ id, before, after }) => `${id}: ${after} (before: ${before})`),
    ...losses.flatMap(({ thing, before, after }) =>
      before && !after ? [`the ${thing}s were not read back, so data loss was not checked`] : [],
    ),
    ...(tooFew.length > 0
      ? [
          `too few runs to compare the times of ${tooFew.length === 1 ? tooFew[0]?.[0] : count(tooFew.length, 'scenario')}: that needs ${runsThatTell}`,
        ]
      : []),
  ]
}

const headings: Record<BuildVerdict['verdict'], (name: string, former: string) => string> = {
  worse: (name, former) => `WORSE  ${name} is worse than ${former}`,
  'not worse': name => `NOT WORSE  ${name}: no new failures, no new data loss, and nothing is significantly slower`,
  unknown: name => `INCONCLUSIVE  ${name}: no new failures and no new data loss, but`,
}
const shownWhy = 12

export function compareText(before: Side, after: Side, comparison: Comparison): string {
  const { scenarios, reds, losses, outages, convergences } = comparison
  const { verdict, why } = buildVerdictOf(comparison)
  return [
    headings[verdict](after.name, before.name),
    ...why.slice(0, shownWhy).map(line => `  ${withPlainIds(oneLine(line))}`),
    ...(why.length > shownWhy ? [`  and ${why.length - shownWhy} more`] : []),
    '',
    ...textTable(
      [
        ['before', before.name, describe(before)],
        ['after', after.name, describe(after)],
      ],
      { left: 3 },
    ),
    '',
    ...textTable(
      [
        ['scenario', 'before', 'after', ''],
        ...scenarios.map(({ id, before, after, same }) => [id, before, after, same ? '' : 'differs']),
      ],
      { left: 4 },
    ),
    ...(reds.length === 0
      ? []
      : [
          '',
          ...textTable([
            ['runs in which a check failed', 'before', 'after', ''],
            ...reds.map(({ scenario, check, before, after, worse }) => [
              `${scenario}: ${check}`,
              String(before),
              String(after),
              worse ? 'worse' : '',
            ]),
          ]),
        ]),
    ...timeTable('outage', outages),
    ...timeTable('recovery time', convergences),
    ...(losses.length === 0
      ? []
      : [
          '',
          ...textTable(
            [
              ['lost', 'before', 'after', ''],
              ...losses.map(({ thing, before, after, worse }) => [
                `${thing}s`,
                sayLoss(before),
                sayLoss(after),
                worse ? 'worse' : '',
              ]),
            ],
            { left: 4 },
          ),
        ]),
  ].join('\n')
}

function timeTable(heading: string, times: ComparedTime[]): string[] {
  if (times.length === 0) return []
  return [
    '',
    ...textTable([
      [heading, 'before', 'after', 'difference', ''],
      ...times.map(time => [
        withStart(time.title, { ...time.before, ...time.after }),
        sayTime(time.before),
        sayTime(time.after),
        ...sayDifference(time),
      ]),
    ]),
  ]
}

function describe({ runs }: Side): string {
  const said = (values: string[]): string => [...new Set(values)].join(', ')
  return `${count(runs.length, 'run')} on ${said(runs.map(({ target }) => target))}, ${said(runs.map(buildOf))}`
}

function sayTime(spread: Spread | null): string {
  if (!spread) return 'not measured'
  return spread.runs === 1
    ? sayOutage(spread.medianMs, spread.errorMs)
    : `${precise(spread.medianMs)} (${precise(spread.minMs)} to ${precise(spread.maxMs)})`
}

function sayDifference({ differenceMs, change }: ComparedTime): [difference: string, change: string] {
  if (differenceMs === null) return ['', '']
  return [
    `${differenceMs < 0 ? '-' : '+'}${precise(Math.abs(differenceMs))}`,
    change === null ? 'too few runs' : change === 'none' ? 'not significant' : change,
  ]
}

function sayLoss(loss: Loss | null): string {
  if (!loss) return 'not read back'
  const { lost, acknowledged, runs, least, most } = loss
  return `${lost} of ${acknowledged.toLocaleString('en')}${lost > 0 && runs > 1 ? `, ${least} to ${most} per run` : ''}`
}
