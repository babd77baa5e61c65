// The one judge: it says yes, no or unknown about the output of a source. "No" needs evidence as much as "yes" does.
import { EventEmitter } from 'node:events'
import { redactorFor } from '../access/secrets.ts'
import type { Purpose, SourceOptions, SourceResult } from '../source-result.ts'
import type { Target } from '../target/target.ts'
import { displayed } from '../text/displayed-text.ts'
import { asEvidence, withoutSecrets } from '../text/secrets-in-text.ts'
import {
  absentTextIn,
  problemIn,
  selected,
  type Judgement,
  type Judging,
  missingTextIn,
  valuesIn,
} from './conditions.ts'
import { whyEmptyProof } from './empty-proof.ts'
import type { NamedCheck, Source } from './keys.ts'
import { expectsError, isUndecodable, undecodable, whyNoAnswer, dependsOn } from './non-answers.ts'
import type { Output } from './output.ts'
import { type Place, filledIn } from './placeholders.ts'
import { alternatives, spacedPattern } from '../text/words.ts'
import { isExact } from '../values/exact-read.ts'
import { secretsIn } from '../values/secrets.ts'
import { exactAnswer } from './exact.ts'
import { unlessSlow, UserPattern } from '../text/user-pattern.ts'
import { ambiguityIn } from './ambiguity.ts'
import { whyUnread } from './unread-rows.ts'

/** What a source has made of an output. */
export interface JudgedRead {
  source: NamedCheck
  place: Place
  result: SourceResult
}

/** A saved check listens, because it keeps only the words that were judged. */
export const judgements: EventEmitter<{ read: [JudgedRead] }> = new EventEmitter()

/** Judges the output as it is, and masks only what is shown. */
export function judge(
  source: NamedCheck,
  output: Output,
  { place, target, secrets, ...purpose }: Purpose & Pick<SourceOptions, 'secrets'> & { place: Place; target: Target },
): SourceResult {
  const { text, masked = text, errors = '' } = output
  // The source may be a scenario's own, with secrets that the target does not name.
  const redacted = redactorFor([target, source], secrets)
  const safe = (words: string): string => withoutSecrets(redacted(words))
  const shown = asEvidence(redacted(displayed(`${masked}\n${errors}`)))
  const judging = { ...purpose, place, shown, nodes: target.nodes }
  const read = { ...output, masked: redacted(masked) }
  const isSecret = secretsIn(output)
  const {
    problem,
    value = '',
    ...said
  } = unlessSlow<Judgement & { value?: string | undefined }>(() => {
    const judged = (purpose.isRole ? roleIn : answerIn)(source, read, judging)
    const values = judged.exact?.values.map(one => (isSecret(one) ? '…' : one.text)).join('\n')
    const searched = source.extract === undefined ? masked : text
    return { ...judged, value: values ?? valueIn(source, selected(searched, source, judging)) }
  }, unjudged)
  const result = {
    ...said,
    ...(problem !== undefined && { problem: safe(problem) }),
    shown,
    value: safe(value),
    output,
  }
  judgements.emit('read', { source, place, result })
  return result
}

export function unjudged(why: string): Judgement {
  return { answer: null, problem: `gave an answer that cannot be judged, because ${why}` }
}

/** Every way to read the output must give the same answer, and a text must have only one meaning in it. */
export function answerIn(source: NamedCheck, output: Output, judging: Judging): Judgement {
  const said = answerToReading(source, output, judging)
  const gistOf = (text: string): string => {
    const { answer, exact } = answerToReading(source, { ...output, text }, judging)
    return JSON.stringify([
      answer,
      judging.isRole && absentTextIn(source, { text }, judging) !== undefined,
      judging.isValue &&
        (exact?.values.map(one => one.text) ?? (source.extract && valuesIn(source, { text }, judging))),
    ])
  }
  const other = output.otherReadings?.find(({ text }) => gistOf(text) !== gistOf(output.text))
  if (other && said.answer !== null) return { answer: null, problem: dependsOn(other.doubt) }
  const unread = whyUnread(source, output, said, judging)
  if (unread !== undefined) return { answer: null, problem: unread }
  // An action is proven by its effect, and a value is compared whole.
  const problem = said.answer && !judging.isAction && !judging.isValue && ambiguityIn(source, output, judging)
  return problem ? { answer: null, problem, isAmbiguous: true } : said
}

/** A claim counts even beside an error about something else. With `absent`, only its texts or a closed port say no. */
export function roleIn(source: Source, output: Output, asked: Judging): Judgement {
  const judging = { ...asked, isRole: true }
  const said = answerIn(source, output, judging)
  const denial = absentTextIn(source, output, judging)
  if (denial !== undefined && hasClaimBeside(denial, source, output, judging))
    return {
      answer: null,
      problem: `${said.problem}, but also the text of a primary: select the node's own role with \`only\``,
    }
  if (said.answer || said.isAmbiguous || said.exact || denial !== undefined || output.connection) return said
  const errors = output.complaint?.split('\n')
  if (errors && (source.expect ?? isExact(source))) {
    const rest = output.text.split('\n').filter(line => !errors.includes(line.trim()))
    if (answerIn(source, { text: rest.join('\n') }, judging).answer) return { answer: true }
  }
  if (source.module !== undefined && output.failure !== undefined) return { ...said, answer: null }
  if (!source.absent || (said.answer === null && !said.isProductError)) return said
  return { answer: null, problem: `${said.problem} (if that means "not primary", add it to \`absent\`)` }
}

/** A product that answers its health check with an error message is not healthy. */
export function healthIn(source: Source, output: Output, judging: Judging): Judgement {
  const { isProductError, ...said } = answerIn(source, output, judging)
  return isProductError ? { ...said, answer: false } : said
}

/** What the first group of `extract` finds, or else the whole text. */
export function valueIn({ extract }: Source, text: string): string | undefined {
  return (extract === undefined ? displayed(text) : new UserPattern(extract, 'm').exec(displayed(text))?.[1])?.trim()
}

/** A console's error message is a failure, unless it is what the source expects. */
export function withComplaintJudged(output: Output, { expect }: Source, place: Place): Output {
  const { complaint } = output
  return complaint === undefined || expectsError(expect, complaint, place)
    ? output
    : { ...output, failure: 'printed an error' }
}

/** `Peer: Stopped` does not deny `Local: Active`. But `Local: Standby` denies `Active`, and so does `Active (held)`. */
function hasClaimBeside(denial: string, source: Source, output: Output, judging: Judging): boolean {
  if (isExact(source)) return exactAnswer(source, withoutErrors(output), judging)?.answer === true
  const claims = source.expect?.map(words => filledIn(words, judging.place))
  const hasLabel = (words: string): boolean => /[:=]/.test(words)
  if (!claims || (hasLabel(denial) && !claims.some(hasLabel))) return false
  const [claim, gap] = [`(?:${alternatives(claims)})`, String.raw`[^\p{L}\d\n,;]*`]
  const denied = new RegExp(`(?:${claim}${gap})?${spacedPattern(denial)}(?:${gap}${claim})?`, 'gu')
  return missingTextIn(source, { text: displayed(output.text).replaceAll(denied, '_') }, judging) === undefined
}

/** Beside an exact read, `expect` and `absent` remain text matches on the whole output. */
function answerToReading(source: NamedCheck, read: Output, judging: Judging): Judgement {
  if (!isExact(source)) return textAnswer(source, read, judging)
  const { expect, absent, only, ignore, exitCode, acceptStatus } = source
  const texts = { expect, absent, only, ignore, exitCode, acceptStatus }
  if ((expect ?? absent) === undefined) return exactAnswer(source, read, judging) ?? textAnswer(texts, read, judging)
  const said = textAnswer(texts, read, { ...judging, isBesideExactRead: true })
  return (said.answer && exactAnswer(source, withoutErrors(read), judging)) || said
}

function withoutErrors(output: Output): Output {
  return { ...output, failure: undefined, complaint: undefined }
}

function textAnswer(source: NamedCheck, read: Output, judging: Judging): Judgement {
  const output = withComplaintJudged(read, source, judging.place)
  const problem = problemIn(source, output, judging)
  if (problem === undefined) {
    const why = whyNoAnswer(source, output, judging, true) ?? whyEmptyProof(source, output, judging)
    return why === undefined ? { answer: true } : { answer: null, problem: why }
  }
  const { timedOut, unanswered, complaint, loginPage, text, incomplete, serverError, failure } = output
  if (timedOut || unanswered) return { answer: null, problem }
  const why = whyNoAnswer(source, output, judging, false)
  if (why !== undefined) return { answer: null, problem: why }
  if (loginPage === text) return { answer: null, problem: `showed a login page, and ${problem}` }
  if (absentTextIn(source, output, judging) !== undefined) return { answer: false, problem }
  if (complaint !== undefined) return { answer: null, problem, isProductError: true }
  if (failure === undefined && isUndecodable(text)) return { answer: null, problem: undecodable(output) }
  if (incomplete === undefined) return { answer: false, problem }
  // A page that is only slow is missing evidence. One that lacks the result after a server error is wrong.
  return { answer: serverError && !judging.isRole ? false : null, problem: `${incomplete}, and ${problem}` }
}
