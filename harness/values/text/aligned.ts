// Reads tables whose columns are aligned with spaces below a line of headings, and finds where they end.
import { alignedPhrases, alignedRows } from './aligned-cells.ts'
import { headingsOf, namesOf } from './aligned-headings.ts'
import { endOfRun, isText, joined, type Line, type Span } from './lines.ts'
import { isFooter, isTooSparse, lookLikeHeadings, mentions, sparseTable } from './rows.ts'
import { withoutFooter, withWrappedCells, type Found } from './rows.ts'

/** The most lines of a heading. */
const tallest = 4

export const textsOf = (line: Line): string[] => line.phrases.map(phrase => phrase.text)

/** Whether a line may be headings. Without a rule below it, or a gap in it, it needs rows that are aligned with it. */
export function isHeadingLine(lines: Line[], at: number, names: string[]): boolean {
  const [line, next] = [lines[at], lines[at + 1]]
  if (!isText(line) || line.words.length < 2) return false
  const words = line.words.map(word => word.text)
  if (next?.isRule && next.words.length > 1) return true
  const isNamed = mentions(textsOf(line), names)
  if (line.phrases.length > 1) {
    const isExact = isNamed && names.every(name => textsOf(line).includes(name)) && line.phrases.length > 2
    return lookLikeHeadings(textsOf(line)) || (isExact && !/[:：=](?:\s|$)/.test(line.text))
  }
  const footer = lines.slice(at + 1, at + 3).find(isText)
  if (footer && isFooter(joined(footer.words), 0) && /\b0\b/.test(footer.text))
    return words.length > 2 && words.every(word => /^[\p{Lu}_-]+$/u.test(word))
  const below = lines.slice(at + 1, at + 4).filter(isText)
  const isAligned = (row: Line): boolean =>
    (isNamed || row.phrases.length > 1) &&
    alignedPhrases({ ...row, phrases: row.words }, line.words) >= Math.max(2, words.length - 1)
  return lookLikeHeadings(words) && (isText(next) || next?.isRule === true) && below.some(isAligned)
}

/** The table whose headings end in a line. The lines from `free` on belong to no other table. */
export function alignedTable(lines: Line[], at: number, free: number, names: string[]): Found {
  const top = lines[at]!
  const rule = lines[at + 1]?.isRule ? lines[at + 1] : undefined
  const above = lines.slice(Math.max(free, at - tallest + 1), at)
  const upper = rule ? above.slice(above.findLastIndex(line => !isText(line)) + 1) : []
  const { body, end } = bodyOf(lines, at, upper, names)
  const headings = headingsOf(top, rule, body, names)
  const { columns, height } = namesOf(headings, upper)
  const start = at - height
  if (isTooSparse(columns.length, body)) return { table: sparseTable(columns), start, end }
  return { table: { titles: [], columns, rows: withWrappedCells(alignedRows(body, headings)) }, start, end }
}

/** The lines of the rows. They go on after an empty line, a rule or the same headings, while they are aligned. */
function bodyOf(lines: Line[], at: number, upper: Line[], names: string[]): { body: Line[]; end: number } {
  const top = lines[at]!
  const rule = lines[at + 1]?.isRule ? lines[at + 1] : undefined
  const repeated = new Set([top, ...upper].map(line => line.text.trimEnd()))
  const headingWords = new Set(textsOf(top))
  const isNamed = mentions(textsOf(top), names)
  const spans: Span[] = rule && rule.words.length > 1 ? rule.words : top.words
  const fits = (line: Line): boolean =>
    alignedPhrases(line, spans) >= Math.max(2, line.phrases.length * 0.6) &&
    !/^[^:=]*[:=](?:\s|$)/.test(line.text.slice(0, line.phrases[1]!.start + 2))
  const startsTable = (index: number): boolean => {
    const [line, next] = [lines[index]!, lines[index + 1]]
    if (repeated.has(line.text.trimEnd()) || !isHeadingLine(lines, index, names)) return false
    if (next?.isRule && next.text !== rule?.text && (!fits(line) || next.words.length > 1) && isText(lines[index + 2]))
      return true
    if (!isNamed && mentions(textsOf(line), names)) return true
    const shared = textsOf(line).filter(text => headingWords.has(text)).length
    if (isText(lines[index - 1])) return shared >= 2 || line.phrases[0]!.text === top.phrases[0]!.text
    return shared >= 1 || alignedPhrases(line, spans) < line.phrases.length
  }

  const body: Line[] = []
  let end = at + (rule ? 2 : 1)
  for (let isFirst = true; ; isFirst = false) {
    const from = endOfRun(lines, end, line => !isText(line))
    const to = endOfRun(lines, from, (line, index) => isText(line) && !startsTable(index))
    const block = lines.slice(from, to).filter(line => !repeated.has(line.text.trimEnd()))
    const isAttached = isFirst && from === end
    const isOther =
      lines[from] && !repeated.has(lines[from].text.trimEnd()) && lines[from + 1]?.isRule && !fits(lines[from])
    if (to === from || !(isAttached || (block.some(fits) && !isOther))) break
    for (const line of block) if (!isPagerPrompt(line)) body.push(line)
    end = to
  }
  return { body: withoutFooter(body, fits), end }
}

const isPagerPrompt = (line: Line): boolean => /^<?-{2,} ?\p{L}+ ?-{2,}>?$/u.test(joined(line.words))
