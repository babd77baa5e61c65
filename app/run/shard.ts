// Splits scenarios into shards deterministically, so that each machine finds its own without coordination.
import { InvalidArgumentError } from 'commander'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { endingIn, runFolders } from './folder.ts'

export interface Shard {
  /** starts at 1 */
  number: number
  of: number
}

/** Parses a shard such as `2/5`. */
export function shard(text: string): Shard {
  const [, number, of] = /^\s*(\d{1,3})\s*\/\s*(\d{1,3})\s*$/.exec(text) ?? []
  const asked = { number: Number(number), of: Number(of) }
  if (!(asked.number >= 1 && asked.number <= asked.of))
    throw new InvalidArgumentError('Expected a shard number and a total, such as 2/5.')
  return asked
}

/** Returns each scenario's most recent duration in ms, from the runs in the folder. */
export function earlierTimes(folder: string): Map<string, number> {
  return new Map(
    runFolders(folder)
      .map(endingIn)
      .toSorted((a, b) => a.startedAt.localeCompare(b.startedAt))
      .flatMap(({ scenarios }) => scenarios.flatMap(({ id, tookMs }) => (tookMs === undefined ? [] : [[id, tookMs]]))),
  )
}

/**
 * Returns the shard's scenarios in their original order. The longest are assigned first, each to the shard with the
 * least work. A scenario without a recorded duration counts as the median.
 */
export function shareOf(
  scenarios: CatalogueEntry[],
  { number, of }: Shard,
  times: ReadonlyMap<string, number>,
): CatalogueEntry[] {
  if (scenarios.length < of)
    throw new ExitError(exitCodes.usage, `--shard ${number}/${of}: there are only ${scenarios.length} scenarios`)
  const known = [...times.values()].toSorted((a, b) => a - b)
  const middle = known[Math.floor(known.length / 2)] ?? 1
  const lengthOf = ({ id }: CatalogueEntry): number => times.get(id) ?? middle
  const shares = Array.from({ length: of }, () => ({ ms: 0, ids: new Set<string>() }))
  for (const scenario of scenarios.toSorted((a, b) => lengthOf(b) - lengthOf(a) || a.id.localeCompare(b.id))) {
    const [least] = shares.toSorted((a, b) => a.ms - b.ms || a.ids.size - b.ids.size)
    least?.ids.add(scenario.id)
    if (least) least.ms += lengthOf(scenario)
  }
  return scenarios.filter(({ id }) => shares[number - 1]?.ids.has(id))
}
