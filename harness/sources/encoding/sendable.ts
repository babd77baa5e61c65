// Finds out beforehand whether the remembered values of an action can be encoded.
import type { Source } from '../keys.ts'
import { filledIn, type Place } from '../placeholders.ts'
import { asArgument } from './console.ts'
import { requestAt } from './request.ts'
import { withValuesQuoted } from './shell.ts'

/** Throws `NotSent`. `isTyped` says that its command goes to a console. */
export function requireSendable(source: Source, place: Place, isTyped: boolean): void {
  if ((source.url ?? source.page) !== undefined) requestAt(source, place, true)
  else if (isTyped) filledIn(source.command ?? '', place, asArgument)
  else withValuesQuoted(source, place, true)
  for (const answer of Object.values(source.answers ?? {}))
    if (typeof answer === 'string') filledIn(answer, place, asArgument)
}
