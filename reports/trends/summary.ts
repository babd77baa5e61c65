// Summarizes repeated runs of the same scenarios.
import { sayObserver, type Tally } from '../../harness/presentation.ts'
import { words } from '../terminal/end-text.ts'
import { madeIn, type RunFile, type ScenarioEnd } from '../run-file.ts'
import { count, precise, triedIn } from '../say.ts'
import { soakTrends } from './soak.ts'
import { faultIn, median, quantile, spreads, spreadsOf, type Spread } from './spread.ts'
import { textTable } from './text-table.ts'
import { withLabels } from '../verdict/qualified.ts'

/** Tables of the results, the outages (also by observer), the recovery times, the writes and a soak's trends. */
export function repeatSummary(runs: RunFile[]): string {
  return [
    count(runs.length, 'run'),
    ...textTable(scenariosIn(runs).map(id => [id, ...endings(id, runs)])),
    ...spreadTable('outage', spreadsOf(runs)),
    ...spreadTable(
      'outage, by observer',
      spreads(
        runs.map(({ sightings = [] }) => sightings),
        observation => `${faultIn(observation)}, by ${sayObserver(observation.seenBy ?? 'an unknown observer')}`,
      ).filter(({ maxMs }) => maxMs > 0),
    ),
    ...spreadTable(
      'recovery time',
      spreads(
        runs.map(({ convergences = [] }) => convergences),
        faultIn,
      ),
    ),
    ...[...Map.groupBy(runs.flatMap(madeIn), ({ thing }) => thing).values()].flatMap(madeTable),
    ...soakTrends(runs),
  ].join('\n')
}

function spreadTable(title: string, spreads: Spread[]): string[] {
  if (spreads.length === 0) return []
  return [
    '',
    ...textTable([
      [title, 'runs', 'min', 'median', 'p95', 'max'],
      ...spreads.map(({ title, runs, minMs, medianMs, p95Ms, maxMs }) => [
        title,
        String(runs),
        ...[minMs, medianMs, p95Ms, maxMs].map(precise),
      ]),
    ]),
  ]
}

/** `all`: one tally for each run, of the same kind of record. */
function madeTable(all: Tally[]): string[] {
  if (all.every(tally => triedIn(tally) === 0)) return []
  const row = (name: string, numbers: number[]): string[] => {
    const sorted = numbers.toSorted((a, b) => a - b)
    return [
      name,
      ...[
        quantile(sorted, 0),
        median(sorted),
        quantile(sorted, 1),
        sorted.reduce((sum, number) => sum + number, 0),
      ].map(String),
    ]
  }
  const readBack = all.flatMap(({ lost }) => lost ?? [])
  return [
    '',
    ...textTable([
      [`${all[0]?.thing}s per run`, 'min', 'median', 'max', 'total'],
      row(
        'acknowledged',
        all.map(({ acknowledged }) => acknowledged),
      ),
      row(
        'refused',
        all.map(({ refused }) => refused),
      ),
      row(
        'unknown',
        all.map(({ unknown }) => unknown),
      ),
      all.some(({ lost }) => lost === null)
        ? ['lost', '', '', '', `${readBack.length}, not read back in ${all.filter(({ lost }) => lost === null).length}`]
        : row(
            'lost',
            all.map(({ lost }) => lost?.length ?? 0),
          ),
    ]),
  ]
}

export function scenariosIn(runs: RunFile[]): string[] {
  return [...new Set(runs.flatMap(run => run.scenarios.map(({ id }) => id)))]
}

/** How many runs of a scenario passed, and how the others ended. Mixed results are flaky, ignoring interruptions. */
function endings(id: string, runs: RunFile[]): [passed: string, others: string] {
  const of = runs.flatMap(run => run.scenarios.filter(scenario => scenario.id === id))
  const passed = of.filter(({ verdict }) => verdict === 'pass').length
  const others = [
    ...Map.groupBy(
      of.filter(({ verdict }) => verdict !== 'pass'),
      sayEnding,
    ),
  ].map(([ending, group]) => `${group.length} ${ending}`)
  const differ = new Set(of.map(({ verdict }) => verdict).filter(verdict => verdict !== 'interrupted')).size > 1
  return [`${passed} of ${of.length} passed`, `${differ ? 'flaky: ' : ''}${others.join(', ')}`]
}

/** How a scenario ended, in one run or several. */
export function sayEndings(id: string, runs: RunFile[]): string {
  const [only, ...more] = runs.flatMap(run => run.scenarios.filter(scenario => scenario.id === id))
  if (!only) return 'not run'
  return more.length === 0
    ? sayEnding(only)
    : endings(id, runs)
        .filter(part => part !== '')
        .join(', ')
}

function sayEnding(scenario: ScenarioEnd): string {
  return withLabels(words[scenario.verdict].toLowerCase(), scenario)
}
