// The one count of requirements. Those that no scenario tested count too, so that a part never looks like the whole.
import { worst } from '../../harness/check.ts'
import type { Outcome } from '../../harness/history/history.ts'

export interface RequirementResult {
  id: string
  statement: string
  source: string
  /** no run can be made to show it, so an acceptance does not depend on it */
  optional?: boolean
  /** `undefined`: no assertion for it ran */
  outcome: Outcome | undefined
}

/** Each requirement once, in the order of the ids, with its worst result. */
export function requirementResults(all: RequirementResult[]): RequirementResult[] {
  return [...Map.groupBy(all, ({ id }) => id)]
    .map(([id, same]) => {
      const outcomes = same.flatMap(({ outcome }) => outcome ?? [])
      const { statement = '', source = '', optional } = same.find(one => one.statement !== '') ?? {}
      return { id, statement, source, optional, outcome: outcomes.length > 0 ? worst(outcomes) : undefined }
    })
    .toSorted((a, b) => a.id.localeCompare(b.id, 'en', { numeric: true }))
}
