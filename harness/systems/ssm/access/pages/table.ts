// Reads SSM's tables by their column headings.
import type { Seen, TextPattern } from '../../../../access/browser/page-query.ts'
import { plain } from '../../parse/wording.ts'

/**
 * The rows of the table with these headings. Undefined if there is no such table, or if it does not yet have as many
 * rows as its footer states.
 */
export function readList<Key extends string>(
  seen: Seen,
  heads: Record<Key, TextPattern>,
): Record<Key, string>[] | undefined {
  const rows = seen.rows(heads)
  const said = seen.phrases.flatMap(
    ({ text }) => /\bshowing (?:all|the latest) (\d+) record/.exec(plain(text))?.[1] ?? [],
  )[0]
  if (!rows || said === undefined) return rows
  // An empty list has one row that says so.
  if (said === '0') return []
  return rows.length === Number(said) ? rows : undefined
}
