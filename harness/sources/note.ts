// Notes the answers of a source's places as evidence, and makes one poll of them.
import { note } from '../scenario/steps/notes.ts'
import type { SourceResult } from '../source-result.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'
import type { PollResult } from '../time/eventually.ts'
import { judgedOutput, sayEach, type LineFilter } from './judged-lines.ts'
import type { NamedCheck, SyncedItem } from './keys.ts'
import { NoEvidence, OnlyTimeouts, picturedNow, ProductError, UnclearAnswer } from './output.ts'
import type { Place } from './placeholders.ts'

export interface Answer extends SourceResult {
  where: string
  place: Place
  /** what a good answer showed, if not the lines that the source expects */
  said?: string
  isCompared?: LineFilter | undefined
}

interface Noting {
  titleAt(where: string): string
  redacted(text: string): string
  /** goes before what was observed */
  lead?: string
}

/** Rejects as `requireEvidence` does. */
export async function noteAnswers(
  source: NamedCheck & Pick<SyncedItem, 'confidential'>,
  answers: Answer[],
  { titleAt, redacted, lead = '' }: Noting,
): Promise<PollResult<Answer[]>> {
  const judged = answers.map(one => ({ ...judgedOutput(source, one.output, { ...one, redacted }), ...one }))
  const bad = judged.filter(({ answer }) => answer !== true)
  // A step keeps only its last notes.
  for (const one of source.confidential ? [] : [...judged.filter(({ answer }) => answer), ...bad]) {
    const { where, output, text, isJudged } = one
    const picture = bad.length > 0 ? await picturedNow(output.picture) : output.picture
    if (picture || text() !== '')
      note(where, { title: redacted(titleAt(where)), text, ...(isJudged && { isJudged }), ...(picture && { picture }) })
  }
  const said = bad.length > 0 ? sayEach(bad, ({ problem }) => problem) : sayEach(judged, one => one.said)
  const observed = lead + withoutSecrets(redacted(said))
  requireEvidence(answers, observed)
  return { value: answers, satisfied: bad.length === 0, observed }
}

/** A "no" decides. Otherwise this throws if an answer is unknown, which makes the assertion inconclusive. */
export function requireEvidence(answers: SourceResult[], observed: string): void {
  const unknown = answers.filter(({ answer }) => answer === null)
  if (unknown.length === 0 || answers.some(({ answer }) => answer === false)) return
  if (unknown.some(({ isProductError }) => isProductError)) throw new ProductError(observed)
  if (unknown.some(hasAnswered)) throw new UnclearAnswer(observed)
  throw unknown.every(({ output }) => output.timedOut) ? new OnlyTimeouts(observed) : new NoEvidence(observed)
}

function hasAnswered({ output: { text, timedOut, unanswered, incomplete } }: SourceResult): boolean {
  return text.trim() !== '' && !timedOut && !unanswered && incomplete === undefined
}
