// Judges the proof of a step's change, and the action whose result that proof decides.
import { baselineOf, differenceFrom, type Baseline } from '../../../faults/baseline.ts'
import { isFamiliar } from '../../../faults/custom/familiar.ts'
import { expectsText, type SourceResult } from '../../../source.ts'
import type { Source } from '../../../sources/keys.ts'
import { isExact } from '../../../values/exact-read.ts'

/** How long an effect may take to show, unless the step has `within`. */
export const usualLag = '30s'

/** How a proof said no before the action. */
export interface UsualNo {
  failure: string | undefined
  /** only of a text match on a console or a page, where an unknown error message lacks the expected text too */
  shown: string | undefined
  /** only of an exact read */
  baseline?: Baseline
}

export function usualNoOf(source: Source, result: SourceResult): UsualNo {
  const { output, shown } = result
  return {
    failure: output.failure,
    shown: source.expect && (output.lacksExitCode || source.page) ? shown : undefined,
    ...(isExact(source) && { baseline: baselineOf(source, result) }),
  }
}

/**
 * A proof that has broken down does not show the change either, so only these answers mean no: a wrong output, "not
 * found", and the exit code or closed port of a proof without conditions. Later, it must also be like the `usual` no.
 */
export function asProof<Result extends SourceResult>(result: Result, source: Source, usual?: UsualNo): Result {
  if (result.answer !== false) return result
  const { failure, status, connection, complaint } = result.output
  const unknown = (why: string): Result => ({ ...result, answer: null, problem: `${result.problem}, which ${why}` })
  const isBare = !expectsText(source) && !source.absent
  // A console's error message means no only if it is in `absent`.
  const isNotFound = status === 404 || status === 410 || complaint !== undefined
  const mayFail = isNotFound || (isBare && (connection || !(source.url ?? source.page)))
  const allowing = (source.url ?? source.page) ? `acceptStatus: [200, ${status ?? 'STATUS'}]` : 'exitCode: any'
  if (failure !== undefined && !mayFail)
    return unknown(`is an error (if it means no, add \`${allowing}\` to \`prove\`)`)
  const isUsual =
    !usual || ((failure ?? usual.failure) === usual.failure && isFamiliar(result.shown, source, usual.shown))
  if (!isUsual) return unknown('is unlike its answer before the action')
  const problem = usual?.baseline && differenceFrom(usual.baseline, source, result)
  return problem === undefined ? result : { ...result, answer: null, problem }
}

/**
 * The answer of a step, from that of its proof. What the action printed decides nothing, and neither does a lost
 * connection. An exit code, an HTTP status, a compared value and a line that was left out are no messages, and count.
 */
export function answerByProof({ answer, output, exact }: SourceResult, proof: boolean | null): boolean | null {
  const { failure, lacksExitCode, isCutShort, timedOut, connection, unanswered } = output
  if (isCutShort) return proof === false && !unanswered ? false : null
  if (exact && !answer) return proof === false ? false : answer
  if (lacksExitCode) return proof
  if (failure !== undefined && !timedOut && connection !== 'lost') return answer === false ? false : null
  return proof === false && answer === null ? null : proof
}
