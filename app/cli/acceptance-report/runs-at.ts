// Finds the runs that an argument of `haywire acceptance-report` refers to.
import { existsSync, readdirSync, realpathSync } from 'node:fs'
import { join } from 'node:path'
import { hasResult, isRunFolder } from '../../../reports/run-file.ts'
import { planRunAt } from '../../../reports/test-plan/earlier-runs.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import { findRun } from '../../run/folder.ts'

/** Returns one run, or all runs in a folder written by `run --repeat`. */
export function runsAt(asked: string): string[] {
  const found = findRun(asked)
  if (found === undefined)
    throw new ExitError(
      exitCodes.usage,
      asked === 'latest'
        ? 'runs/latest does not exist here. Give the path of a run folder.'
        : `run ${asked} not found, here or under runs/`,
    )
  const folder = realpathSync(found)
  if (isRunFolder(folder) || planRunAt(folder)) return [folder]
  const inside = readdirSync(folder, { withFileTypes: true })
    .filter(entry => entry.isDirectory())
    .map(({ name }) => join(folder, name))
  if (!inside.some(isRunFolder))
    throw new ExitError(
      exitCodes.usage,
      `${asked} is not the folder of a finished run: history.jsonl or run.json is missing`,
    )
  const lost = inside.find(run => hasResult(run) && !isRunFolder(run))
  if (lost !== undefined)
    throw new ExitError(exitCodes.usage, `${lost} has no history.jsonl; restore it, or name the other runs one by one`)
  // Include unfinished runs: leaving one out could hide a failure.
  return inside.filter(run => existsSync(join(run, 'history.jsonl'))).toSorted()
}
