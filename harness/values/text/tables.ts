// Goes through the lines of an output, and gives each to the kind of table that it belongs to.
import type { Table } from '../layout.ts'
import { alignedTable } from './aligned.ts'
import { withGap } from './gaps.ts'
import { isHeadingLine, lookLikeHeadings, tallest } from './heading-lines.ts'
import { borderedTable } from './bordered.ts'
import { isBlank, isText, textsOf, undecorated, type Line } from './lines.ts'
import { endOfList, isTitle, numberedTable } from './numbered.ts'
import { mayBeHeadings, mentions, type Found } from './rows.ts'
import { separatedTable } from './separated.ts'

/** How many of the lines above a table may name it. */
const titleLines = 8

/** Unless it `presumes`, only a rule below a line makes it headings. */
export function tablesIn(lines: Line[], names: string[], presumes: boolean): Table[] {
  const headed: Found[] = []
  for (let at = 0; at < lines.length;) {
    const found = isBlank(lines[at]) ? undefined : headedTable(lines, at, headed.at(-1)?.end ?? 0, names, presumes)
    if (found) headed.push(found)
    at = Math.max(at + 1, found?.end ?? 0)
  }
  const tables: Table[] = []
  let free = 0
  for (const found of [...headed, undefined]) {
    const before = lines.slice(free, found?.start)
    for (const list of listsIn(before))
      tables.push(titled(withGap(list, before), before.slice(Math.max(0, list.start - 1), list.start)))
    if (found) tables.push(titled(withGap(found, lines), before))
    free = found?.end ?? free
  }
  return tables
}

function headedTable(lines: Line[], at: number, free: number, names: string[], presumes: boolean): Found | undefined {
  const bordered = borderedTable(lines, at, presumes)
  if (bordered || !isText(lines[at])) return bordered
  const isRuled = lines[at + 1]?.isRule === true
  if (!isRuled && (!presumes || isAboveHeadings(lines, at, names))) return undefined
  const isHeading = (texts: string[]): boolean =>
    mentions(texts, names) ? texts.length > 2 || mayBeHeadings(texts) : lookLikeHeadings(texts)
  const separated = isRuled ? undefined : separatedTable(lines, at, isHeading)
  return separated ?? (isHeadingLine(lines, at, names) ? alignedTable(lines, at, free, names) : undefined)
}

/** Whether better headings follow at once: with a rule below them, or with the names and more of a table's shape. */
function isAboveHeadings(lines: Line[], at: number, names: string[]): boolean {
  for (let next = at + 1; next < at + tallest && isText(lines[next]); next++) {
    const isRuled = lines[next + 1]?.isRule === true && isText(lines[next + 2])
    const isBetter =
      !mentions(textsOf(lines[at]!), names) || (lines[at]!.phrases.length === 1 && lines[next]!.phrases.length > 1)
    const isNamed = isBetter && mentions(textsOf(lines[next]!), names)
    if ((isRuled || isNamed) && isHeadingLine(lines, next, names)) return true
  }
  return false
}

function listsIn(lines: Line[]): Found[] {
  const lists: Found[] = []
  for (let at = 0; at < lines.length; at++) {
    if (!isText(lines[at]) || isTitle(lines, at)) continue
    const list = numberedTable(lines, at, endOfList(lines, at))
    lists.push(list)
    at = list.end - 1
  }
  return lists
}

function titled(table: Table, above: Line[]): Table {
  const titles = above.slice(-titleLines).map(line => undecorated(line.text))
  return { ...table, titles: [...titles.filter(title => title !== ''), ...table.titles] }
}
