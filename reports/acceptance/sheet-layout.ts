// Fits a table to the width of a landscape page, and gives each row the height of its text.

export interface Sheet {
  name: string
  /** `width` is in characters. A column gets less if its texts are shorter, or the page is too narrow. */
  columns: [head: string, width: number][]
  rows: Value[][]
}

/** A list becomes the lines of one cell. */
export type Value = string | string[] | number | undefined

interface Layout {
  widths: number[]
  /** the first is the head; `height` is in points */
  rows: { values: Value[]; height: number }[]
}

export const font = { fontFamily: 'Arial', fontSize: 9 }
const linePoints = 12
/** In characters. It is printed at about 7 points. */
const pageWidth = 185
/** Ids, results and times are not wrapped to make room. */
const narrow = 16
const padding = 2
/** Excel cuts off a row at 409 points. */
const mostLines = 33

export function layoutOf({ columns, rows }: Sheet): Layout {
  const all = [columns.map(([head]) => head), ...rows]
  const wanted = columns.map(([head, width], index) => {
    const needed = longest(rows.flatMap(row => linesOf(row[index])))
    return Math.max(longest(head.split(' ')) + padding, Math.min(width, needed + padding))
  })
  const spare = wanted.map(width => Math.max(0, width - narrow))
  const share = Math.min(1, Math.max(0, sum(wanted) - pageWidth) / (sum(spare) || 1))
  const widths = wanted.map((width, index) => Math.ceil(width - share * (spare[index] ?? 0)))
  return { widths, rows: all.flatMap(row => continued(row, widths)) }
}

/** Lines that do not fit into one row go into further rows. */
function continued(row: Value[], widths: number[]): Layout['rows'] {
  const cells = widths.map((width, index) => portionsOf(linesOf(row[index]), width))
  return Array.from({ length: Math.max(1, ...cells.map(({ length }) => length)) }, (_, at) => ({
    values: cells.map((cell, index) => (at === 0 && cell.length === 1 ? row[index] : cell[at]?.lines)),
    height: Math.min(mostLines, Math.max(1, ...cells.map(cell => cell[at]?.height ?? 0))) * linePoints + 4,
  }))
}

function portionsOf(lines: string[], width: number): { lines: string[]; height: number }[] {
  const portions: { lines: string[]; height: number }[] = []
  for (const line of lines) {
    const [last, height] = [portions.at(-1), wrappedLines(line, width - 1)]
    if (!last || last.height + height > mostLines) portions.push({ lines: [line], height })
    else {
      last.lines.push(line)
      last.height += height
    }
  }
  return portions
}

function wrappedLines(line: string, width: number): number {
  let [lines, used] = [1, 0]
  for (const word of line.split(/(?<=[ \p{Script=Han}-])/u)) {
    if (used > 0 && used + widthOf(word.trimEnd()) > width) [lines, used] = [lines + 1, 0]
    for (used += widthOf(word); used > width + 1; used -= width) lines += 1
  }
  return lines
}

/** In widths of a digit, which is the unit of a column's width. */
function widthOf(text: string): number {
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0
  return text.length + count(/[\u2E80-\uD7AF\uFF00-\uFF60]/g) + 0.4 * (count(/[\p{Lu}mw]/gu) - count(/[ fijlrt.,:/-]/g))
}

function longest(texts: string[]): number {
  return texts.reduce((most, text) => Math.max(most, widthOf(text)), 0)
}

function linesOf(value: Value = ''): string[] {
  return [value].flat().join('\n').split('\n')
}

function sum(numbers: number[]): number {
  return numbers.reduce((a, b) => a + b, 0)
}
