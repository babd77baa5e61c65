// Applies the conditions of a source to its output: `expect`, `absent`, `extract`, `number` and `primary`.
import { linesOf, rejectionIn } from '../access/console/errors.ts'
import { hasVersion } from '../access/http/meta-versions.ts'
import { listed } from '../checks/analysis/format.ts'
import { message, nested } from '../message.ts'
import type { Purpose, SourceResult } from '../source-result.ts'
import type { TargetNode } from '../target/target.ts'
import { displayed } from '../text/displayed-text.ts'
import { whyFailed } from '../text/gist.ts'
import { withoutMetricComments } from '../text/metric-comments.ts'
import { meetsRule } from '../text/number-rules.ts'
import { affirms, hasWords } from '../text/words.ts'
import { isAboutValue } from './extracted-text.ts'
import type { NamedCheck, Source } from './keys.ts'
import type { Output } from './output.ts'
import { filledIn, lineFilter, type Place } from './placeholders.ts'
import { nearestLine, primaryIn, quoted, withFullNames } from './text.ts'
import { isExact } from '../values/exact-read.ts'
import { sayExpected } from '../values/expectation.ts'
import { withValuesOf } from '../values/select.ts'
import { UserPattern } from '../text/user-pattern.ts'

export type Judgement = Pick<SourceResult, 'answer' | 'problem' | 'isProductError' | 'isAmbiguous' | 'exact'>

export interface Judging extends Purpose {
  place: Place
  /** the output without secrets */
  shown: string
  nodes: readonly TargetNode[]
  /** an exact read follows, which needs values that an error message lacks */
  isBesideExactRead?: boolean
}

/** Completes the sentence `node-1 …`; undefined if the output is as expected. */
export function problemIn(check: NamedCheck, output: Output, judging: Judging): string | undefined {
  const { absent, extract, only, primary: pattern } = check
  const { failure, complaint } = output
  const { place, shown, nodes } = judging
  const near = (words: string): string =>
    shown === '' ? 'nothing' : quoted(nearestLine(selected(shown, check, judging) || shown, words))
  const rejection = output.isRejected ? rejectionIn(shown, place.node?.console?.errors) : undefined
  if (failure !== undefined) {
    const why = rejection ?? failureIn(shown, output)
    return why === '' ? failure : `${failure}: ${complaint ? near(complaint) : quoted(why)}`
  }
  const isEmpty = spellingsOf(check, output, judging).join('').trim() === ''
  if (only !== undefined && isEmpty) return `showed no line that matches ${quoted(filledIn(only, place))}`
  if (extract !== undefined && valuesIn(check, output, judging).length === 0)
    return `showed nothing that \`extract\` matches, but ${near(extract)}`
  const missing = missingTextIn(check, output, judging)
  if (missing !== undefined)
    return judgesValue(missing, check, judging)
      ? `did not show ${quoted(missing)} in what \`extract\` finds: ${near(extract ?? '')}${ifElsewhere(missing, output)}`
      : `did not show ${quoted(missing)}, but ${near(missing)}${check.url ? ifInCode(missing, output) : ''}`
  // A command that prints nothing lacks every text.
  if (absent && isEmpty) return 'showed nothing'
  const present = absentTextIn(check, output, judging)
  if (present !== undefined) return `showed ${near(present)}`
  const wrong = comparisonsIn(check, output, judging).find(({ holds }) => holds === false)
  if (wrong) return `showed ${quoted(wrong.value)}, which is not ${wrong.rule}`
  if (pattern === undefined) return undefined
  const named = primaryIn(selected(printedIn(output), check, judging), pattern, nodes)
  if (named === undefined) return `named no primary, but showed ${near(pattern)}`
  return named === place.primary?.name ? undefined : `named ${named} as primary`
}

/** `shown` ends with the lines of the standard error. */
function failureIn(shown: string, { errors = '' }: Output): string {
  const lines = linesOf(shown)
  const end = Math.max(0, lines.length - linesOf(displayed(errors)).length)
  return whyFailed(lines.slice(0, end).join('\n'), lines.slice(end).join('\n'))
}

/** The first text of `absent` that the output has. */
export function absentTextIn(source: Source, output: Output, judging: Judging): string | undefined {
  const searched = spellingsOf(source, output, judging)
  return source.absent
    ?.map(words => filledIn(words, judging.place))
    .find(words => searched.some(one => hasWords(one, words)))
}

/** Each value with each rule of `number`. */
export function comparisonsIn(
  source: Source,
  output: Output,
  judging: Judging,
): { value: string; rule: string; holds: ReturnType<typeof meetsRule> }[] {
  return (source.number ?? [])
    .map(written => filledIn(written, judging.place))
    .flatMap(rule => valuesIn(source, output, judging).map(value => ({ value, rule, holds: meetsRule(value, rule) })))
}

/** The texts in which a text of `expect` is looked for, each in all its spellings. */
function searchedIn(words: string, source: Source, output: Output, judging: Judging): string[][] {
  if (judgesValue(words, source, judging))
    return valuesIn(source, output, judging).map(value => [value, withFullNames(value, judging.nodes)])
  const declared = hasVersion(words) ? [selected(output.versions ?? '', source, judging)] : []
  return [[...spellingsOf(source, output, judging), ...declared]]
}

function ifInCode(words: string, { markup = '', text }: Output): string {
  const attribute = text.includes(words)
    ? undefined
    : markup.match(/(?<=\s)[\w-]{1,40}="[^"<>]{1,80}"/g)?.find(one => hasWords(one, words))
  return attribute ? ` (to look for it in the HTML code, expect '${attribute}')` : ''
}

function ifElsewhere(words: string, output: Output): string {
  return affirms(printedIn(output), words) ? ' (if it is meant for another line, remove `extract`)' : ''
}

/** The lines that `only` and `ignore` select. In a value, they select what is compared instead. */
export function selected(text: string, source: Source, { place, isValue }: Pick<Judging, 'place' | 'isValue'>): string {
  const { expect = [], extract, only } = source
  return withoutMetricComments(displayed(text), [...expect, extract, only])
    .split('\n')
    .filter(lineFilter(isValue ? {} : source, place))
    .join('\n')
}

export function printedIn({ text, errors = '' }: Output): string {
  return `${text}\n${errors}`
}

/** The nodes are known only when the check is read. */
const inWords = {
  HAYWIRE_NODE: '<the node>',
  HAYWIRE_ADDRESS: "<the node's address>",
  HAYWIRE_PRIMARY: '<the primary>',
  HAYWIRE_PRIMARY_ADDRESS: "<the primary's address>",
}

export function expectationOf(check: NamedCheck): string {
  const { expect, absent } = check
  if (!isExact(check)) return sayConditions(check)
  const exact = sayExpected(withValuesOf(inWords, check))
  if (!(expect ?? absent)) return exact
  const both = { name1: nested(exact), name2: nested(sayConditions({ expect, absent })) }
  return message('step.two-names', '{name1} and {name2}', both)
}

function sayConditions({ exitCode, expect, absent, extract, number, primary, only }: NamedCheck): string {
  const parts = [
    ...(expect ?? []).map(quoted),
    ...(absent ?? []).map(words => `no ${quoted(words)}`),
    ...(primary === undefined ? [] : ['the name of the primary']),
    ...(extract === undefined ? [] : [`a match for ${extract}`]),
    ...(number ?? []).map(rule => `a number that is ${rule}`),
    ...(typeof exitCode === 'number' ? [`exit code ${exitCode}`] : []),
  ]
  const where = only === undefined ? '' : `${parts.length > 0 ? ' in ' : ''}a line that matches ${quoted(only)}`
  return parts.length > 0 || where
    ? filledIn((parts.length > 0 ? listed(parts) : '') + where, { variables: inWords })
    : message('reason.no-error', 'success, without an error')
}

/** The label of an empty checkbox counts only for a text that has the box too. */
export function missingTextIn(source: Source, output: Output, judging: Judging): string | undefined {
  const shows = (text: string, words: string): boolean => {
    const unchecked = words.includes('[ ]') ? [] : (output.unchecked ?? [])
    const labels = unchecked.map(piece => new RegExp(RegExp.escape(piece), 'gi'))
    return affirms(
      labels.reduce((rest, label) => rest.replaceAll(label, ' _ '), text),
      words,
    )
  }
  return source.expect
    ?.map(words => filledIn(words, judging.place))
    .find(words =>
      searchedIn(words, source, output, judging).some(spellings => !spellings.some(one => shows(one, words))),
    )
}

/** If nobody takes the value, `extract` says where the expected text must stand, if it can stand there. */
function judgesValue(words: string, { extract }: Source, { isValue, isAction }: Judging): boolean {
  return extract !== undefined && !isValue && !isAction && isAboutValue(words, extract)
}

/** The first group of each match of `extract`, or else all selected lines. */
export function valuesIn(source: Source, output: Output, { place }: Pick<Judging, 'place'>): string[] {
  const text = selected(output.text, source, { place })
  if (source.extract === undefined) return [text.trim()]
  const matches = [...text.matchAll(new UserPattern(source.extract, 'gm'))]
  return matches.flatMap(([whole, group]) => (whole === '' || group === undefined ? [] : group.trim()))
}

/** The selected lines, as they are printed, as a style sheet shows them, and with the full names of nodes. */
export function spellingsOf(source: Source, output: Output, judging: Judging): string[] {
  const printed = selected(printedIn(output), source, judging)
  // Capitals could hide a line from `ignore`.
  const styled = source.ignore && !judging.isValue ? '' : selected(output.styled ?? '', source, judging)
  return [printed, styled, withFullNames(printed, judging.nodes)]
}
