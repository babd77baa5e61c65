// How the endings of a run's scenarios, its run-wide checks and any damage add up to one verdict and exit code.
import { exitCodes, gravest, type ExitCode } from '../../harness/exit-codes.ts'
import type { Ending } from '../../harness/history/history.ts'
import type { Tolerance } from '../../harness/tolerance.ts'
import { countedEnding, type ScenarioEnd } from '../run-file.ts'
import { failuresIn, reasonsOfScenarios, type Reason } from './reasons.ts'
import {
  combinedScope,
  countedScope,
  withUntestedNodes,
  leavesOut,
  sayLeftOut,
  expectedThat,
  type RunScope,
} from './scope.ts'
import type { CheckVerdict } from './recorded.ts'
import type { Topic } from '../../harness/topic.ts'
import { isLeft } from './left.ts'

export interface Overall {
  verdict: Exclude<Ending, 'skipped'>
  exitCode: ExitCode
  /** why it did not pass, the real cause first */
  reasons: Reason[]
  scope: RunScope
  /** the verdicts of checks that judge the whole run instead of one scenario */
  runChecks: (CheckVerdict & { title?: string; topic?: Topic })[]
  /** what is missing from the run's history or evidence */
  damage: string[]
  /** anything that was not checked makes this run inconclusive */
  strict: boolean
  /** the ids of the scenarios that have not run to their end */
  left?: string[]
}

interface Parts extends Pick<Overall, 'runChecks' | 'damage' | 'strict'> {
  scenarios: ScenarioEnd[]
  /** the user named the scenarios, so a skipped one makes the run inconclusive */
  askedByName: boolean
  /** the verdict is no better than this */
  atBest?: Ending
  /** where the tolerances of run-wide checks are looked up */
  tolerances: readonly Tolerance[]
}

export function overall({ scenarios, runChecks, damage, strict, askedByName, atBest, tolerances }: Parts): Overall {
  const scopes = scenarios.flatMap(({ scope }) => scope ?? [])
  const scope: RunScope = {
    ...withUntestedNodes(combinedScope([...scopes, countedScope(runChecks, tolerances)]), scopes),
    skipped: scenarios.flatMap(({ id, verdict, why = '' }) => (verdict === 'skipped' ? [{ id, why }] : [])),
  }
  const failures = failuresIn(runChecks)
  const nothingRan = scenarios.every(({ verdict, onlyWith }) => verdict === 'skipped' || onlyWith !== undefined)
  const unproven = nothingRan || damage.length > 0 || (askedByName && scope.skipped.length > 0)
  const lenient = gravestEnding([
    unproven ? 'inconclusive' : 'pass',
    ...scenarios.map(countedEnding),
    ...failures.map(({ verdict }) => (verdict === 'fail' ? 'fail' : 'inconclusive')),
    atBest ?? 'pass',
  ]) as Overall['verdict']
  const refused = lenient === 'pass' && strict && leavesOut(scope)
  const verdict = refused ? 'inconclusive' : lenient
  const ofRun = (outcome: string): Reason[] => failures.filter(failure => failure.verdict === outcome)
  const ofScenarios = reasonsOfScenarios(scenarios).filter(({ why }) => !damage.includes(why))
  const unexcused = strict && expectedThat('failed', scope).length > 0 ? ['--strict accepts no expected failure'] : []
  const reasons = refused
    ? [{ why: `--strict requires that nothing is skipped: ${sayLeftOut(scope)}` }]
    : [...[...damage, ...unexcused].map(why => ({ why })), ...ofRun('fail'), ...ofScenarios, ...ofRun('unknown')]
  return {
    verdict,
    exitCode: exitCodeOf[verdict],
    reasons: verdict === 'pass' ? [] : reasons,
    scope,
    runChecks,
    damage,
    strict,
    left: scenarios.filter(isLeft).map(({ id }) => id),
  }
}

export const exitCodeOf: Record<Ending, ExitCode> = {
  pass: exitCodes.pass,
  skipped: exitCodes.pass,
  fail: exitCodes.failed,
  inconclusive: exitCodes.inconclusive,
  unfit: exitCodes.unfit,
  unhealed: exitCodes.unhealed,
  interrupted: exitCodes.interrupted,
}

/** The ending with the most serious exit code; of equal ones, the first. */
export function gravestEnding(endings: Ending[]): Ending {
  const code = gravest(endings.map(ending => exitCodeOf[ending]))
  return endings.find(ending => exitCodeOf[ending] === code) ?? 'inconclusive'
}
