// What a run prints when it ends: the verdict with its scope, the reasons, the figures, and where the report is.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Glossary } from '../glossary.ts'
import { oneLine, plain } from '../redact.ts'
import { countedEnding, rerunOf, startLogsFolder, type Ending, type ScenarioEnd } from '../run-file.ts'
import { count, inShort } from '../say.ts'
import { planRunAt } from '../test-plan/earlier-runs.ts'
import { openPlan } from '../test-plan/open-plan.ts'
import { placesIn } from '../test-plan/places.ts'
import type { PlanResults } from '../test-plan/results.ts'
import { sayCases } from '../test-plan/words.ts'
import { sayCheck } from '../verdict/check-titles.ts'
import type { JudgedRun } from '../verdict/conclusion.ts'
import { reasonsOf, type Reason } from '../verdict/reasons.ts'
import { sayScope, sayLeftOut } from '../verdict/scope.ts'
import type { RunVerdict } from '../verdict/verdict.ts'
import { figureLines } from './figure-lines.ts'
import { LogQuotes } from './log-quotes.ts'
import { caseLines } from './plan-lines.ts'
import { atMost, findingIn, reasonLines } from './reason-lines.ts'
import { passLines, untestedLine } from './scope-lines.ts'
import { withPlainIds } from '../plain-ids.ts'
import { changeLines } from './change-lines.ts'
import { changesToShow } from '../verdict/remaining-changes.ts'
import { expectedLines, qualified, withLabels } from '../verdict/qualified.ts'
import { draftEntries, draftsIntro } from '../ci/draft-entries.ts'
import { sayUncovered } from '../verdict/expected-failures.ts'
import { hasBegun } from '../verdict/left.ts'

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
/** A test plan's summary lists its cases, and still has this many lines for what it left out. */
const planRoom = 3

/** With a glossary, a failure points to the nodes' logs, and a test plan lists its cases instead of scenarios. */
export function endText(runDir: string, run: JudgedRun, glossary?: Glossary): string {
  const plan = glossary && planRunAt(runDir) && openPlan(runDir, glossary)
  const passed = run.verdict === 'pass'
  // The verdict and the cases of the whole plan follow a resumed run.
  const isResumed = planRunAt(runDir)?.run.resumes !== undefined
  const head = isResumed
    ? ['', `This run only: ${headline(run)}`]
    : ['', headline(run), indented(plan ? `${oneLine(plan.title)}, ${sayCases(plan)}` : subject(run))]
  const facts = [
    ...(run.verdict === 'unhealed' ? ['Run `haywire heal` to try again.'] : []),
    ...figureLines(run),
    ...untestedLine(run.scope),
    ...plantedLine(run),
  ]
  // An unfinished plan is resumed instead, which keeps its results.
  const again = passed || (plan && run.verdict !== 'fail' && !run.planted?.length) ? undefined : rerunOf(run)
  const links = [
    ...reportLines(runDir, run),
    ...startLogLines(runDir, run),
    ...(again === undefined ? [] : [`rerun   ${again}`]),
    ...(run.resume === undefined ? [] : [`resume  ${run.resume}`]),
  ]
  const room = (passed ? mostLines.pass : mostLines.other) - head.length - facts.length - links.length
  const logs = glossary && new LogQuotes(runDir, run, glossary)
  const why = plan
    ? [...(isResumed ? [] : caseLines(plan)), ...whyLines(besidesCases(run, plan), room, logs)]
    : whyLines(run, room, logs)
  const notes = [
    ...(passed ? passLines(run.scope, placesIn(run.scenarios, plan), plan ? Math.max(room, planRoom) : room) : []),
    ...changeLines(changesToShow(run.remainingChanges, passed)),
  ]
  return withPlainIds(
    [...head, ...[...why, ...expectedFailureLines(run, plan), ...facts, ...notes].map(indented), ...links].join('\n'),
  )
}

/** `PASSED: 7 checks passed (no split brain), 9 not checked (data loss, …)` */
export function headline({ verdict, scope, damage, scenarios }: RunVerdict): string {
  const flaky = scenarios.filter(one => one.flaky).length
  const word = qualified(words[verdict], { verdict, scope }).toUpperCase()
  const parts = [
    damage.length > 0 && "the run's history or evidence is incomplete",
    flaky > 0 && count(flaky, 'flaky scenario'),
    oneLine(sayScope(scope)),
  ]
  return `${word}: ${parts.filter(Boolean).join('; ')}`
}

/** For an output that has only one line. */
export function verdictInOneLine(run: RunVerdict): string {
  const notTested = run.verdict === 'pass' ? passLines({ ...run.scope, caveats: [] }, run.scenarios, 1) : []
  return withPlainIds([headline(run), ...notTested].join('; '))
}

/** One line for a scenario among several, once it has ended. */
export function endingLine(scenario: ScenarioEnd): string {
  const reasons = reasonsOf(scenario)
  const first = reasons[0]?.check === undefined ? reasons[0] : findingIn(reasons)
  const why = first ? [inOneLine(first)] : []
  return [
    `${signs[scenario.verdict]} ${titleOf(scenario)}${first?.expected ? ' (expected failure)' : ''}`,
    ...why,
  ].join(': ')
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

/** The entries with their results, what they kept from being checked, and drafts for the other failures. */
function expectedFailureLines(run: JudgedRun, plan: PlanResults | undefined): string[] {
  const cutShort = run.scenarios.filter(({ countsAs, endedEarly }) => countsAs === 'pass' && endedEarly !== undefined)
  const drafts = run.scope.expectedFailures ? draftEntries(run, plan) : []
  return [
    ...expectedLines(run.scope),
    ...cutShort.map(({ id, scope }) => oneLine(`an expected failure ended ${id} early: ${sayLeftOut(scope)}`)),
    ...run.scenarios.flatMap(({ uncovered }) => (uncovered ? oneLine(sayUncovered(uncovered)) : [])),
    ...(drafts.length > 0 ? [draftsIntro, ...drafts.map(indented)] : []),
  ]
}

function plantedLine({ planted = [] }: JudgedRun): string[] {
  const defects = planted.map(({ name, what }) => `${name}: ${what}`)
  return defects.length > 0 ? [oneLine(`planted defect: ${defects.join('; ')}`)] : []
}

/** What a case's line cannot say: the reasons of the whole run, a precondition in full, and how to heal by hand. */
function besidesCases(run: RunVerdict, { cases }: PlanResults): RunVerdict {
  const ofCases = new Set(cases.flatMap(({ attempts }) => attempts.map(({ scenario }) => scenario.id)))
  const said = run.scenarios.filter(
    ({ id, verdict }) => ofCases.has(id) && verdict !== 'unhealed' && verdict !== 'unfit',
  )
  const texts = new Set(said.flatMap(reasonsOf).map(({ why }) => why))
  return {
    ...run,
    reasons: run.reasons.filter(({ why }) => !texts.has(why)),
    scenarios: run.scenarios.map(one => (said.includes(one) ? { ...one, verdict: 'pass' } : one)),
  }
}

/** The reasons of the run as a whole, then those of each scenario that did not pass. */
function whyLines({ verdict, reasons, scenarios }: RunVerdict, room: number, logs: LogQuotes | undefined): string[] {
  const linesOf = (ending: Ending, given: Reason[], scenario?: string): string[] => {
    const all = given.filter(({ expected }) => !expected)
    const finding = findingIn(all)
    const quotes = logs && finding && scenario !== undefined ? logs.about(scenario, finding.check) : []
    const lines = reasonLines(all, { room, quotes })
    return ending === 'fail' ? atMost(room, lines) : lines
  }
  const ofRun = reasons.filter(({ scenario }) => scenario === undefined)
  if (scenarios.length === 1) return linesOf(verdict, ofRun, scenarios[0]?.id)
  return [
    ...linesOf(verdict, ofRun),
    ...scenarios
      .filter(scenario => countedEnding(scenario) !== 'pass' && !isMerelyLeft(scenario))
      .flatMap(scenario => [
        `${withLabels(words[countedEnding(scenario)], scenario)}  ${titleOf(scenario)}`,
        ...linesOf(scenario.verdict, reasonsOf(scenario), scenario.id).map(indented),
      ]),
    ...[...Map.groupBy(scenarios.filter(isMerelyLeft), ({ why }) => why)].flatMap(([why, left]) => [
      oneLine(`${count(left.length, 'scenario')} left (${why}):`),
      ...left.map(({ id }) => indented(oneLine(id))),
    ]),
  ]
}

function isMerelyLeft(scenario: ScenarioEnd): boolean {
  return scenario.verdict === 'interrupted'
    ? !hasBegun(scenario)
    : scenario.verdict === 'inconclusive' && scenario.unfinished === true
}

function indented(line: string): string {
  return `  ${line}`
}

/** More reports than this are found through the links of the first. */
const mostReports = 3

function reportLines(runDir: string, { takes = { all: '.' }, scenarios }: JudgedRun): string[] {
  const isResumed = scenarios.some(({ attempts }) => attempts)
  const all = [...new Set(isResumed ? ['.'] : Object.values(takes))]
    .map(folder => join(runDir, folder, 'report.html'))
    .filter(path => existsSync(path))
  const first = join(runDir, 'report.html')
  const reports = all.length > mostReports && existsSync(first) ? [`${first} (links to the other reports)`] : all
  return reports.length > 0 ? reports.map(report => `report  ${report}`) : [`run     ${runDir}`]
}

function startLogLines(runDir: string, { takes = {} }: JudgedRun): string[] {
  const folders = [...new Set(['.', ...Object.values(takes)])].map(folder => join(runDir, folder, startLogsFolder))
  return folders.filter(path => existsSync(path)).map(path => `logs    ${path} (one file for each node)`)
}
