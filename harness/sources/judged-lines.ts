// Finds the lines of an output that decide a check, for the evidence and for the words of the report.
import { hasVersion } from '../access/http/meta-versions.ts'
import { listed } from '../checks/analysis/format.ts'
import type { Note } from '../scenario/steps/notes.ts'
import { displayed } from '../text/displayed-text.ts'
import { withoutMetricComments } from '../text/metric-comments.ts'
import { asEvidence, withoutSecrets } from '../text/secrets-in-text.ts'
import type { NamedCheck } from './keys.ts'
import type { Output } from './output.ts'
import { filledIn, lineFilter, type Place } from './placeholders.ts'
import { nearestLine, quoted } from './text.ts'
import { hasWords, spacedPattern } from '../text/words.ts'
import type { SourceResult } from '../source-result.ts'
import { UserPattern } from '../text/user-pattern.ts'

/** How many lines a sentence quotes, and how many are rescued from the middle of a long output. */
const most = { quoted: 4, rescued: 50 }

export interface JudgedOutput extends Pick<Note, 'text' | 'isJudged'> {
  /** what a good output showed; it completes the sentence `node-1 …` */
  said: string
}

/** Selects the lines of a remembered value. */
export type LineFilter = (line: string) => boolean

export function judgedOutput(
  check: NamedCheck,
  { text, masked = text, errors = '', versions = '' }: Output,
  {
    place,
    redacted,
    isCompared,
    exact,
  }: Pick<SourceResult, 'exact'> & {
    place: Place
    redacted(text: string): string
    isCompared?: LineFilter | undefined
  },
): JudgedOutput {
  const { expect = [], extract, only } = check
  const whole = redacted(displayed(`${masked}\n${errors}${expect.some(hasVersion) ? versions : ''}`))
  const safe = withoutSecrets(whole)
  const all = withoutMetricComments(safe, [...expect, extract, only])
    .split('\n')
    .filter(line => line.trim() !== '')
  const searched = all.filter(lineFilter(check, place))
  const decisive = new Set(isCompared ? all.filter(isCompared) : decisiveLines(exact ? {} : check, searched, place))
  const ofValues = new Set(exact?.values.flatMap(({ lines = [] }) => lines.map(line => line.trim())))
  // A line in which a secret is masked keeps its number.
  const [unmasked, safeLines] = [displayed(text).split('\n'), safe.split('\n')]
  const isAligned = safeLines.length === displayed(`${text}\n${errors}`).split('\n').length
  for (const [index, line] of isAligned ? unmasked.entries() : [])
    if (ofValues.has(line.trim())) ofValues.add(safeLines[index]?.trim() ?? '')
  const lines = all.filter(line => decisive.has(line) || ofValues.has(line.trim())).map(line => line.trim())
  const judged = new Set(lines)
  const marked = new Set([...judged, ...namedHeadings(check, all, judged)])
  const absent = (check.absent ?? []).map(words => `no ${quoted(redacted(filledIn(words, place)))}`)
  const shown = [...(judged.size > 0 ? [quotedLines([...judged])] : []), ...absent]
  const printed = all.length === 1 && (!check.page || check.module) ? `: ${quoted(all.join(' '))}` : ''
  return {
    said: exact?.said ?? (shown.length > 0 ? `showed ${listed(shown)}` : `succeeded${printed}`),
    isJudged: line => marked.has(line.trim()),
    text() {
      const kept = asEvidence(whole)
      const cut = lines.filter(line => !kept.includes(line)).slice(0, most.rescued)
      return cut.length > 0 ? `${kept}\n\nFrom the part that is left out:\n${asEvidence(cut.join('\n'))}` : kept
    },
  }
}

/** The line with the heading that the source names, if a row follows it. Any other first line may be a row with a secret. */
export function namedHeadings({ cell }: NamedCheck, lines: string[], rows: ReadonlySet<string>): string[] {
  const column = cell?.column
  if (column === undefined || /^\d+$/.test(column)) return []
  let heading: string[] = []
  return lines.flatMap(line => {
    if (rows.has(line.trim())) return heading
    if (heading.length === 0 && hasWords(line.toLowerCase(), column.toLowerCase())) heading = [line.trim()]
    return []
  })
}

export function quotedLines(lines: string[]): string {
  const more = lines.length - most.quoted
  return `${lines.slice(0, most.quoted).map(quoted).join(', ')}${more > 0 ? ` (${lines.length} lines in all)` : ''}`
}

/** `a and b showed "x"; c exited 1` */
export function sayEach<T extends { where: string }>(results: T[], say: (result: T) => string | undefined): string {
  return Array.from(
    Map.groupBy(results, say),
    ([said, all]) => `${listed(all.map(({ where }) => where))} ${said}`,
  ).join('; ')
}

function decisiveLines(
  { expect = [], absent = [], extract, primary, only }: NamedCheck,
  lines: string[],
  place: Place,
): string[] {
  if (only !== undefined) return lines
  const text = lines.join('\n')
  const matching = (pattern: string): string[] =>
    [...text.matchAll(new UserPattern(pattern, 'gm'))].slice(0, most.rescued).flatMap(({ 0: match, index }) => {
      const first = text.slice(0, index).split('\n').length - 1
      return lines.slice(first, first + match.trimEnd().split('\n').length)
    })
  const having = (words: string): string[] => {
    const found = lines.filter(line => hasWords(line, words))
    // On a page, a label and its value may be two lines.
    const spansLines = found.length === 0 && hasWords(text, words)
    return spansLines ? matching(spacedPattern(words)) : found
  }
  return [
    ...expect.flatMap(written => {
      const words = filledIn(written, place)
      const found = having(words)
      return found.length > 0 ? found : nearestLine(text, words)
    }),
    ...absent.flatMap(words => having(filledIn(words, place))),
    ...[extract, primary].flatMap(pattern => (pattern === undefined ? [] : matching(pattern))),
  ]
}
