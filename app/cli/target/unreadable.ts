// Says what `target check` could not understand: once for each reading or fact, with its output and the lines to add.
import { repairForReading } from '../../../harness/systems/shared/facts/repair.ts'
import type { ReadingFound } from '../../scenario/readings.ts'
import type { TargetFinding } from '../../targets/inspect.ts'
import type { Accepted } from './accept.ts'

/** A reading that other labels repair needs no source, which would leave its built-in steps unchecked. */
export function describeRepairs(findings: TargetFinding[], readings: ReadingFound[], { words }: Accepted): string[] {
  const all = [
    ...findings.flatMap(({ unreadable }) => unreadable ?? []),
    ...readings.flatMap(({ reading, called, node, differs, unreadable = [], shown, instead = {} }) => {
      if (Object.keys(instead).some(label => label in words)) return []
      if (unreadable.some(({ repair }) => repair) || differs === undefined) return unreadable
      return { fact: reading, why: `Haywire cannot use ${called}`, repair: repairForReading(reading, node, shown) }
    }),
  ]
  const byFact = Map.groupBy(all, ({ fact, why }) => fact ?? why)
  return [...byFact.values()].flatMap(([first]) => (first?.repair ? `\n${first.why}\n${first.repair}` : []))
}
