// Decides whether a run waits for a person.
import { displayId } from '../../../harness/history/stored-ids.ts'
import { needingPerson } from '../../catalogue/needs-person.ts'
import { ExitError, exitCodes } from '../../exit.ts'
import type { Part } from '../../run/run-parts.ts'
import { wantsDashboard, type Options } from './options.ts'

/** Warns about the scenarios that will be skipped for lack of a person. Throws ExitError 2 if --pause has nobody. */
export async function isAttended(parts: Part[], options: Options): Promise<boolean> {
  const canAnswer = process.stdin.isTTY || wantsDashboard(options)
  if (options.pause && !canAnswer)
    throw new ExitError(exitCodes.usage, '--pause needs a terminal or --dashboard, so that you can continue the run')
  if (options.pause) return true
  const needing: string[] = []
  for (const { target, scenarios } of parts) needing.push(...(await needingPerson(target.described, scenarios)))
  if (needing.length === 0) return false
  const ids = needing.map(id => displayId('scenario', id)).join(', ')
  if (!canAnswer)
    process.stderr.write(`warning: ${ids} will not run: a person has to answer, in a terminal or with --dashboard\n`)
  return canAnswer
}
