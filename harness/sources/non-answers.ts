// Recognizes an output that says neither yes nor no, whatever the conditions of its source make of it.
import { expectsText } from '../source.ts'
import { noAnswerIn } from '../text/no-answer.ts'
import { errorWords } from '../text/word-lists.ts'
import { hasWords } from '../text/words.ts'
import { selected, type Judging } from './conditions.ts'
import type { Source } from './keys.ts'
import type { Output } from './output.ts'
import { filledIn, type Place } from './placeholders.ts'
import { nearestLine, quoted } from './text.ts'

/** Set if the program was busy, missing or not logged in. `holds` says whether the source's conditions do. */
export function whyNoAnswer(source: Source, output: Output, judging: Judging, holds: boolean): string | undefined {
  const { expect = [], absent = [], ignore, exitCode, acceptStatus } = source
  const { place, isAction, shown } = judging
  const hasEvidence = holds && absent.length === 0 && (expectsText(source) || isAction)
  const acceptsErrors = (exitCode === 'any' && hasEvidence) || (acceptStatus && holds && absent.length === 0)
  if (acceptsErrors) return undefined
  // Beside a good result, standard error has only warnings.
  const streams = hasEvidence && output.text.trim() !== '' ? [output.text] : [output.text, output.errors ?? '']
  const line = streams
    .map(text => noAnswerIn(selected(text, { ignore }, { place })))
    .find(found => found !== undefined && !expectsError([...expect, ...absent], found, place))
  const advice = hasEvidence && !isAction ? ' (if that line is harmless, `ignore` it)' : ''
  return line && `could not answer: ${quoted(nearestLine(shown, line))}${advice}`
}

/** Whether one of these texts is about that message. `active` is not, although it is in `cannot become active`. */
export function expectsError(texts: string[] | undefined, message: string, place: Place): boolean {
  return (texts ?? []).some(
    words => (errorWords.test(words) || noAnswerIn(words)) && hasWords(message, filledIn(words, place)),
  )
}

export function isUndecodable(text: string): boolean {
  return text.includes('\uFFFD')
}

/** Completes the sentence `node-1 …`. */
export function undecodable({ lacksExitCode }: Output): string {
  return lacksExitCode
    ? 'showed text in another encoding: on a generic node, set `console.encoding`, such as gbk or latin1'
    : 'gave something that is not UTF-8 text: pipe it through iconv or sha256sum'
}

/** Completes the sentence `node-1 …`. */
export function dependsOn(doubt: string): string {
  return `gave an answer that depends on ${doubt}`
}
