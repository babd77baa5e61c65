// What a run says at its end, and what N runs of the same say together.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sayMs } from '../harness/duration.ts'
import type { Tally } from '../harness/presentation.ts'
import { oneLine, plain } from './redact.ts'
import { madeIn, type Ending, type Outage, type RunFile, type ScenarioEnd } from './run-file.ts'
import { count, inShort, precise, sayCounted, sayOutage, triedIn } from './say.ts'
import { faultIn, median, quantile, spreads, spreadsOf, type Spread } from './spread.ts'

const words: Record<Ending, string> = {
  pass: 'PASSED',
  fail: 'FAILED',
  inconclusive: 'INCONCLUSIVE',
  skipped: 'SKIPPED',
  unfit: 'NOT STARTED',
  unhealed: 'NOT HEALED',
  interrupted: 'INTERRUPTED',
}

/** More than that are found by the links of the first. */
const mostReports = 3

/** The text at the end of a run: the verdict, why, the figures, and where the report is. */
export function endText(runDir: string, run: RunFile): string {
  const [only, ...more] = run.scenarios
  const single = only && more.length === 0 ? only : undefined
  const passed = run.scenarios.filter(({ verdict }) => verdict === 'pass').length
  // Of what was taken again, each take has a report of its own.
  const all = [...new Set(Object.values(run.takes ?? { all: '.' }))]
    .map(folder => join(runDir, folder, 'report.html'))
    .filter(path => existsSync(path))
  const first = join(runDir, 'report.html')
  const reports = all.length > mostReports && existsSync(first) ? [`${first}, which leads to all others`] : all
  return [
    '',
    `${words[run.verdict]}  ${single ? titleOf(single) : `${passed} of ${count(run.scenarios.length, 'scenario')} passed`}`,
    ...(run.planted ?? []).map(({ name, what }) => `  planted on purpose: ${name}: ${what}`),
    ...(run.without ?? []).map(check => `  taken out on purpose: ${check}`),
    ...(single
      ? reasonsOf(single)
      : run.scenarios.flatMap(scenario =>
          scenario.verdict === 'pass'
            ? []
            : [`${words[scenario.verdict]}  ${titleOf(scenario)}`, ...reasonsOf(scenario).map(line => `  ${line}`)],
        )
    ).map(line => `  ${line}`),
    ...outageLines(run.outages),
    ...offeredBound(run),
    ...madeIn(run)
      .filter(tally => triedIn(tally) > 0)
      .map(tally => `  ${tallyLine(tally)}`),
    ...(reports.length > 0 ? reports.map(report => `report  ${report}`) : [`run     ${runDir}`]),
    ...(run.verdict === 'pass' || run.again === undefined ? [] : [`again   ${run.again}`]),
  ].join('\n')
}

function titleOf({ id, title }: ScenarioEnd): string {
  return oneLine(title ?? id)
}

const shownReasons = 4
const shownLines = 6

/** What broke, each with the first of its words. What is not known is one line, however many checks that leaves open. */
function reasonsOf({ verdict, why = '', spoiled, failures = [] }: ScenarioEnd): string[] {
  if (verdict === 'pass') return []
  if (spoiled !== undefined) return [oneLine(spoiled)]
  const said = failures.filter(failure => failure.verdict === (verdict === 'fail' ? 'fail' : 'unknown'))
  if (said.length === 0 || !['fail', 'inconclusive'].includes(verdict)) {
    const lines = plain(why).trim().split('\n')
    return [...lines.slice(0, shownLines), ...rest(lines.length - shownLines, 'line')]
  }
  const shown = verdict === 'fail' ? shownReasons : 1
  return [
    ...said.slice(0, shown).map(failure => `${failure.check}: ${oneLine(inShort(failure))}`),
    ...rest(said.length - shown, 'check'),
  ]
}

function rest(number: number, thing: string): string[] {
  return number > 0 ? [`and ${count(number, thing)} more, in the report`] : []
}

/** Those after each fault while they are few; else the longest. */
function outageLines(outages: Outage[]): string[] {
  const longest = outages.toSorted((a, b) => b.ms - a.ms).slice(0, 1)
  const few = outages.length <= 4
  return (few ? outages : longest).map(
    ({ fault, node, ms, errorMs, boundMs, countedFrom }) =>
      `  without service: ${few || ms === 0 ? '' : 'at most '}${sayOutage(ms, errorMs)} after ${fault}${node ? ` on ${node}` : ''}${sayCounted(countedFrom)}${boundMs === undefined ? '' : ` (${sayMs(boundMs)} allowed)`}`,
  )
}

/** Where nobody has said how long clients may be without service, what was seen is offered as the limit. */
function offeredBound({ outages }: RunFile): string[] {
  const unbound = outages.filter(({ ms, unbounded }) => ms > 0 && unbounded)
  if (unbound.length === 0) return []
  const longestMs = Math.max(...unbound.map(({ ms, errorMs }) => ms + errorMs))
  return [
    `  no limit is stated for that; to hold the cluster to half as much again, in its target file: bounds: { outageMs: ${Math.ceil((longestMs * 1.5) / 1000) * 1000} }`,
  ]
}

function tallyLine({ thing, acknowledged, refused, unknown, lost }: Tally): string {
  const fate =
    lost === null
      ? 'not read back'
      : lost.length === 0
        ? 'none lost'
        : `${lost.length} LOST (${lost.slice(0, 5).map(oneLine).join(', ')}${lost.length > 5 ? ', …' : ''})`
  return `${thing}s: ${acknowledged} acknowledged, ${fate}; ${refused} refused, ${unknown} unknown`
}

/** One line for a scenario among several, once it has ended. */
export function endingLine(scenario: ScenarioEnd): string {
  const [why] = reasonsOf(scenario)
  return `${signs[scenario.verdict]} ${titleOf(scenario)}${why === undefined ? '' : `: ${why}`}`
}

const signs: Record<Ending, string> = {
  pass: '✓',
  fail: '✗',
  unhealed: '✗',
  inconclusive: '?',
  unfit: '?',
  interrupted: '?',
  skipped: '–',
}

/**
 * Of several runs of the same scenarios: how often each ended how, how long clients were without service (as each place saw it),
 * how long until the cluster was whole, and what became of what clients made.
 */
export function repeatSummary(runs: RunFile[]): string {
  return [
    `${runs.length} runs`,
    ...table(scenariosIn(runs).map(id => [id, ...endings(id, runs)])),
    ...spreadTable('without service', spreadsOf(runs)),
    ...spreadTable(
      'without service, by place',
      spreads(
        runs.map(({ sightings = [] }) => sightings),
        sighting => `${faultIn(sighting)}, by ${sighting.seenBy ?? 'somebody'}`,
      ).filter(({ maxMs }) => maxMs > 0),
    ),
    ...spreadTable(
      'whole again after',
      spreads(
        runs.map(({ convergences = [] }) => convergences),
        faultIn,
      ),
    ),
    ...[...Map.groupBy(runs.flatMap(madeIn), ({ thing }) => thing).values()].flatMap(madeTable),
  ].join('\n')
}

function spreadTable(title: string, spreads: Spread[]): string[] {
  if (spreads.length === 0) return []
  return [
    '',
    ...table([
      [title, 'runs', 'min', 'median', 'p95', 'max'],
      ...spreads.map(({ title, runs, minMs, medianMs, p95Ms, maxMs }) => [
        title,
        String(runs),
        ...[minMs, medianMs, p95Ms, maxMs].map(precise),
      ]),
    ]),
  ]
}

/** Of one thing that clients made, a tally for each run. */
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
    ...table([
      [`${all[0]?.thing}s, in each run`, 'min', 'median', 'max', 'in all'],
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

/**
 * How many runs of a scenario passed, and how the others ended: *unstable* where they differ. One that somebody broke
 * off says nothing of that.
 */
function endings(id: string, runs: RunFile[]): [passed: string, others: string] {
  const of = runs.flatMap(run => run.scenarios.filter(scenario => scenario.id === id).map(({ verdict }) => verdict))
  const passed = of.filter(verdict => verdict === 'pass').length
  const others = [
    ...Map.groupBy(
      of.filter(verdict => verdict !== 'pass'),
      verdict => verdict,
    ),
  ].map(([verdict, group]) => `${group.length} ${words[verdict].toLowerCase()}`)
  const differ = new Set(of.filter(verdict => verdict !== 'interrupted')).size > 1
  return [`${passed} of ${of.length} passed`, `${differ ? 'unstable: ' : ''}${others.join(', ')}`]
}

/** How a scenario ended, in one run or several. */
export function sayEndings(id: string, runs: RunFile[]): string {
  const [only, ...more] = runs.flatMap(run => run.scenarios.filter(scenario => scenario.id === id))
  if (!only) return 'not run'
  return more.length === 0
    ? words[only.verdict].toLowerCase()
    : endings(id, runs)
        .filter(part => part !== '')
        .join(', ')
}

/** In columns: the first so many flush left, the others flush right. */
export function table(rows: string[][], { left = 1 } = {}): string[] {
  const widths = (rows[0] ?? []).map((_, column) => Math.max(...rows.map(row => (row[column] ?? '').length)))
  return rows.map(row =>
    `  ${row.map((cell, column) => (column < left ? cell.padEnd(widths[column] ?? 0) : cell.padStart(widths[column] ?? 0))).join('  ')}`.trimEnd(),
  )
}
