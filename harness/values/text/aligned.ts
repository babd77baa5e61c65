// Reads a table whose columns are aligned with spaces below its headings, and finds where it ends.
import { headingsOf } from './aligned-headings.ts'
import { alignedCount, alignedRows } from './aligned-rows.ts'
import { isHeadingLine, lookLikeHeadings } from './heading-lines.ts'
import { endOfRun, indentOf, isText, joined, lineOf, textsOf, type Line, type Span } from './lines.ts'
import { isTooSparse, mentions, sparseTable, withoutFooter, withWrappedCells, type Found } from './rows.ts'

/** The most lines that headings have. */
export const tallest = 4

/** What the end of a table is found by. */
interface Top {
  /** the last line of the headings, and those above it that may belong to them */
  lines: Line[]
  rule: Line | undefined
  /** the edges that its cells are aligned with */
  spans: Span[]
  /** the first line below the headings */
  first: Line | undefined
  names: string[]
}

/** The table whose headings end in the line `at`. The lines from `free` on belong to no other table. */
export function alignedTable(lines: Line[], at: number, free: number, names: string[]): Found {
  const rule = lines[at + 1]?.isRule ? lines[at + 1] : undefined
  const above = lines.slice(rule ? Math.max(free, at - tallest + 1) : at, at + 1)
  const own = above.slice(above.findLastIndex(line => !isText(line)) + 1)
  const fullest = own.reduce((best, line) => (line.phrases.length > best.phrases.length ? line : best), lines[at]!)
  const spans = rule && rule.words.length > 1 ? rule.words : fullest.words
  const { body, end } = bodyOf(lines, at + (rule ? 2 : 1), {
    lines: own,
    rule,
    spans,
    first: lines[at + (rule ? 2 : 1)],
    names,
  })
  // A bar may divide such a table in two halves.
  const plain = (line: Line): Line =>
    rule?.text.includes('+') ? { ...lineOf(line.text.replaceAll('|', ' ')), text: line.text } : line
  const rows = body.map(plain).filter(isText)
  const headings = headingsOf(own.map(plain), rule, rows, names)
  const { columns, isClear } = headings
  const start = at + 1 - headings.height
  if (isTooSparse(columns.length, rows)) return { table: sparseTable(columns), start, end }
  const doubt = isClear ? {} : { doubt: 'has lines of headings that do not fit each other' }
  return {
    table: { titles: [], columns, rows: withWrappedCells(alignedRows(rows, headings.spans)), ...doubt },
    start,
    end,
  }
}

/** The lines of the rows. After an empty line or a rule, they go on if they are aligned. */
function bodyOf(lines: Line[], start: number, top: Top): { body: Line[]; end: number } {
  const isRow = (line: Line): boolean => fits(line, top)
  const blocks: Line[][] = []
  let end = start
  for (let block = blockAt(lines, end, top); block.end > block.start; block = blockAt(lines, end, top)) {
    // Headings may be apart from their rows, which are then all that follows but for a legend.
    const isFirst = blocks.length === 0 && !block.lines.every(line => /[:：=](?: |$)/.test(line.text))
    const isAlike = block.lines.every(
      line => line.phrases.length > 2 && line.phrases.length === top.first?.phrases.length && !/[:=] /.test(line.text),
    )
    if (block.start > start && (!(block.lines.some(isRow) || isAlike || isFirst) || block.isTitled)) {
      // A single other line between aligned ones may be a subtitle or a row, and so may one after rows that are apart.
      const next = blockAt(lines, block.end, top)
      const isBetween = next.lines.length > 0 && next.lines.every(isRow) && !next.isTitled
      const isApart = blocks.length > 1 && blocks.every(some => some.length === 1) && !lines[block.start - 1]!.isRule
      if (block.isTitled || block.lines.length > 1 || !(isBetween || isApart)) break
    }
    blocks.push(block.lines)
    end = block.end
  }
  return { body: withoutFooter(blocks.flat(), isRow), end }
}

/** The next run of text, up to another table and its titles. It `isTitled` if its first line is underlined. */
function blockAt(lines: Line[], from: number, top: Top): Span & { lines: Line[]; isTitled: boolean } {
  const repeated = new Set(top.lines.map(line => line.text.trimEnd()))
  const isOwn = (line: Line): boolean => repeated.has(line.text.trimEnd())
  const start = endOfRun(lines, from, line => !isText(line))
  let end = endOfRun(lines, start, (line, at) => isText(line) && (isOwn(line) || !startsTable(lines, at, top)))
  if (isText(lines[end])) {
    const isAbove = (line: Line): boolean =>
      /[:：]$/.test(line.text.trimEnd()) || (line.text.includes(': ') && indentOf(line) < top.spans[0]!.start)
    const isTall = (line: Line): boolean =>
      lines[end0 + 1]?.isRule === true &&
      !/\d/.test(line.text) &&
      (line.phrases.length > 1 || indentOf(line) > 0) &&
      !fits(line, top)
    const end0 = end
    while (end > start && (isAbove(lines[end - 1]!) || (end > end0 - tallest + 1 && isTall(lines[end - 1]!)))) end--
  }
  const block = lines.slice(start, end).filter(line => !isOwn(line) && !isPagerPrompt(line))
  const isTitled = end === start + 1 && lines[end]?.isRule === true && block.length > 0 && !fits(block[0]!, top)
  return { start, end, lines: block, isTitled }
}

/** Whether most of a line is aligned with the headings or the first row, and it is not a label with a value. */
function fits(line: Line, { spans, first }: Top): boolean {
  const { phrases } = line
  const isAligned = (edges: Span[], least: number): boolean =>
    alignedCount(phrases, edges) >= Math.max(least, phrases.length * 0.6)
  if (!isAligned(spans, 2) && !isAligned(first?.words ?? [], 3)) return false
  return (
    !/^[:=] |^[:=]$/.test(line.phrases[1]!.text) && !(line.phrases.length === 2 && line.phrases[0]!.text.endsWith(':'))
  )
}

/** Whether a line has the headings of another table. If it may be a row, it is one. */
function startsTable(lines: Line[], at: number, top: Top): boolean {
  const [before, line, next] = [lines[at - 1], lines[at]!, lines[at + 1]]
  if (!isHeadingLine(lines, at, top.names)) return false
  const [own, texts] = [top.lines.flatMap(textsOf), textsOf(line)]
  if (next?.isRule && isText(lines[at + 2])) {
    const isUnderOther =
      !isText(before) ||
      !fits(line, top) ||
      (!/\d/.test(line.text) && !/\d/.test(before.text) && !isText(lines[at - 2]))
    if (
      next.text !== top.rule?.text
        ? next.words.length > 1 || isUnderOther
        : isUnderOther && !/\d/.test(line.text) && !fits(lines[at + 2]!, top)
    )
      return true
  }
  if (mentions(texts, top.names) && !mentions(own, top.names)) return true
  if (!lookLikeHeadings(texts)) return false
  const shared = texts.filter(text => own.includes(text)).length
  if (shared >= 2 || texts[0] === own[0]) return true
  const isApart = before?.text.trim() === '' || /[:：]$/.test(before?.text.trimEnd() ?? '')
  return isApart && (shared >= 1 || alignedCount(line.phrases, top.spans) < texts.length)
}

const isPagerPrompt = (line: Line): boolean => /^<?-{2,} ?\p{L}+ ?-{2,}>?$/u.test(joined(line.words))
