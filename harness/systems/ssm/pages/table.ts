// The product's lists, by their heads; below each it says how many records it shows.
import type { Seen, TextPattern } from '../../../access/seen.ts'

/**
 * The rows of the list with these heads, in their order. Undefined where the page shows no such list, or not yet as many
 * rows as it says.
 */
export function readList<Key extends string>(
  seen: Seen,
  heads: Record<Key, TextPattern>,
): Record<Key, string>[] | undefined {
  const rows = seen.rows(heads)
  const said = seen.phrases.flatMap(({ text }) => /Showing (?:All|the Latest) (\d+) Records/.exec(text)?.[1] ?? [])[0]
  if (!rows || said === undefined) return rows
  // An empty list has one row that says so.
  if (said === '0') return []
  return rows.length === Number(said) ? rows : undefined
}
