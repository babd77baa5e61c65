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
import { saySelector } from '../values/expectation.ts'
import { secretsIn } from '../values/secrets.ts'

export interface Value {
  /** fit to be shown: a line with a secret has a digest instead */
  lines: string[]
  /** as it was read */
  text: string
  /** what further matches of `extract` have found */
  further: string[]
  /** what an exact read has selected: `Link of ha1` */
  called?: string | undefined
}

export type ValuedAnswer = Answer & { found?: Value }

/** `ifEmpty` is the answer of a source that succeeds without a line to compare. */
export function withValue(one: Answer, { source, redacted }: Valuing, ifEmpty: false | null): ValuedAnswer {
  const { only, ignore, extract, expect = [], equals, oneOf = [] } = source
  const { place, output, exact } = one
  if (one.answer !== true)
    return source.confidential ? { ...one, problem: 'gave no value (its output is confidential)' } : one
  const [first = '', ...further] = exact ? [linesOfValues(exact.values)] : valuesIn(source, output, { place })
  const isPicked = exact !== undefined || extract !== undefined
  const picked = isPicked ? { text: first } : output
  // A secret is recognized by its label, which a selector or `extract` leaves behind.
  const isSecret =
    exact?.values.some(secretsIn(output)) ??
    (isPicked && !withoutSecrets(displayed(output.masked ?? output.text)).includes(picked.text))
  const item = { ...(!isPicked && { only, ignore }), confidential: source.confidential || isSecret }
  const [shown, raw] = [
    linesOf(item, picked, { place, redacted }),
    linesOf(item, picked, { place, redacted, unmasked: true }),
  ]
  if ('problem' in shown) {
    const { incomplete, serverError } = output
    return { ...one, answer: incomplete && !serverError ? null : ifEmpty, problem: incomplete ?? shown.problem }
  }
  const lines = 'lines' in raw ? raw.lines : []
  if (lines.every(line => missingValue.test(line) && ![...expect, equals, ...oneOf].includes(line.trim())))
    return { ...one, answer: null, problem: `showed ${quotedLines(shown.lines)}, which stands for a missing value` }
  const compared = new Set(shown.lines)
  const called = exact && saySelector(source)
  return {
    ...one,
    found: { lines: shown.lines, text: lines.join('\n'), further, called },
    said: `showed ${called ? `${called}: ` : ''}${quotedLines(shown.lines)}`,
    isCompared: isPicked ? undefined : line => compared.has(line),
  }
}

/** An empty value keeps its line, so that the others cannot move into its place. */
function linesOfValues(values: { text: string }[]): string {
  return values.some(({ text }) => text.trim() !== '') ? values.map(({ text }) => text || '""').join('\n') : ''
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
  const [difference] = differs ? differencesAmong([{ where: '', ...one.found }], reference.lines, called) : []
  return { ...one, answer: false, problem: difference?.summary.trim() ?? `still ${one.said}` }
}
