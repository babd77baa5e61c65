// Selects a scenario's checks and runs them on its history.
import { unknown, worst, type Check, type ScenarioView, type Verdict } from '../check.ts'
import type { Outcome } from '../history/history.ts'
import { evidenceOf, lacks } from './analysis/evidence.ts'
import { explainedBy, explainedByHost } from './tolerances/overloaded-host.ts'
import { overloadedHost } from '../tolerance.ts'
import { atTime } from './analysis/format.ts'
import { namesInSteps, stepsVerdict } from './analysis/steps.ts'
import { roundsOf } from './analysis/rounds.ts'
import { viewOutside } from './analysis/exemptions.ts'
import { exemptionsOf, type Exemption } from '../scenario/exemption.ts'
import { unlessSlow } from '../text/user-pattern.ts'

/** If `alsoIf` is true, it also judges a scenario that does not list it, and a target without its `needs`. */
export interface ReactiveCheck extends Check {
  alsoIf(view: ScenarioView): boolean
}

export type NamedVerdict = Verdict & { check: string; scenario?: string }

/**
 * Judges a scenario by the checks in `names`. The default is the checks that the scenario lists, or all that apply if
 * it lists none, plus every check that one of its assertions names. That way a failed assertion is never lost.
 */
export function judgeBy(checks: readonly Check[], view: ScenarioView, names?: readonly string[]): NamedVerdict[] {
  const wanted = names ?? namesToJudge(checks, view)
  return wanted.map(name => ({
    ...(view.scenario === undefined ? {} : { scenario: view.scenario }),
    check: name,
    ...verdictOf(
      view,
      name,
      checks.find(check => check.name === name),
    ),
  }))
}

/** The worst of a scenario's verdicts. */
export function outcomeOf(verdicts: readonly Verdict[]): Outcome {
  return worst(verdicts.map(({ verdict }) => verdict))
}

function namesToJudge(checks: readonly Check[], view: ScenarioView): string[] {
  const selected = (checkNamesOf(view) ?? applying(view, checks))
    .filter(name => !roundsOf(view).unused.includes(name))
    .concat(partialExemptionsIn(view).map(({ check }) => check))
    .filter(name => checks.find(check => check.name === name)?.unwatched?.(view) === undefined)
  const leftOut = [...(view.run?.plan?.without ?? []), ...Object.keys(view.run?.target?.notApplicable ?? {})]
  const called = checks.flatMap(check => (isCalledFor(check, view) && !leftOut.includes(check.name) ? check.name : []))
  return [...new Set([...selected, ...called, ...namesInSteps(view)])]
}

function isCalledFor(check: Check | ReactiveCheck, view: ScenarioView): boolean {
  return 'alsoIf' in check && check.alsoIf(view)
}

function verdictOf(view: ScenarioView, name: string, check: Check | undefined): Verdict {
  const lacking = check && isCalledFor(check, view) ? undefined : check?.needs?.find(need => lacks(view, need))
  const own = check && lacking === undefined ? ownVerdicts(view, check) : []
  const asserted = stepsVerdict(view, name)
  const verdicts = [...own, asserted].filter(verdict => verdict !== undefined)
  const outcome = worst(verdicts.map(({ verdict }) => verdict))
  const verdict =
    verdicts.find(candidate => candidate.verdict === outcome) ??
    unknown(
      lacking === undefined
        ? check
          ? 'it does not apply to what this scenario did'
          : `there is no check ${name}`
        : `the target has no ${lacking.replaceAll('-', ' ')}`,
    )
  return verdict.verdict === 'pass' ? doubted(view, verdict) : verdict
}

/** If the scenario mixes disruptions, a check may be exempt from one kind of fault and judge all of another. */
function ownVerdicts(view: ScenarioView, check: Check): Verdict[] {
  const exemption = partialExemptionsIn(view).find(one => one.check === check.name)
  if (!exemption) return verdictsInAllPhases(view, check)
  const rest = viewOutside[exemption.during](roundsOf(view).whole)
  return [
    ...(checkNamesOf(view)?.includes(check.name) ? verdictsInAllPhases(view, check) : []),
    rest ? judgeInTime(rest, check) : unknown('it judges the recovered cluster, and no recovery was seen'),
  ]
}

function partialExemptionsIn(view: ScenarioView): Exemption[] {
  const hasFault = evidenceOf(view).faults.length > 0
  return exemptionsOf(view.begin, { hasFault }).filter(({ during }) => during !== 'scenario')
}

/** One verdict, unless the scenario mixes disruptions: then a check judges the rounds that it is meant for. */
function verdictsInAllPhases(view: ScenarioView, check: Check): Verdict[] {
  const { rounds, whole, unused } = roundsOf(view)
  const isCalled = isCalledFor(check, view)
  if (!isCalled && (unused.includes(check.name) || isInapplicable(view, check.name))) return []
  const own = rounds.filter(({ checks }) => checks.includes(check.name)).map(round => round.view)
  const watched = own.filter(round => check.unwatched?.(round) === undefined)
  const ofRounds = (): Verdict[] => watched.map(round => judgeInTime(round, check))
  if (watched.length > 0 && own.length < rounds.length)
    return [...ofRounds(), ...(isCalled ? [judgeInTime(whole, check)] : [])]
  // The whole has the most lenient limits, and shows any gap in the evidence.
  const limitsDiffer = check.bounds.some(limit => own.some(({ bounds }) => bounds[limit] !== whole.bounds[limit]))
  const missed = limitsDiffer ? ofRounds().filter(({ verdict, undecided }) => verdict === 'fail' || undecided) : []
  return [judgeInTime(whole, check), ...missed]
}

function isInapplicable({ begin }: ScenarioView, name: string): boolean {
  return Array.isArray(begin?.inapplicable) && begin.inapplicable.some(one => one?.check === name)
}

function judgeInTime(view: ScenarioView, check: Check): Verdict {
  const { missedLimits, gaps: _, ...verdict } = unlessSlow(() => check.judge(view), unknown)
  const busy = verdict.verdict === 'fail' && missedLimits ? explainedByHost(view, missedLimits) : undefined
  if (!busy) return verdict
  const tolerances = [...(verdict.tolerances ?? []), overloadedHost.name]
  return { ...explainedBy(busy, verdict), verdict: 'unknown', undecided: 'late host', tolerances }
}

/** A pass becomes unknown if the history is incomplete or has invalid lines. */
function doubted(view: ScenarioView, verdict: Verdict): Verdict {
  const { begin, end } = view
  if (begin && !end)
    return unknown(
      `the scenario never ended: the history stops ${atTime(evidenceOf(view).last)}; until then ${verdict.why}`,
      ...verdict.at,
    )
  if (end?.error !== undefined)
    return {
      ...unknown(`the scenario ended early ${atTime(end.t)}: ${end.error}; until then ${verdict.why}`, ...verdict.at),
      undecided: 'ended early',
      told: verdict.why,
    }
  const [invalid] = evidenceOf(view).odd
  return invalid
    ? unknown(`the history has invalid lines: ${invalid.why}; by the other lines, ${verdict.why}`, ...invalid.at)
    : verdict
}

function checkNamesOf({ begin }: ScenarioView): string[] | undefined {
  return Array.isArray(begin?.promises) ? begin.promises.filter(name => typeof name === 'string') : undefined
}

function applying(view: ScenarioView, checks: readonly Check[]): string[] {
  return checks.filter(check => check.applies(view)).map(({ name }) => name)
}
