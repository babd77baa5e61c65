// Finds the name that a typo was meant to be.
import { displayId, displayIds, type IdKind } from '../../harness/history/stored-ids.ts'

/** The known name that differs in the fewest letters, or undefined if none is close. */
export function nearName(typed: string, known: readonly string[]): string | undefined {
  const most = Math.max(2, Math.floor(typed.length / 4))
  const [nearest] = known
    .map(name => ({ name, letters: slipsBetween(typed, name) }))
    .filter(({ letters }) => letters <= most)
    .toSorted((a, b) => a.letters - b.letters)
  return nearest?.name
}

/** The plain id that a typo in either form of one of these stored ids was meant to be. */
export function nearId(kind: IdKind, typed: string, known: readonly string[]): string | undefined {
  const near = nearName(typed, [...displayIds(kind, known), ...known])
  return near && displayId(kind, near)
}

/**
 * The Levenshtein distance, ignoring letter case. The same letters in another order count as one edit.
 */
export function slipsBetween(typed: string, meant: string): number {
  const [one, other] = [typed.toLowerCase(), meant.toLowerCase()]
  if ([...one].sort().join() === [...other].sort().join()) return one === other ? 0 : 1
  let row = Array.from({ length: other.length + 1 }, (_, index) => index)
  for (const [at, letter] of [...one].entries()) {
    const next = [at + 1]
    for (const [index, wanted] of [...other].entries())
      next.push(
        Math.min((next[index] ?? 0) + 1, (row[index + 1] ?? 0) + 1, (row[index] ?? 0) + (letter === wanted ? 0 : 1)),
      )
    row = next
  }
  return row.at(-1) ?? 0
}
