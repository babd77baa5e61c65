// Turns answers into values that can be remembered and compared. An empty or failed answer is never a value.
import { isDeepStrictEqual } from 'node:util'
import { displayed } from '../text/displayed-text.ts'
import { missingValue } from '../text/word-lists.ts'
import { quotedLines } from './judged-lines.ts'
import { linesOf } from './synced-lines.ts'
import type { Answer } from './note.ts'
import { differencesAmong } from './differences.ts'
import type { Source, SyncedItem } from './keys.ts'
import { withoutSecrets } from '../text/secrets-in-text.ts'
import { valuesIn } from './conditions.ts'

export interface Value {
  /** fit to be shown: a line with a secret has a digest instead */
  lines: string[]
  /** as it was read */
  text: string
  /** what further matches of `extract` have found */
  further: string[]
}

export type ValuedAnswer = Answer & { found?: Value }

/** `ifEmpty` is the answer of a source that succeeds without a line to compare. */
export function withValue(one: Answer, { source, redacted }: Valuing, ifEmpty: false | null): ValuedAnswer {
  const { only, ignore, extract, expect = [] } = source
  const { place, output } = one
  if (one.answer !== true)
    return source.confidential ? { ...one, problem: 'gave no value (its output is confidential)' } : one
  const [first = '', ...further] = valuesIn(source, output, { place })
  const picked = extract === undefined ? output : { text: first }
  // A secret is recognized by its label, which `extract` leaves behind.
  const isSecret =
    extract !== undefined && !withoutSecrets(displayed(output.masked ?? output.text)).includes(picked.text)
  const item = { ...(extract === undefined && { only, ignore }), confidential: source.confidential || isSecret }
  const [shown, raw] = [
    linesOf(item, picked, { place, redacted }),
    linesOf(item, picked, { place, redacted, unmasked: true }),
  ]
  if ('problem' in shown) {
    const { incomplete, serverError } = output
    return { ...one, answer: incomplete && !serverError ? null : ifEmpty, problem: incomplete ?? shown.problem }
  }
  const lines = 'lines' in raw ? raw.lines : []
  if (lines.every(line => missingValue.test(line) && !expect.includes(line.trim())))
    return { ...one, answer: null, problem: `showed ${quotedLines(shown.lines)}, which stands for a missing value` }
  const compared = new Set(shown.lines)
  return {
    ...one,
    found: { lines: shown.lines, text: lines.join('\n'), further },
    said: `showed ${quotedLines(shown.lines)}`,
    isCompared: extract === undefined ? line => compared.has(line) : undefined,
  }
}

interface Valuing {
  source: Source & Pick<SyncedItem, 'confidential'>
  redacted(text: string): string
}

/** `called` names the reference in the difference. */
export function comparedWith(
  one: ValuedAnswer,
  reference: Value | undefined,
  { called, changed = false }: { called: string; changed?: boolean | undefined },
): ValuedAnswer {
  if (!one.found || !reference) return one
  const differs = one.found.text !== reference.text
  if (!differs && !isDeepStrictEqual(one.found.further, reference.further))
    return {
      ...one,
      answer: null,
      problem: `${one.said}, but a further match of \`extract\` differs from ${called}: compare lines with \`only\``,
    }
  if (changed === differs) return one
  const [difference] = differs ? differencesAmong([{ where: '', lines: one.found.lines }], reference.lines, called) : []
  return { ...one, answer: false, problem: difference?.summary.trim() ?? `still ${one.said}` }
}
