// Turns answers into values that can be remembered and compared. An empty or failed answer is never a value.
import { displayed } from '../../../text/displayed-text.ts'
import { whyEmptyProof } from '../../../sources/empty-proof.ts'
import { differencesAmong } from '../../generic/inspections/in-sync.ts'
import { valueIn } from '../../../sources/judge.ts'
import { quotedLines } from '../../../sources/judged-lines.ts'
import type { Output } from '../../../sources/output.ts'
import { linesOf } from '../../../sources/synced-lines.ts'
import type { Answer, StepReader } from './step-reader.ts'

export interface Value {
  /** fit to be shown: a line with a secret has a digest instead */
  lines: string[]
  /** as it was read */
  text: string
}

export type ValuedAnswer = Answer & { found?: Value }

/** `ifEmpty` is the answer of a source that succeeds without a line to compare. */
export function withValue(one: Answer, { source, target, redacted }: StepReader, ifEmpty: false | null): ValuedAnswer {
  const { only, ignore, confidential, extract } = source
  const { place, output } = one
  if (one.answer !== true) return confidential ? { ...one, problem: 'gave no value (its output is confidential)' } : one
  const read = ({ text, masked = text }: Output, unmasked?: true): ReturnType<typeof linesOf> => {
    const picked = extract === undefined ? displayed(masked) : (valueIn(source, text) ?? '')
    return linesOf({ only, ignore, confidential }, { text: picked }, { place, redacted, ...(unmasked && { unmasked }) })
  }
  const [shown, raw] = [read(output), read(output, true)]
  if ('problem' in shown) {
    const { incomplete, serverError } = output
    return { ...one, answer: incomplete && !serverError ? null : ifEmpty, problem: incomplete ?? shown.problem }
  }
  const holdsOn = (text: string): boolean => source.expect === undefined && 'lines' in read({ text })
  const problem = whyEmptyProof(source, output, { place, nodes: target.nodes, holdsOn, needsAll: true })
  if (problem !== undefined) return { ...one, answer: null, problem }
  const compared = new Set(shown.lines)
  return {
    ...one,
    found: { lines: shown.lines, text: 'lines' in raw ? raw.lines.join('\n') : '' },
    said: `showed ${quotedLines(shown.lines)}`,
    isCompared: extract === undefined ? line => compared.has(line) : undefined,
  }
}

/** `called` names the reference in the difference. */
export function comparedWith(
  one: ValuedAnswer,
  reference: Value | undefined,
  { called, changed = false }: { called: string; changed?: boolean | undefined },
): ValuedAnswer {
  if (!one.found || !reference) return one
  const [difference] = differencesAmong([{ where: '', lines: one.found.lines }], reference.lines, called)
  if (changed === (difference !== undefined)) return one
  return { ...one, answer: false, problem: difference?.summary.trim() ?? `still ${one.said}` }
}
