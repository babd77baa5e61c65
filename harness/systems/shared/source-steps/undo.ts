// Decides whether the `undo` of a step without a proof may run, from nothing but what its action answered.
import { saySource } from '../../../source.ts'
import { printedIn } from '../../../sources/conditions.ts'
import type { Source } from '../../../sources/keys.ts'
import type { Answer } from '../../../sources/note.ts'
import { alreadyExists, creation, existed, noChange } from '../../../text/word-lists.ts'
import { isExact } from '../../../values/exact-read.ts'

/** Whether an action is known to have made its change. Otherwise its undo could delete what the user had before. */
export function hasMadeChange(source: Source, answer: Answer): boolean {
  return answer.answer === true && !acceptsError(source, answer) && !deniesChange(source, printedIn(answer.output))
}

/** Whether only words that the step does not expect keep its undo from running. They may be about something else. */
export function isWithheldByWords(source: Source, answer: Answer): boolean {
  if (!answer.answer || acceptsError(source, answer)) return false
  return deniesChange(source, printedIn(answer.output)) && !source.expect?.some(text => deniesChange(source, text))
}

function deniesChange(source: Source, text: string): boolean {
  // Most of a page is not about the action.
  if (source.page) return alreadyExists.test(text)
  return noChange.test(text) || (creation.test(saySource(source)) && existed.test(text))
}

/** Whether it may have passed with an error, as a test of a refusal does. A page's status is unknown. */
function acceptsError(source: Source, { output }: Answer): boolean {
  const { exitCode = 0, acceptStatus = [], expect } = source
  const statuses = output.status === undefined ? acceptStatus : [output.status]
  const allowsFailure = exitCode === 'any' ? !expect && !isExact(source) : exitCode > 0
  return allowsFailure || statuses.some(one => one >= 400) || output.complaint !== undefined
}
