// Says what `target check` could not understand: once for each reading, with its outputs and the lines to add.
import { repairLines } from '../../../harness/repair-text.ts'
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
  const byReading = Map.groupBy(
    all.filter(({ repair }) => repair),
    ({ fact, why }) => fact?.split('.')[0] ?? why,
  )
  return Array.from(byReading.values(), own =>
    ['', ...new Set(own.map(({ why }) => why)), ...repairLines(own)].join('\n'),
  )
}
