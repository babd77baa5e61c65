// Chooses the attempt that counts for each scenario of a resumed suite. No failure is hidden, and no stale pass kept.
import { isDeepStrictEqual } from 'node:util'
import type { RunEvent } from '../../harness/history/history.ts'
import { message } from '../../harness/message.ts'
import type { RunPart } from './conclusion.ts'
import { countedEnding, type Failure } from '../run-file.ts'
import { madeInAll } from './figures.ts'
import { hasBegun, isLeft } from './left.ts'
import { sayUnexplained } from './unexplained.ts'
import type { JudgedScenario } from './verdict.ts'
import type { HistoryReader } from '../../harness/history/reader.ts'
import { clusterKindOf, productVersionsIn } from '../cluster-kind.ts'

export type Suite = NonNullable<RunEvent['suite']>

/** What the results of a part apply to. */
export interface Conditions extends Pick<RunEvent, 'suite' | 'targetDigests'> {
  /** as the product reported them; empty if they are unknown */
  productVersions: string[]
}

export interface SuitePart extends RunPart {
  history: Pick<HistoryReader, 'outline'>
}

interface CountedAttempt {
  path: string
  scenario: JudgedScenario
}

interface Attempt extends CountedAttempt {
  /** what differs now, such as `--build` */
  changes: string[]
  /** the product or the scenario has changed, which may have corrected a failure */
  mayBeFixed: boolean
}

/** Every scenario that a part was asked for, as the last one describes it. */
export function suiteScenarios(parts: Pick<Conditions, 'suite'>[]): Suite['scenarios'] {
  return [...new Map(parts.flatMap(({ suite }) => suite?.scenarios ?? []).map(one => [one.id, one])).values()]
}

/**
 * The parts, oldest first, with each scenario that counts as it stands after all of them. `counting` has only those,
 * and `shown` also the other attempts that began. `next` describes a part that is about to start.
 */
export function resumedParts<P extends SuitePart>(parts: P[], next?: Conditions): { shown: P[]; counting: P[] } {
  const described = parts.map(part => ({ ...part, conditions: conditionsOf(part) }))
  const all = described.map(({ conditions }) => conditions).concat(next ?? [])
  const attempts = described.flatMap(({ path, run, conditions }) =>
    run.scenarios.map((scenario): Attempt => ({
      path,
      scenario: unlessStillExpected(scenario, all),
      ...changesSince(conditions, all, scenario),
    })),
  )
  // A cluster that was not ready before the first test has shown nothing.
  const first = attempts.findIndex(({ scenario }) => hasBegun(scenario))
  const unexplained = first < 0 ? [] : attempts.slice(first).filter(({ scenario }) => scenario.unexplained)
  const strict = parts.some(({ run }) => run.strict)
  const chosen = [...Map.groupBy(attempts, ({ scenario }) => scenario.id).values()].flatMap(
    each => counted(each, { unexplained: unexplained.filter(one => each.includes(one)), strict }) ?? [],
  )
  const keeping = (isKept: (other: JudgedScenario) => boolean): P[] =>
    parts.map(part => {
      const own = chosen.filter(({ path }) => path === part.path).map(({ scenario }) => scenario)
      const scenarios = part.run.scenarios.flatMap(one => own.find(({ id }) => id === one.id) ?? [one].filter(isKept))
      return { ...part, run: { ...part.run, scenarios, ...madeInAll(scenarios.flatMap(({ made = [] }) => made)) } }
    })
  return { shown: keeping(hasBegun), counting: keeping(() => false) }
}

export function sayFlaky(passed: number, attempts: number): string {
  return message('suite.flaky', 'flaky: it passed in {passed} of {attempts} attempts', { passed, attempts })
}

/** A missing part may have held a failure. */
export function missingParts(heads: RunEvent[]): string[] {
  const named = new Set(heads.flatMap(({ resumes = [] }) => resumes.map(({ startedAt }) => startedAt)))
  const missing = named.difference(new Set(heads.map(({ clock }) => clock.utc)))
  return Array.from(missing, startedAt => `the part of the run that started at ${startedAt} is missing`)
}

/** The variants of a twin differ in their versions on purpose. */
function conditionsOf({ history: { outline } }: SuitePart): Conditions {
  const head = outline.find(event => event.type === 'run')
  return { ...head, productVersions: head && clusterKindOf(head.target) !== 'twin' ? productVersionsIn(outline) : [] }
}

/** A failure counts again once its entry is gone from the expected failures. */
function unlessStillExpected(scenario: JudgedScenario, all: Conditions[]): JudgedScenario {
  const { expected: listed = [] } = suiteScenarios(all).find(({ id }) => id === scenario.id) ?? {}
  const isDropped = ({ check, expected }: Failure): boolean => expected !== undefined && !listed.includes(check)
  if (!scenario.failures.some(isDropped)) return scenario
  const failures = scenario.failures.map(one => (isDropped(one) ? { ...one, expected: undefined } : one))
  const expectedFailures = scenario.scope.expectedFailures?.filter(({ check }) => listed.includes(check))
  return { ...scenario, countsAs: undefined, failures, scope: { ...scenario.scope, expectedFailures } }
}

function changesSince(
  then: Conditions,
  all: Conditions[],
  { id, countsAs }: JudgedScenario,
): Omit<Attempt, keyof CountedAttempt> {
  const differs = (of: (conditions: Conditions) => unknown, among = all): boolean =>
    among.includes(then) && !isDeepStrictEqual(of(then), of(among.at(-1) ?? then))
  const entryIn = ({ suite }: Conditions): Suite['scenarios'][number] | undefined =>
    suite?.scenarios.find(one => one.id === id)
  const withVersion = all.filter(({ productVersions }) => productVersions.length > 0)
  const [before, now] = [new Set(then.productVersions), new Set(withVersion.at(-1)?.productVersions)]
  const fixes = {
    '--build': differs(({ suite }) => suite?.versions.build),
    // If one list only lacks some versions, a reading may have failed.
    "the product's version": !before.isSubsetOf(now) && !now.isSubsetOf(before),
    "the scenario's file": differs(one => entryIn(one)?.digest, all.filter(entryIn)),
  }
  const others = {
    "the product's version": differs(({ productVersions }) => productVersions.toSorted(), withVersion),
    "Haywire's version": differs(({ suite }) => suite?.versions.haywire),
    'the expected failures': countsAs !== undefined && differs(one => entryIn(one)?.expected, all.filter(entryIn)),
  }
  const ofTarget = Object.keys(then.targetDigests ?? {}).filter(part => differs(one => one.targetDigests?.[part]))
  return {
    changes: [
      ...Object.entries({ ...fixes, ...others }).flatMap(([what, isChanged]) => (isChanged ? what : [])),
      ...ofTarget.map(part => `the target's ${part}`),
    ],
    mayBeFixed: Object.values(fixes).includes(true),
  }
}

function counted(
  all: Attempt[],
  { unexplained, strict }: { unexplained: Attempt[]; strict: boolean },
): CountedAttempt | undefined {
  const current = all.filter(({ changes }) => changes.length === 0)
  const begun = all.filter(({ scenario }) => hasBegun(scenario))
  // A closing scenario, such as the hand-back, has to succeed in the last part.
  const finished = (all[0]?.scenario.onlyWith ? current.slice(-1) : current).filter(one => !isLeft(one.scenario))
  const isRetested = finished.some(({ scenario }) => scenario.verdict === 'pass' || scenario.verdict === 'fail')
  const { fixed = [], wrong = [] } = Object.groupBy(all.filter(wentWrong), ({ mayBeFixed }) =>
    mayBeFixed && isRetested ? 'fixed' : 'wrong',
  )
  const last = finished.findLast(one => begun.includes(one)) ?? finished.at(-1) ?? current.at(-1) ?? all.at(-1)
  // A pass hides no expected failure either.
  const excused =
    last?.scenario.verdict === 'pass' ? finished.findLast(one => one.scenario.countsAs === 'pass') : undefined
  const unforgiven = unexplained.findLast(one => strict && one.scenario.unexplained?.isAnswer && current.includes(one))
  const chosen = wrong.at(-1) ?? unforgiven ?? excused ?? last
  if (!chosen) return undefined
  const hasPassed = all.some(({ scenario, mayBeFixed }) => scenario.verdict === 'pass' && !mayBeFixed)
  const isFlaky = hasPassed && (chosen.scenario.countsAs === 'pass' || wrong.some(({ mayBeFixed }) => !mayBeFixed))
  const ended = wrong.length > 0 ? asFailed(chosen, begun) : unlessOutdated(chosen)
  const scenario = isFlaky ? asFlaky(ended, begun) : ended
  const caveats = fixed.map(({ changes }) => `“${scenario.title}” failed before ${changes.join(' and ')} changed`)
  const earlier = unexplained.findLast(one => one !== chosen)?.scenario.unexplained
  const reservations = earlier ? [`“${scenario.title}”: ${sayUnexplained(earlier)}`] : []
  return {
    path: chosen.path,
    scenario: {
      ...scenario,
      unfinished: finished.length === 0 || undefined,
      unexplained: scenario.unexplained ?? earlier,
      attempts: begun.map(({ path, scenario }) => ({ folder: path, verdict: scenario.verdict })),
      scope: { ...scenario.scope, caveats: [...reservations, ...scenario.scope.caveats, ...new Set(caveats)] },
    },
  }
}

/** A check that failed counts even if its scenario was then interrupted. */
function wentWrong({ scenario }: Attempt): boolean {
  if (scenario.verdict === 'unhealed') return hasBegun(scenario)
  if (scenario.verdict === 'fail') return countedEnding(scenario) === 'fail'
  return scenario.failures.some(({ verdict, expected }) => verdict === 'fail' && expected === undefined)
}

/** A later attempt began on a healthy cluster, so there is nothing left to heal. */
function asFailed(attempt: Attempt, begun: Attempt[]): JudgedScenario {
  const { scenario } = attempt
  return scenario.verdict === 'unhealed' && attempt === begun.at(-1) ? scenario : { ...scenario, verdict: 'fail' }
}

function unlessOutdated({ scenario, changes }: Attempt): JudgedScenario {
  // Only the last command can have been interrupted, and its conclusion says so.
  if (scenario.verdict === 'interrupted') return { ...scenario, verdict: 'inconclusive' }
  if (changes.length === 0 || isLeft(scenario)) return scenario
  const why = message('suite.outdated', 'it has to run again, because this has changed: {what}', {
    what: changes.join(', '),
  })
  const scope = { ...scenario.scope, passed: 0, expectedFailures: undefined }
  return { ...scenario, verdict: 'inconclusive', why, failures: [], countsAs: undefined, scope }
}

function asFlaky(scenario: JudgedScenario, begun: Attempt[]): JudgedScenario {
  const cause = sayFlaky(begun.filter(one => one.scenario.verdict === 'pass').length, begun.length)
  return { ...scenario, flaky: true, causes: [cause, ...(scenario.causes ?? [])] }
}
