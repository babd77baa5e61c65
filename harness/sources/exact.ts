// Judges a source that selects values and compares them whole. A message counts only if the values cannot.
import { linesOf } from '../access/console/errors.ts'
import type { Output } from '../source-result.ts'
import { compare, contains, holdsFor, sayValues, type Compared, type Comparing } from '../values/compare.ts'
import { hasComparison, hasSelector } from '../values/exact-read.ts'
import { secretsIn } from '../values/secrets.ts'
import { select, withValuesOf } from '../values/select.ts'
import type { Selection, Value } from '../values/selection.ts'
import { selected, type Judgement, type Judging } from './conditions.ts'
import { cutNumberIn } from './cut-numbers.ts'
import type { Source } from './keys.ts'
import { isUndecodable, undecodable, whyNoAnswer } from './non-answers.ts'
import { lineFilter, variablesAt, type Place } from './placeholders.ts'
import { quoted, singleLineOf, withFullNames } from './text.ts'
import { displayed } from '../text/displayed-text.ts'

/** `only` and `ignore` come first, and apply to a page's rows and fields as they do to lines. */
export function selectionOf(source: Source, { text, layout, markup }: Output, place: Place, shown?: string): Selection {
  const isKept = lineFilter(source, place)
  const kept = <T extends { lines: string[] }>(all: T[]): T[] => all.filter(({ lines }) => isKept(lines.join(' ')))
  const keptIn = (all: string): string => all.split('\n').filter(isKept).join('\n')
  const selection = select(withValuesOf(variablesAt(place), source), {
    text: keptIn(displayed(text)),
    shown: shown && singleLineOf(keptIn(shown)),
    markup,
    layout: layout && {
      tables: layout.tables.map(table => ({ ...table, rows: kept(table.rows) })),
      fields: kept(layout.fields),
    },
  })
  // A table that `only` has emptied may have lacked the very row.
  return source.only === undefined ? selection : { ...selection, isEmptyList: false }
}

/** Undefined if the read has failed. A console's error message is no failure if it is selected or ignored. */
export function exactAnswer(source: Source, output: Output, judging: Judging): Judgement | undefined {
  const { failure, complaint, unanswered } = output
  if (failure !== undefined && (complaint === undefined || unanswered)) return undefined
  const selection = selectionOf(source, output, judging.place, judging.shown)
  const { values } = selection
  const own = new Set(selection.isLoose ? [] : values.flatMap(({ lines = [] }) => lines.map(line => line.trim())))
  const errors = linesOf(selected(complaint ?? '', { ignore: source.ignore }, judging))
  if (errors.some(line => !own.has(line))) return undefined
  const wanted = withValuesOf(variablesAt(judging.place), source)
  const comparing = comparingIn(output, judging)
  const compared = compare(selection, wanted, comparing)
  const doubt =
    whyUnsure(source, output, { selection, compared }, judging) ??
    (judging.isRole && compared.answer === false ? whyNoDenial(wanted, values, comparing) : undefined)
  const isAbsent = values.length === 0 && (selection.doubt === undefined || selection.isAbsent || !output.text.trim())
  const mismatches = values.filter(value => holdsFor(value, { ...wanted, number: [] }, comparing) === false)
  const exact = { values, mismatches, said: compared.said, isAbsent: Boolean(isAbsent) && doubt === undefined }
  if (doubt !== undefined) return { answer: null, problem: doubt, exact }
  return compared.answer ? { answer: true, exact } : { answer: compared.answer, problem: compared.said, exact }
}

function comparingIn(output: Output, { nodes }: Judging): Comparing {
  const hasFullNames = nodes.some(({ name }) => name.includes('.'))
  return { isSecret: secretsIn(output), ...(hasFullNames && { respelt: text => withFullNames(text, nodes) }) }
}

/** Why the output may not be the product's answer, or not all of it. */
function whyUnsure(
  source: Source,
  output: Output,
  { selection, compared }: { selection: Selection; compared: Compared },
  judging: Judging,
): string | undefined {
  const { equals, oneOf, number, count, cell, field, extract } = source
  const { text, loginPage, incomplete, serverError, lacksExitCode } = output
  const { values, isLoose } = selection
  const { answer, said } = compared
  const isAffirmed = answer === true && values.length > 0 && (equals ?? oneOf ?? number) !== undefined
  if (hasSelector(source) && !hasComparison(source) && !judging.isValue && !judging.isAction)
    return `${said}, which proves nothing without \`equals\``
  if (loginPage === text && !isAffirmed) return `showed a login page, and ${said}`
  // A named value shows that its part of the page has loaded, but not that a list has no more.
  const isNamed = (field ? values.length === 1 : typeof cell?.row === 'string') && count === undefined
  if (incomplete !== undefined && !(answer ? isNamed : serverError && !judging.isRole))
    return `${incomplete}, and ${said}`
  if (!isAffirmed && isUndecodable(values.length > 0 ? values.map(value => value.text).join('') : text))
    return undecodable(output)
  const noAnswer = !isAffirmed && (isLoose || values.length === 0) && whyNoAnswer(source, output, judging, false)
  if (noAnswer) return noAnswer
  const mayBeError = lacksExitCode || source.exitCode === 'any' || source.page !== undefined
  if (mayBeError && isLoose && !isAffirmed && (answer ? hasComparison(source) : judging.isRole && !source.noneOf))
    return `${said}, which may be an error message: select a \`field\`, or name a heading or the good values`
  if (!answer || extract === undefined) return undefined
  const wholes = new Set(values.map(({ whole = '' }) => whole))
  const cut = [...wholes].map(whole => cutNumberIn(whole, extract, number ?? [])).find(Boolean)
  return cut && `showed ${quoted(cut)}, of which \`extract\` takes only a part: take all of it, as with (\\S+)`
}

/** "Not primary" proves a stop and rules out a split brain, so a value that is merely not equal is not enough. */
function whyNoDenial(wanted: Source, values: Value[], comparing: Comparing): string | undefined {
  const { equals, oneOf = equals === undefined ? [] : [equals], noneOf } = wanted
  const said = `showed ${sayValues(values, comparing)}`
  if (values.some(value => holdsFor(value, wanted, comparing) === true))
    return `${said}, which is more than one role: select only the node's own`
  const isDenial = (value: Value): boolean =>
    noneOf ? holdsFor(value, { noneOf }, comparing) === false : !oneOf.some(claim => contains(value.text, claim))
  return values.every(isDenial)
    ? undefined
    : `${said}, which may or may not be a primary: list the primary's values in \`oneOf\`, and the others in \`noneOf\``
}
