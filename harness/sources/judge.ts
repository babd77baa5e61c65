// Says whether the output of a source is as expected.
import type { SourceResult } from '../source-result.ts'
import type { TargetNode } from '../target/target.ts'
import { displayed } from '../text/displayed-text.ts'
import { whyEmptyProof } from './empty-proof.ts'
import type { NamedCheck, Source } from './keys.ts'
import type { Output } from './output.ts'
import { filledIn, lineFilter, type Place } from './placeholders.ts'
import { nearestLine, primaryIn, quoted, withFullNames } from './text.ts'
import { affirms, hasWords } from '../text/words.ts'

export interface Judging {
  place: Place
  /** the output without secrets */
  shown: string
  nodes: readonly TargetNode[]
}

export function answerIn(source: Source, read: Output, judging: Judging): Pick<SourceResult, 'answer' | 'problem'> {
  const output = withComplaintJudged(read, source, judging.place)
  const problem = problemIn(source, output, judging)
  const { timedOut, unanswered, complaint, loginPage, text, incomplete } = output
  if (problem !== undefined) {
    const isUnclear = complaint !== undefined || incomplete !== undefined || loginPage === text
    const isUnknown = timedOut || unanswered || (isUnclear && absentTextIn(source, output, judging) === undefined)
    return { answer: isUnknown ? null : false, problem }
  }
  const holdsOn = (other: string): boolean => problemIn(source, { text: other }, judging) === undefined
  // A source that expects nothing holds on any page, also on the login page that it has passed.
  const judged = source.expect || loginPage === text ? output : { ...output, loginPage: undefined }
  const why = whyEmptyProof(source, judged, { ...judging, holdsOn, needsAll: source.absent !== undefined })
  return why === undefined ? { answer: true } : { answer: null, problem: why }
}

/** Completes the sentence `node-1 …`; undefined if the output is as expected. `shown` has no secrets. */
export function problemIn(check: NamedCheck, output: Output, judging: Judging): string | undefined {
  const { expect = [], absent = [], extract, primary: pattern } = check
  const { text: printed, errors = '', failure, complaint } = output
  const { place, shown, nodes } = judging
  const near = (words: string): string =>
    shown === '' ? 'nothing' : quoted(nearestLine(selected(shown, check, place) || shown, words))
  if (failure !== undefined)
    return shown === '' ? failure : `${failure}: ${complaint ? near(complaint) : quoted(shown)}`
  const text = `${printed}\n${errors}`
  const spellings = spellingsOf(check, output, judging)
  if (check.only !== undefined && spellings.join('').trim() === '')
    return `showed no line that matches ${quoted(filledIn(check.only, place))}`
  const missing = expect.map(words => filledIn(words, place)).find(words => !spellings.some(one => affirms(one, words)))
  if (missing !== undefined) return `did not show ${quoted(missing)}, but ${near(missing)}`
  // A command that prints nothing lacks every text.
  if (absent.length > 0 && selected(text, check, place).trim() === '') return 'showed nothing'
  const present = absentTextIn(check, output, judging)
  if (present !== undefined) return `showed ${near(present)}`
  if (extract !== undefined && valueIn(check, printed) === undefined)
    return `showed nothing that \`extract\` matches, but ${near(extract)}`
  if (pattern === undefined) return undefined
  const named = primaryIn(text, pattern, nodes)
  if (named === undefined) return `named no primary, but showed ${near(pattern)}`
  return named === place.primary?.name ? undefined : `named ${named} as primary`
}

/** The first text of `absent` that the output has. */
function absentTextIn(source: Source, output: Output, judging: Judging): string | undefined {
  const [{ absent = [] }, { place }] = [source, judging]
  const spellings = spellingsOf(source, output, judging)
  return absent.map(words => filledIn(words, place)).find(words => spellings.some(one => hasWords(one, words)))
}

/** What the first group of `extract` finds, or else the whole text. */
export function valueIn({ extract }: Source, text: string): string | undefined {
  return (extract === undefined ? displayed(text) : new RegExp(extract, 'm').exec(displayed(text))?.[1])?.trim()
}

function spellingsOf(
  check: NamedCheck,
  { text, errors = '', styled = '' }: Output,
  { place, nodes }: Judging,
): string[] {
  const printed = selected(`${text}\n${errors}`, check, place)
  // Capitals could hide a line from `ignore`.
  return [printed, check.ignore ? '' : selected(styled, check, place), withFullNames(printed, nodes)]
}

function selected(text: string, check: NamedCheck, place: Place): string {
  return displayed(text).split('\n').filter(lineFilter(check, place)).join('\n')
}

/** A console's error message is a failure, unless it is what the source expects. */
export function withComplaintJudged(output: Output, { expect = [] }: Source, place: Place): Output {
  const { complaint } = output
  // A text that names no failure, such as `active`, may also be part of `cannot become active`.
  const isExpected = (words: string): boolean =>
    /\b(?:error|fail\w*|fatal|not?|cannot|unable|already)\b/i.test(words) &&
    hasWords(complaint ?? '', filledIn(words, place))
  return complaint === undefined || expect.some(isExpected) ? output : { ...output, failure: 'printed an error' }
}

/** A claim counts even beside an error about something else. With `absent`, only its texts or a closed port say no. */
export function roleIn(source: Source, output: Output, judging: Judging): ReturnType<typeof answerIn> {
  const said = answerIn(source, output, judging)
  if (said.answer || absentTextIn(source, output, judging) !== undefined || output.connection) return said
  const errors = output.complaint?.split('\n')
  if (errors && source.expect) {
    const rest = output.text.split('\n').filter(line => !errors.includes(line.trim()))
    if (answerIn(source, { text: rest.join('\n') }, judging).answer) return { answer: true }
  }
  if (!source.absent || output.unanswered || output.timedOut) return said
  return { answer: null, problem: `${said.problem} (if that means "not primary", add it to \`absent\`)` }
}
