// Tells a line of headings from a line of data, by its shape and by the line below it.
import { alignedCount } from './aligned-rows.ts'
import { hasLabel, hasLetterOrDigit, isText, joined, textsOf, type Line } from './lines.ts'
import { isFooter, mayBeHeadings, mentions } from './rows.ts'

/** The most lines that headings have. */
export const tallest = 4

/** Whether a line has the headings of a space-aligned table, or the last part of them. */
export function isHeadingLine(lines: Line[], at: number, names: string[]): boolean {
  const [line, next] = [lines[at], lines[at + 1]]
  if (!isText(line)) return false
  if (next?.isRule && next.words.length > 1 && line.words.length > 1) return !/\d[.:/]\d/.test(line.text)
  // The last line of tall headings may have a single word.
  if (next?.isRule && line.phrases.length === 1 && isTallEnd(line, lines[at - 1])) return true
  const isNamed = mentions(textsOf(line), names)
  if (line.phrases.length === 1) return isTightHeadingLine(lines, at, isNamed)
  const isExact = isNamed && line.phrases.length > 2 && names.every(name => textsOf(line).includes(name))
  if (isExact && !hasLabel(line)) return true
  return isNamed || next?.isRule ? mayBeHeadings(textsOf(line)) : lookLikeHeadings(textsOf(line), next && textsOf(next))
}

/** Where neither a rule nor the user says so, headings also start with letters of one case, unlike the line below. */
export function lookLikeHeadings(texts: string[], below: string[] = []): boolean {
  const hasBothCases =
    texts.some(text => /^\p{Lu}/u.test(text)) &&
    texts.filter(text => /^\p{Ll}+(?:\s|$)/u.test(text)).length * 4 > texts.length
  const isData = (text: string, at: number): boolean =>
    at === 0
      ? /\d(?! ?\p{L})/u.test(text)
      : text !== '' && (text === below[at] || (!/[#%]/.test(text) && !hasLetterOrDigit(text)))
  return mayBeHeadings(texts) && !hasBothCases && !texts.some(isData)
}

function isTallEnd(line: Line, above: Line | undefined): boolean {
  if (!isText(above) || above.phrases.length < 3 || !lookLikeHeadings(textsOf(above))) return false
  return alignedCount(line.words, above.words) === line.words.length
}

/** Headings without any gap look like a sentence. They need rows that are aligned with them, or a count of none. */
function isTightHeadingLine(lines: Line[], at: number, isNamed: boolean): boolean {
  const { words } = lines[at]!
  const texts = words.map(word => word.text)
  const below = lines.slice(at + 1, at + 4).filter(isText)
  if (!lookLikeHeadings(texts)) return false
  if (below[0] && isFooter(joined(below[0].words), 0) && /\b0\b/.test(below[0].text)) {
    return texts.length > 2 && texts.every(text => /^[\p{Lu}_-]+$/u.test(text))
  }
  const isAligned = (row: Line): boolean =>
    (row.phrases.length > 1 || (isNamed && !hasLabel(row))) &&
    alignedCount(row.words, words) >= Math.max(2, words.length - 1)
  return lines[at + 1]?.text.trim() !== '' && below.some(isAligned)
}
