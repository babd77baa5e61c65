// Decides whether the `undo` of a step without a proof may run, from nothing but what its action answered.
import { saySource } from '../../../source.ts'
import { printedIn } from '../../../sources/conditions.ts'
import type { Source } from '../../../sources/keys.ts'
import type { Answer } from '../../../sources/note.ts'
import { alreadyExists, creation, existed, noChange } from '../../../text/word-lists.ts'
import { isExact } from '../../../values/exact-read.ts'

/** Whether an action is known to have made its change. Otherwise its undo could delete what the user had before. */
export function hasMadeChange(source: Source, answer: Answer): boolean {
  if (!answer.answer || acceptsError(source, answer)) return false
  const printed = printedIn(answer.output)
  // Most of a page is not about the action.
  if (source.page) return !alreadyExists.test(printed)
  return !noChange.test(printed) && !(creation.test(saySource(source)) && existed.test(printed))
}

/** Whether it may have passed with an error, as a test of a refusal does. A page's status is unknown. */
export function acceptsError(source: Source, { output }: Answer): boolean {
  const { exitCode = 0, acceptStatus = [], expect } = source
  const statuses = output.status === undefined ? acceptStatus : [output.status]
  const allowsFailure = exitCode === 'any' ? !expect && !isExact(source) : exitCode > 0
  return allowsFailure || statuses.some(one => one >= 400) || output.complaint !== undefined
}
