// Finds the line at the end of a table that shows that the output has only some of its rows.
import { plainPager } from '../../text/word-lists.ts'
import type { Table } from '../layout.ts'
import { gapBeside, statesMore, statesPart } from '../table-notes.ts'
import { endOfRun, isText, joined, type Line } from './lines.ts'
import { isFooter, type Found } from './rows.ts'

/** How many lines before the end of a table, and how many after it, may be notes on it. */
const noteLines = 3

export function withGap({ table, start, end }: Found, lines: Line[]): Table {
  const next = endOfRun(lines, end, line => !isText(line))
  const after = lines.slice(next, next + noteLines).filter(isText)
  const own = lines.slice(Math.max(start + 1, end - noteLines), end).filter(isText)
  // A note right below the rows may have been taken for a row of one cell.
  const hasGaps = (lines[start]?.phrases.length ?? 0) > 1
  const last = new Set(table.rows.slice(-noteLines).flatMap(row => row.lines))
  const isNote = (line: Line): boolean => !last.has(line.text) || (hasGaps && line.phrases.length === 1)
  const footers = own.slice(own.findLastIndex(line => !isNote(line)) + 1).map(textOf)
  const notes = [...footers, ...after.slice(0, 1).map(textOf)]
  // Before other text, a label with a number is a field or the title of the next table.
  const isAtEnd = after.slice(1).every(line => !/\s/.test(textOf(line)) && isFooter(textOf(line), 0))
  const note =
    notes.find(text => statesPart(text, table.rows, 'below')) ??
    (isAtEnd ? notes : footers).slice(0, 1).find(text => statesMore(text, table.rows)) ??
    notes.slice(-1).find(text => text.length < 200 && plainPager.test(text))
  return note === undefined ? table : { ...table, gap: gapBeside(note), note }
}

const textOf = (line: Line): string => joined(line.words)
