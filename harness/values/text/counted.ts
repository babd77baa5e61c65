// Reads the lines of a table that long numbers have pushed to the right, if each has one value for each column.
import type { Span, Word } from './lines.ts'

/** Fewer lines may have a value for each column by chance. */
const fewestLines = 3

/** The words of each cell of each line. Undefined unless a single space stands between two numbers somewhere. */
export function countedCells(lines: Word[][], spans: Span[]): Word[][][] | undefined {
  const rows = lines.map(valuesIn)
  const isTight = rows.some(cells => cells.some((cell, at) => cells[at - 1]?.at(-1)!.end === cell[0]!.start - 1))
  return lines.length >= fewestLines && isTight && rows.every(cells => fit(cells, spans)) ? rows : undefined
}

/** A single space only separates numbers. */
function valuesIn(words: Word[]): Word[][] {
  const cells: Word[][] = []
  for (const [at, word] of words.entries()) {
    const before = words[at - 1]
    const areNumbers = /^\d+$/.test(before?.text ?? '') && /^\d/.test(word.text)
    if (before?.end === word.start - 1 && !areNumbers) cells.at(-1)!.push(word)
    else cells.push([word])
  }
  return cells
}

/** No cell is further from its heading than the cell before it can have pushed it. */
function fit(cells: Word[][], spans: Span[]): boolean {
  const isInPlace = (cell: Word[], at: number): boolean => {
    const pushed = at > 0 ? cells[at - 1]!.at(-1)!.end - spans[at - 1]!.end : 0
    return cell.at(-1)!.end > spans[at]!.start && cell[0]!.start - spans[at]!.end < Math.max(0, pushed)
  }
  // Two words may be two cells, unless the second is a remark in brackets.
  const isOneValue = (cell: Word[]): boolean => cell.slice(1).every(({ text }) => /^\(.*\)$/.test(text))
  return cells.length === spans.length && cells.every(isOneValue) && cells.every(isInPlace)
}
