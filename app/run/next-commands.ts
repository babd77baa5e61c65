// The commands that follow a run of a suite: one repeats what did not pass, and one continues with what is left.
import { relative } from 'node:path'
import { displayId } from '../../harness/history/stored-ids.ts'
import { countedEnding, type RunFile, type ScenarioEnd } from '../../reports/run-file.ts'
import { isLeft } from '../../reports/verdict/left.ts'
import type { Suite } from '../../reports/verdict/resumed.ts'
import { commandLine } from './rerun-command.ts'

export type NextCommands = Pick<RunFile, 'rerun' | 'resume'>

/** `same` is the command as it was typed, if that selects all that is left. */
export function nextCommands(
  scenarios: ScenarioEnd[],
  runDir: string,
  suite: Pick<Suite, 'command' | 'scenarios'>,
  same?: string,
): NextCommands {
  const resuming = (command: string): string => `${command} ${commandLine(['--resume', fromHere(runDir)])}`
  const repeating = (those: ScenarioEnd[]): string =>
    `${suite.command} ${commandLine(['--case', ...namesOf(those, suite)])}`
  const tests = scenarios.filter(({ onlyWith }) => !onlyWith)
  const [left, open] = [tests.filter(isLeft), notPassed(tests).filter(one => !isLeft(one))]
  const resume = left.length > 0 ? resuming(same ?? repeating(left)) : undefined
  return { resume, rerun: open.length > 0 ? resuming(repeating(open)) : resume }
}

/** For a run that only `merge --strict` has judged strictly, and that therefore cannot be resumed. */
export const strictlyAnew: typeof nextCommands = (scenarios, _runDir, suite) => ({
  resume: undefined,
  rerun: `${suite.command} ${commandLine(['--strict', ...namesOf(notPassed(scenarios), suite)])}`,
})

/** Repeating a skipped scenario or an expected failure would change nothing. */
export function notPassed(scenarios: ScenarioEnd[]): ScenarioEnd[] {
  return scenarios.filter(one => !one.onlyWith && one.verdict !== 'skipped' && countedEnding(one) !== 'pass')
}

export function namesOf(those: ScenarioEnd[], { scenarios }: Pick<Suite, 'scenarios'>): string[] {
  return those.map(({ id }) => scenarios.find(one => one.id === id)?.file ?? displayId('scenario', id))
}

/** A path below the current folder stays valid if that folder is moved. */
export function fromHere(path: string): string {
  const short = relative(process.cwd(), path)
  return /^\w/.test(short) ? short : path
}
