// Decides whether the `undo` of a step without a proof may run, from nothing but what its action answered.
import { saySource } from '../../../source.ts'
import { printedIn } from '../../../sources/conditions.ts'
import type { Source } from '../../../sources/keys.ts'
import type { Answer } from '../../../sources/note.ts'
import { alreadyExists, creation, existed, noChange } from '../../../text/word-lists.ts'

/** Whether an action is known to have made its change. Otherwise its undo could delete what the user had before. */
export function hasMadeChange(source: Source, answer: Answer): boolean {
  const { exitCode, expect, page } = source
  if (!answer.answer || wasMeantToFail(source, answer) || (exitCode === 'any' && !expect)) return false
  const printed = printedIn(answer.output)
  // Most of a page is not about the action.
  if (page) return !alreadyExists.test(printed)
  return !noChange.test(printed) && !(creation.test(saySource(source)) && existed.test(printed))
}

/** Whether it passed with an error, as a test of a refusal does. The status of a page's requests is not known. */
export function wasMeantToFail({ exitCode = 0, acceptStatus = [] }: Source, { output }: Answer): boolean {
  const statuses = output.status === undefined ? acceptStatus : [output.status]
  return (exitCode !== 'any' && exitCode > 0) || statuses.some(one => one >= 400) || output.complaint !== undefined
}
