// Finds the lines that give some lines of an output their meaning: the headings of their columns and sections.
import { textLayout } from './layout.ts'
import { tidy } from './lines.ts'

/** Takes and gives positions in `lines`. */
export function headingsAbove(lines: string[], places: number[]): number[] {
  const { tables, fields } = textLayout(lines.join('\n'))
  const tidied = lines.map(tidy)
  return places.flatMap(place => {
    const shows = (part: { lines: string[] }): boolean => part.lines.some(line => tidy(line) === tidied[place])
    const above = tidied.slice(0, place)
    const own = fields.filter(shows)
    const sections = own
      .flatMap(({ under }) => under)
      .map(name => above.findLastIndex(line => bare(line) === bare(name)))
    // In a list of labels and values, the first line only looks like headings.
    const columns = tables
      .filter(({ rows }) => own.length === 0 && rows.some(shows))
      .map(table => table.columns.flatMap(names => names.slice(-1)))
      .filter(names => names.length > 1)
      .map(names => above.findLastIndex(line => names.every(name => line.includes(name))))
    return [...sections, ...columns].filter(found => found >= 0)
  })
}

function bare(heading: string): string {
  return heading.replaceAll(/^[^\p{L}\d]+|[^\p{L}\d]+$/gu, '')
}
