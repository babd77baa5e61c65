// Finds the lines that give some lines of an output their meaning: the headings of their columns and sections.
//
// A line that only looks like a heading may have a secret, so only certain headings count.
import { tablesByNumber, textLayout } from './layout.ts'
import { tidy } from './lines.ts'

/** Takes and gives positions in `lines`. */
export function headingsAbove(lines: string[], places: number[]): number[] {
  const text = lines.join('\n')
  const [tables, { fields }] = [tablesByNumber(text), textLayout(text)]
  const tidied = lines.map(tidy)
  const withValue = new Set(fields.flatMap(field => (field.value.text === '' ? [] : field.lines.map(tidy))))
  const indent = (place: number): number => lines[place]?.search(/\S/) ?? 0
  return places.flatMap(place => {
    const shows = (part: { lines: string[] }): boolean => part.lines.some(line => tidy(line) === tidied[place])
    const above = tidied.slice(0, place)
    const sections = fields
      .filter(shows)
      .flatMap(({ under }) => under)
      .map(name => above.findLastIndex(line => bare(line) === bare(name) && !withValue.has(line)))
      .filter(found => indent(found) < indent(place) || /[:\]]$/.test(above[found] ?? ''))
    const columns = tables
      .filter(({ rows }) => rows.some(shows))
      .map(table => table.columns.flatMap(names => names.slice(-1)))
      .filter(names => names.some(Boolean))
      .map(names => above.findLastIndex(line => names.every(name => line.includes(name))))
    return [...sections, ...columns].filter(found => found >= 0)
  })
}

function bare(heading: string): string {
  return heading.replaceAll(/^[^\p{L}\d]+|[^\p{L}\d]+$/gu, '')
}
