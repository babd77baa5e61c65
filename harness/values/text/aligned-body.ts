// Finds the lines that are the rows of a space-aligned table. A line that may be a row is one.
import { alignedCount } from './aligned-rows.ts'
import { isHeadingLine, lookLikeHeadings, tallest } from './heading-lines.ts'
import { endOfRun, endsWithColon, hasLabel, indentOf, isBlank, isText, joined, textsOf } from './lines.ts'
import type { Line, Span } from './lines.ts'
import { mentions, withoutFooter } from './rows.ts'

export interface Top {
  /** the last line of the headings, after those above it that may belong to them */
  lines: Line[]
  rule: Line | undefined
  /** the edges that the cells are aligned with */
  spans: Span[]
  /** the headings that the user named */
  names: string[]
}

/** What is known of a table while its lines are read. */
interface Shape extends Top {
  /** the first line below the headings */
  first: Line | undefined
  /** the lines of the headings, their phrases, and whether they have the named ones */
  repeated: Set<string>
  texts: Set<string>
  isNamed: boolean
}

/** A run of text, from the line `start` up to `end`. */
interface Block extends Span {
  lines: Line[]
  /** whether it only names what follows it */
  isTitle: boolean
}

/** The rows start in the line `start`. After an empty line or a rule, they go on if they are like the others. */
export function bodyOf(lines: Line[], start: number, top: Top): { body: Line[]; end: number } {
  const texts = top.lines.flatMap(textsOf)
  const shape: Shape = {
    ...top,
    first: lines.slice(start, start + 3).find(isText),
    repeated: new Set(top.lines.map(line => line.text.trimEnd())),
    texts: new Set(texts),
    isNamed: mentions(texts, top.names),
  }
  const blocks: Line[][] = []
  let [end, isSpread] = [start, true]
  for (let block = blockAt(lines, end, shape); block.end > block.start; block = blockAt(lines, end, shape)) {
    // If each row has an empty line after it, the last may be the odd one.
    const isLikeOthers = isSpread && blocks.length > 1 && block.lines.length === 1 && isBlank(lines[block.start - 1])
    // Headings may be apart from their rows, which are then whatever follows but a legend.
    const isFirst = blocks.length === 0 && !block.lines.every(hasLabel)
    if (block.start > start && (block.isTitle || !(isLikeOthers || isFirst || hasRows(lines, block, shape)))) break
    blocks.push(block.lines)
    isSpread &&= block.lines.length === 1
    end = block.end
  }
  return { body: withoutFooter(blocks.flat(), line => fits(line, shape)), end }
}

/** A single other line before more rows may be a subtitle, but also a row. */
function hasRows(lines: Line[], block: Block, shape: Shape): boolean {
  const width = shape.first?.phrases.length ?? 0
  if (block.lines.some(line => fits(line, shape))) return true
  if (block.lines.every(line => width > 2 && line.phrases.length === width && !hasLabel(line))) return true
  if (block.lines.length > 1) return false
  const next = blockAt(lines, block.end, shape)
  return next.lines.length > 0 && !next.isTitle && next.lines.every(line => fits(line, shape))
}

/** It ends before another table and the lines that name that. A pager's prompt and repeated headings are left out. */
function blockAt(lines: Line[], from: number, shape: Shape): Block {
  const isRepeated = (line: Line): boolean => shape.repeated.has(line.text.trimEnd())
  const start = endOfRun(lines, from, line => !isText(line))
  let [hasRow, hasTitle] = [false, false]
  const stop = endOfRun(lines, start, (line, at) => {
    if (!isText(line)) return false
    if (isRepeated(line)) return !endsWithColon(lines[at - 1]) && !(hasTitle && !hasRow && start > from)
    if (startsTable(lines, at, shape)) return false
    hasRow ||= fits(line, shape)
    hasTitle ||= !isPagerPrompt(line)
    return true
  })
  let end = stop
  while (isText(lines[stop]) && end > start && isAbove(lines, end - 1, stop, shape)) end--
  const own = lines.slice(start, end).filter(line => !isRepeated(line) && !isPagerPrompt(line))
  const isUnderlined = own.length === 1 && lines[stop]?.isRule === true && lines[stop]?.text !== shape.rule?.text
  const isTitle =
    !hasRow && own.length > 0 && (isText(lines[stop]) || isUnderlined || isBetweenRules(lines, start, stop))
  return { start, end, lines: own, isTitle }
}

const isBetweenRules = (lines: Line[], start: number, end: number): boolean =>
  lines[start - 1]?.isRule === true && lines[end]?.isRule === true

/** Whether a line names the table whose headings end in the line `headings`, or is the upper part of them. */
function isAbove(lines: Line[], at: number, headings: number, shape: Shape): boolean {
  const line = lines[at]!
  if (endsWithColon(line) || (hasLabel(line) && indentOf(line) < shape.spans[0]!.start)) return true
  const isTall = lines[headings + 1]?.isRule === true && headings - at < tallest
  return isTall && !/\d/.test(line.text) && (line.phrases.length > 1 || indentOf(line) > 0) && !fits(line, shape)
}

/** Whether most of a line is aligned with the headings or with the first row, and it is not a label with a value. */
function fits({ phrases }: Line, { spans, first }: Shape): boolean {
  const isAligned = (edges: Span[], least: number): boolean =>
    alignedCount(phrases, edges) >= Math.max(least, phrases.length * 0.6)
  if (!isAligned(spans, 2) && !isAligned(first?.words ?? [], 3)) return false
  return !/^[:=](?: |$)/.test(phrases[1]!.text) && !(phrases.length === 2 && phrases[0]!.text.endsWith(':'))
}

/** Whether a line has the headings of another table. */
function startsTable(lines: Line[], at: number, shape: Shape): boolean {
  const [before, line, rule, below] = [lines[at - 1], lines[at]!, lines[at + 1], lines[at + 2]]
  if (before?.isRule && before === shape.rule) return false
  if (!isHeadingLine(lines, at, shape.names)) return false
  if (rule?.isRule && isText(below)) {
    // The last row of a group has a rule below it too, but a rule like the table's own, or more rows below that.
    const isOwnRule = rule.text === shape.rule?.text
    const isAtTop = !isText(before) || (!isText(lines[at - 2]) && !/\d/.test(before.text + line.text))
    if (!isOwnRule && (rule.words.length > 1 || isAtTop || !fits(line, shape))) return true
    if (isOwnRule && !/\d/.test(line.text) && !fits(below, shape) && !fits(line, shape)) return true
  }
  const texts = textsOf(line)
  if (!shape.isNamed && mentions(texts, shape.names)) return true
  if (!lookLikeHeadings(texts)) return false
  const shared = texts.filter(text => shape.texts.has(text)).length
  if (shared >= 2 || texts[0] === shape.lines.at(-1)!.phrases[0]!.text) return true
  const isApart = isBlank(before) || endsWithColon(before)
  return isApart && (shared >= 1 || alignedCount(line.phrases, shape.spans) < texts.length)
}

const isPagerPrompt = (line: Line): boolean => /^<?-{2,} ?\p{L}+ ?-{2,}>?$/u.test(joined(line.words))
