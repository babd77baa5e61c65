// What a run prints when it ends: the verdict with its scope, the reasons, the figures, and where the report is.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { cutAtWord } from '../../harness/text/gist.ts'
import { sayMs } from '../../harness/time/duration.ts'
import type { Glossary } from '../glossary.ts'
import { oneLine, plain } from '../redact.ts'
import type { Ending, ScenarioEnd } from '../run-file.ts'
import { count, inShort, sayFirst } from '../say.ts'
import { sayCheck } from '../verdict/check-titles.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { reasonsOf, type Reason } from '../verdict/reasons.ts'
import { notCheckedTitle, sayScope, type Scope } from '../verdict/scope.ts'
import type { RunVerdict } from '../verdict/verdict.ts'
import { figureLines } from './figure-lines.ts'
import { logQuotesOf } from './log-quotes.ts'
import { atMost, findingIn, reasonLines } from './reason-lines.ts'

export const words: Record<Ending, string> = {
  pass: 'PASSED',
  fail: 'FAILED',
  inconclusive: 'INCONCLUSIVE',
  skipped: 'SKIPPED',
  unfit: 'NOT STARTED',
  unhealed: 'NOT HEALED',
  interrupted: 'INTERRUPTED',
}

/** The length of the summary of one scenario, in lines. Instructions for healing by hand may exceed it. */
const mostLines = { pass: 8, other: 15 }

/** With a glossary, a failure quotes the nodes' logs. */
export function endText(runDir: string, run: JudgedRun, glossary?: Glossary): string {
  const passed = run.verdict === 'pass'
  const head = ['', headline(run), indented(subject(run))]
  const facts = [
    ...(run.verdict === 'unhealed' ? ['Run `haywire heal` to try again.'] : []),
    ...figureLines(run),
    ...plantedLine(run),
  ]
  const links = [...reportLines(runDir, run), ...(passed || run.again === undefined ? [] : [`rerun   ${run.again}`])]
  const room = (passed ? mostLines.pass : mostLines.other) - head.length - facts.length - links.length
  const why = whyLines(run, { room, quotes: glossary ? quoteLines(runDir, run, glossary) : [] })
  const notes = passed ? noteLines(run.scope, room) : []
  return [...head, ...[...why, ...facts, ...notes].map(indented), ...links].join('\n')
}

/** `PASSED: 7 checks passed, 9 not checked (data loss, …); no limit set for the 540 s outage` */
export function headline({ verdict, scope, damage }: RunVerdict): string {
  return `${words[verdict]}: ${damage.length > 0 ? "the run's history or evidence is incomplete; " : ''}${oneLine(sayScope(scope))}`
}

/** One line for a scenario among several, once it has ended. */
export function endingLine(scenario: ScenarioEnd): string {
  const reasons = reasonsOf(scenario)
  const first = reasons[0]?.check === undefined ? reasons[0] : findingIn(reasons)
  const why = first ? [inOneLine(first)] : []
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

function plantedLine({ planted = [] }: JudgedRun): string[] {
  const defects = planted.map(({ name, what }) => `${name}: ${what}`)
  return defects.length > 0 ? [oneLine(`planted defect: ${defects.join('; ')}`)] : []
}

/** The reasons of the run as a whole, then those of each scenario that did not pass. */
function whyLines({ verdict, reasons, scenarios }: RunVerdict, options: { room: number; quotes: string[] }): string[] {
  const fitted = (ending: Ending, all: Reason[]): string[] =>
    ending === 'fail' ? atMost(options.room, reasonLines(all, options)) : reasonLines(all, options)
  const ofRun = fitted(
    verdict,
    reasons.filter(({ scenario }) => scenario === undefined),
  )
  if (scenarios.length === 1) return ofRun
  return [
    ...ofRun,
    ...scenarios
      .filter(scenario => scenario.verdict !== 'pass')
      .flatMap(scenario => [
        `${words[scenario.verdict]}  ${titleOf(scenario)}`,
        ...fitted(scenario.verdict, reasonsOf(scenario)).map(indented),
      ]),
  ]
}

function quoteLines(runDir: string, { reasons, scenarios, takes }: JudgedRun, glossary: Glossary): string[] {
  const [only, ...more] = scenarios
  const finding = findingIn(reasons)
  if (!finding || !only || more.length > 0) return []
  return logQuotesOf(join(runDir, takes?.[only.id] ?? '.'), finding.check, glossary).map(
    ({ t, node, text }) => `${node} logged at ${sayMs(t)}: ${cutAtWord(text, 200)}`,
  )
}

/** How a pass is weaker than it looks. The remedy that ends a note in parentheses is left to the report. */
function noteLines({ caveats }: Scope, room: number): string[] {
  const shown = caveats.slice(0, Math.max(1, room)).map(caveat => oneLine(caveat.replace(/ \([^()]*`[^()]*\)$/, '')))
  const more = rest(caveats.length - shown.length, 'note')
  return shown.map((note, index) => [`note: ${note}`, ...(index === shown.length - 1 ? more : [])].join('; '))
}

function indented(line: string): string {
  return `  ${line}`
}

function rest(number: number, thing: string): string[] {
  return number > 0 ? [`and ${count(number, `more ${thing}`)}, in the report`] : []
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
