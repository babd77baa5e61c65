// A target on which a scenario can be planned without being skipped.
import type { CatalogueEntry } from '../../../app/catalogue/catalogue.ts'
import { variantFor } from '../../../app/targets/variant.ts'
import { twinOf } from '../../../app/targets/twins.ts'
import type { Target } from '../../../harness/target.ts'
import { pair } from '../../systems/described/pair.ts'

export const faults = { switchover: { do: ':' }, own: { do: ':', prove: ':', undo: ':' } }

/** The variant of the twin that has what the scenario needs. A generic cluster has no twin. */
export function targetFor(scenario: CatalogueEntry): Target {
  if (scenario.system === pair.system) return { ...pair, faults } as Target
  const twin = twinOf(scenario.system)
  return twin.described(variantFor(twin, [scenario]))
}
