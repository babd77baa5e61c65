// Says how the copies of a value differ.
import { listed } from '../checks/analysis/format.ts'
import { changesBetween } from './synced-lines.ts'
import { quotedAgainst } from './text.ts'

/** The lines that one or more places gave. */
export interface Copy {
  where: string
  lines: string[]
  /** what an exact read has selected */
  called?: string | undefined
}

/** How many changed lines a message shows. The evidence has all. */
const shownChanges = 12

/** Compares each distinct copy with `before`, or else with the most common one. */
export function differencesAmong(
  copies: Copy[],
  before: string[] | undefined,
  since = 'before the first fault',
): { summary: string; diff: string }[] {
  const distinct = [...Map.groupBy(copies, ({ lines }) => lines.join('\n')).values()]
    .toSorted((a, b) => b.length - a.length)
    .map(same => ({ where: listed(same.map(({ where }) => where)), lines: same[0]?.lines ?? [] }))
  const [reference, ...others] = before ? [{ where: since, lines: before }, ...distinct] : distinct
  const called = copies[0]?.called
  return others.flatMap(({ where, lines }) => {
    const changes = changesBetween(reference?.lines ?? [], lines)
    if (changes.length === 0) return []
    const more = changes.length - shownChanges
    const shown = changes.slice(0, shownChanges).map(
      line =>
        line.charAt(0) +
        quotedAgainst(
          line.slice(1),
          changes.flatMap(other => (other[0] === line[0] ? [] : other.slice(1))),
        ),
    )
    const rest = more > 0 ? `, and ${more} more in the report` : ''
    return {
      summary: `${where} differed from ${reference?.where}${called ? ` in ${called}` : ''}: ${shown.join(' ')}${rest}`,
      diff: [`--- ${reference?.where}`, `+++ ${where}`, ...changes, ''].join('\n'),
    }
  })
}
