// Applies `--expected-failures`. A scenario keeps its verdict, and only what it counts as for the run can change.
import type { ExpectedFailure, History } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import type { Failure } from '../run-file.ts'
import { withTitles, type TitledCheck } from './check-titles.ts'
import { placesOf, type FailurePlace } from './failure-places.ts'
import type { ObservedScenario } from './observed.ts'
import type { CheckVerdict } from './recorded.ts'
import type { ExpectedResult } from './scope.ts'
import type { JudgedScenario } from './verdict.ts'
import { overloadedHost } from '../../harness/tolerance.ts'

interface Judged {
  view: ObservedScenario
  verdicts: CheckVerdict[]
  checks: readonly TitledCheck[]
  /** why more may have gone wrong than the checks show */
  doubt: string | undefined
  strict: boolean
  /** the ids of the cases that the scenario runs, if it belongs to a test plan */
  chain: string[]
}

export function withExpectedFailures(scenario: JudgedScenario, judged: Judged): JudgedScenario {
  const { view, verdicts, checks, strict, doubt = view.end?.doubt } = judged
  const entries = expectedIn(view)
  if (entries.length === 0) return scenario
  const expectedFailures = withTitles(entries, checks).map(entry => ({
    ...entry,
    result: resultOf(entry, verdicts, view.outline),
  }))
  const failures = strict ? scenario.failures : markExpected(scenario.failures, entries, view.outline, verdicts)
  const marked = { ...scenario, failures, scope: { ...scenario.scope, expectedFailures } }
  const failed = failures.filter(({ verdict }) => verdict === 'fail')
  if (scenario.verdict !== 'fail' || failed.length === 0 || failed.some(({ expected }) => !expected)) return marked
  if (doubt !== undefined) {
    const causes = [...(scenario.causes ?? []), ...(doubt === scenario.endedEarly ? [] : [doubt])]
    return { ...marked, countsAs: 'inconclusive', causes }
  }
  const unknown = failures.filter(({ verdict }) => verdict === 'unknown')
  if (!unknown.every(failure => wasCutShort(failure, judged))) return { ...marked, countsAs: 'inconclusive' }
  const uncovered = uncoveredIn(failed, entries, judged)
  if (uncovered.length === 0) return { ...asNotChecked(unknown, marked), countsAs: 'pass' }
  const causes = [...(scenario.causes ?? []), sayUncovered(uncovered)]
  return { ...marked, countsAs: 'inconclusive', uncovered, causes }
}

/** The entries that the run has recorded for this scenario. */
export function expectedIn({ run, scenario }: Pick<ObservedScenario, 'run' | 'scenario'>): ExpectedFailure[] {
  return run?.plan?.expectedFailures?.filter(entry => entry.scenario === scenario) ?? []
}

/** A check that fails several steps or cases is expected only if each of them has an entry. */
export function markExpected(
  failures: Failure[],
  entries: ExpectedFailure[],
  events: History,
  verdicts: Pick<CheckVerdict, 'check' | 'at'>[],
): Failure[] {
  return failures.map(failure => {
    const own = entries.filter(({ check }) => check === failure.check)
    if (failure.verdict !== 'fail' || own.length === 0) return failure
    const verdict = verdicts.find(({ check }) => check === failure.check) ?? { ...failure, at: [] }
    const reasons = placesOf(verdict, events).map(place => own.find(entry => covers(entry, place))?.reason)
    return reasons.includes(undefined) ? failure : { ...failure, expected: [...new Set(reasons)].join('; ') }
  })
}

function resultOf(entry: ExpectedFailure, verdicts: CheckVerdict[], events: History): ExpectedResult['result'] {
  const { verdict, at = [] } = verdicts.find(({ check }) => check === entry.check) ?? {}
  if (verdict === 'fail' && placesOf({ ...entry, at }, events).some(one => covers(entry, one))) return 'failed'
  return verdict === 'pass' || (verdict === 'fail' && hasStepPassed(entry, events)) ? 'passed' : 'undecided'
}

/** A numbered step has an outcome only if it did not pass. */
function hasStepPassed(entry: ExpectedFailure, events: History): boolean {
  const ends = events.filter(event => event.type === 'step').filter(({ phase }) => phase === 'end')
  return entry.step !== undefined && ends.some(({ planStep, outcome }) => covers(entry, planStep) && !outcome)
}

function covers(entry: ExpectedFailure, place: FailurePlace = {}): boolean {
  return (place.case ?? entry.case) === entry.case && (entry.step ?? place.number) === place.number
}

/** The cases that lost their result when another case's failure ended the chain, and that no entry names. */
function uncoveredIn(failed: Failure[], entries: ExpectedFailure[], { view, verdicts, chain }: Judged): string[] {
  if (view.end?.error === undefined) return []
  const checks = failed.map(({ check }) => check)
  const places = verdicts.filter(({ check }) => checks.includes(check)).flatMap(one => placesOf(one, view.outline))
  const isListed = (id: string): boolean =>
    entries.some(entry => checks.includes(entry.check) && covers(entry, { case: id }))
  return chain.filter(id => !places.some(place => place.case === id) && !isListed(id))
}

export function sayUncovered(ids: string[]): string {
  return message(
    'reason.uncovered-cases',
    'an expected failure ended the scenario early, and no entry names {number, plural, one {case} other {cases}} {ids}',
    { number: ids.length, ids: ids.join(', ') },
  )
}

/** Their evidence is collected however early a scenario ends. */
const alwaysObserved: Failure['topic'][] = ['fault injection', 'data loss', 'split brain']

/** Whether the early end explains an inconclusive check, which may have needed any of the steps that never ran. */
function wasCutShort({ check, topic, undecided }: Failure, { view, verdicts }: Judged): boolean {
  if (view.end?.error === undefined) return false
  if (undecided) return undecided === 'ended early'
  const isLate = verdicts.some(one => one.check === check && one.tolerances?.includes(overloadedHost.name))
  return !isLate && !alwaysObserved.includes(topic)
}

function asNotChecked(cutShort: Failure[], scenario: JudgedScenario): JudgedScenario {
  const { id, scope, failures, endedEarly } = scenario
  if (endedEarly === undefined) return scenario
  const why = message('reason.after-expected-failure', 'an expected failure ended the scenario early')
  const notChecked = [
    ...cutShort.map(({ check, title, topic }) => ({ check, title, topic })),
    { assertion: message('reason.remaining-steps', 'The remaining steps') },
  ].map(item => ({ scenario: id, ...item, why }))
  return {
    ...scenario,
    failures: failures.filter(failure => !cutShort.includes(failure)),
    scope: { ...scope, undecided: scope.undecided - cutShort.length, notChecked: [...notChecked, ...scope.notChecked] },
  }
}
