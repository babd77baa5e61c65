// What a run prints when it ends: the verdict with its scope, the reasons, the figures, and where the report is.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sayMs } from '../../harness/time/duration.ts'
import type { Tally } from '../../harness/presentation.ts'
import { oneLine, plain } from '../redact.ts'
import type { Ending, ScenarioEnd } from '../run-file.ts'
import { count, inShort, precise, sayCounted, sayFirst, sayOutage, triedIn } from '../say.ts'
import { sayCheck } from '../verdict/check-titles.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { sayBreakdown } from '../verdict/figures.ts'
import { reasonsOf, type Reason } from '../verdict/reasons.ts'
import { notCheckedTitle, sayScope, type Scope } from '../verdict/scope.ts'
import type { RunVerdict } from '../verdict/verdict.ts'

export const words: Record<Ending, string> = {
  pass: 'PASSED',
  fail: 'FAILED',
  inconclusive: 'INCONCLUSIVE',
  skipped: 'SKIPPED',
  unfit: 'NOT STARTED',
  unhealed: 'NOT HEALED',
  interrupted: 'INTERRUPTED',
}

export function endText(runDir: string, run: JudgedRun): string {
  return [
    '',
    headline(run),
    ...[
      subject(run),
      ...(run.planted ?? []).map(({ name, what }) => `planted defect: ${name}: ${what}`),
      ...whyLines(run),
      ...(run.verdict === 'unhealed' ? ['Run `haywire heal` to try again.'] : []),
      ...outageLines(run),
      ...run.made.flatMap(dataLossLine),
      ...run.made.filter(tally => triedIn(tally) > 0).map(tallyLine),
      ...scopeLines(run.scope),
    ].map(line => `  ${line}`),
    ...reportLines(runDir, run),
    ...(run.verdict === 'pass' || run.again === undefined ? [] : [`rerun   ${run.again}`]),
  ].join('\n')
}

/** `PASSED: 7 checks passed, 9 not checked (data loss, …); no limit set for the 540 s outage` */
export function headline({ verdict, scope, damage }: RunVerdict): string {
  return `${words[verdict]}: ${damage.length > 0 ? "the run's history or evidence is incomplete; " : ''}${oneLine(sayScope(scope))}`
}

/** One line for a scenario among several, once it has ended. */
export function endingLine(scenario: ScenarioEnd): string {
  const why = reasonsOf(scenario).slice(0, 1).map(inOneLine)
  return [`${signs[scenario.verdict]} ${titleOf(scenario)}`, ...why].join(': ')
}

function inOneLine(reason: Reason): string {
  const { check, title, why } = reason
  if (check === undefined) return plain(why).trim().split('\n')[0] ?? ''
  return oneLine(`${sayCheck({ check, title })}: ${inShort(reason)}`)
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

function subject({ scenarios }: RunVerdict): string {
  const [only, ...more] = scenarios
  const passed = scenarios.filter(({ verdict }) => verdict === 'pass').length
  return only && more.length === 0 ? titleOf(only) : `${passed} of ${count(scenarios.length, 'scenario')} passed`
}

function titleOf({ id, title }: ScenarioEnd): string {
  return oneLine(title ?? id)
}

/** The reasons of the run as a whole, then those of each scenario that did not pass. */
function whyLines({ reasons, scenarios }: RunVerdict): string[] {
  const ofRun = reasonLines(reasons.filter(({ scenario }) => scenario === undefined))
  if (scenarios.length === 1) return ofRun
  return [
    ...ofRun,
    ...scenarios
      .filter(({ verdict }) => verdict !== 'pass')
      .flatMap(scenario => [
        `${words[scenario.verdict]}  ${titleOf(scenario)}`,
        ...reasonLines(reasonsOf(scenario)).map(line => `  ${line}`),
      ]),
  ]
}

const shownChecks = 4
const shownLines = 8

/** Every reason that is not a check's, and the first few that are. */
function reasonLines(reasons: Reason[]): string[] {
  const hidden = reasons.filter(({ check }) => check !== undefined).slice(shownChecks)
  return reasons.flatMap(reason => {
    if (hidden.includes(reason)) return reason === hidden[0] ? rest(hidden.length, 'check') : []
    if (reason.check !== undefined) return checkLines(reason)
    const lines = plain(reason.why).trim().split('\n')
    return [...lines.slice(0, shownLines), ...rest(lines.length - shownLines, 'line')]
  })
}

function checkLines(reason: Reason): string[] {
  const { check, title, verdict, details = [] } = reason
  const more = [...details.slice(0, shownLines).map(oneLine), ...rest(details.length - shownLines, 'line')]
  const lines = [oneLine(`${check}: ${inShort(reason)}`), ...more.map(indented)]
  if (title === undefined) return lines
  return [`${verdict === 'fail' ? signs.fail : signs.inconclusive} ${oneLine(title)}`, ...lines.map(indented)]
}

function indented(line: string): string {
  return `  ${line}`
}

function rest(number: number, thing: string): string[] {
  return number > 0 ? [`and ${count(number, `more ${thing}`)}, in the report`] : []
}

/** The outage of each fault if there are few, otherwise the longest. */
function outageLines({ outages, sightings }: RunVerdict): string[] {
  const longest = outages.toSorted((a, b) => b.ms - a.ms).slice(0, 1)
  const few = outages.length <= 4
  return (few ? outages : longest).flatMap(outage => {
    const { id, fault, node, alsoFaults = [], ms, errorMs, boundMs } = outage
    const length = `${few || ms === 0 ? '' : 'at most '}${sayOutage(ms, errorMs)}`
    const others = alsoFaults.length > 0 ? ` and ${count(alsoFaults.length, 'simultaneous fault')}` : ''
    const limit = boundMs === undefined ? '' : ` (limit ${sayMs(boundMs)})`
    const breakdown = sayBreakdown(sightings.filter(observation => observation.id === id))
    return [
      oneLine(`outage: ${length} after ${fault} on ${node}${others}${sayCounted(outage)}${limit}`),
      ...(breakdown === '' ? [] : [`  ${breakdown}`]),
    ]
  })
}

function dataLossLine({ thing, lost, dataLoss }: Tally): string[] {
  if (!dataLoss) return []
  const amount = lost?.length ? `${precise(dataLoss.ms)}, ${count(lost.length, thing)}` : 'none'
  return [`data loss: ${amount} (limit ${sayMs(dataLoss.limitMs)})`]
}

function tallyLine({ thing, acknowledged, refused, unknown, lost, staleCopies, dataLoss }: Tally): string {
  const fate =
    lost === null
      ? 'not read back'
      : lost.length === 0
        ? 'none lost'
        : `${lost.length} ${dataLoss?.accepted ? 'lost within the limit' : 'LOST'} (${sayFirst(lost.map(oneLine), 5)})`
  const stale = staleCopies ? `, but some are MISSING on ${oneLine(staleCopies.join(', '))}` : ''
  return `${thing}s: ${acknowledged} acknowledged, ${fate}${stale}; ${refused} refused, ${unknown} unknown`
}

const shownGroups = 6

/** What the verdict does not cover. No limit is suggested: only the user knows which outage is acceptable. */
export function scopeLines({ notChecked, noLimit, caveats, tolerances }: Scope): string[] {
  const groups = [...Map.groupBy(notChecked, ({ why }) => why)]
  return [
    ...groups
      .slice(0, shownGroups)
      .map(([why, items]) => `not checked: ${sayFirst([...new Set(items.map(notCheckedTitle))], 6)} (${why})`),
    ...rest(groups.length - shownGroups, 'reason').map(more => `not checked: ${more}`),
    ...(noLimit.length > 0
      ? [
          'no limit: set `limits.outage` in the target file to the longest outage that your users can accept (30s, 2min)',
        ]
      : []),
    ...caveats.map(caveat => `note: ${caveat}`),
    ...(tolerances.length > 0
      ? [`tolerances applied: ${[...new Set(tolerances.map(({ name }) => name))].join(', ')} (see \`haywire list\`)`]
      : []),
  ].map(oneLine)
}

/** More reports than this are found through the links of the first. */
const mostReports = 3

function reportLines(runDir: string, { takes = { all: '.' } }: JudgedRun): string[] {
  const all = [...new Set(Object.values(takes))]
    .map(folder => join(runDir, folder, 'report.html'))
    .filter(path => existsSync(path))
  const first = join(runDir, 'report.html')
  const reports = all.length > mostReports && existsSync(first) ? [`${first} (links to the other reports)`] : all
  return reports.length > 0 ? reports.map(report => `report  ${report}`) : [`run     ${runDir}`]
}
