// Chooses the variant of a twin that the scenarios need.
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { CatalogueEntry } from '../catalogue/catalogue.ts'
import { lackingFor } from '../catalogue/capabilities.ts'
import type { TwinKind } from './twins.ts'

/** The first variant that can run all of the scenarios. Undefined if none can; the default is then as good. */
export function variantFor(
  twin: Pick<TwinKind, 'demonstrations' | 'described'>,
  scenarios: Pick<Scenario, 'needs'>[],
): string | undefined {
  return twin.demonstrations.find(name => {
    const target = twin.described(name)
    return scenarios.every(scenario => lackingFor(target, scenario) === undefined)
  })
}

/** Scenarios that can run one after another on the same twin. */
export interface VariantGroup {
  demonstration: string | undefined
  scenarios: CatalogueEntry[]
}

/**
 * Groups scenarios by the first variant that can run them. The default variant comes first, and also gets the
 * scenarios that no variant can run. A scenario that destroys its twin ends a group.
 */
export function partsFor(
  twin: Pick<TwinKind, 'demonstrations' | 'described'>,
  scenarios: CatalogueEntry[],
): VariantGroup[] {
  const [usual] = twin.demonstrations
  const byVariant = Map.groupBy(scenarios, scenario => variantFor(twin, [scenario]) ?? usual)
  return twin.demonstrations.flatMap(demonstration => {
    const parts: VariantGroup[] = []
    for (const scenario of byVariant.get(demonstration) ?? []) {
      const open = parts.at(-1)
      if (open && open.scenarios.at(-1)?.destroys !== 'for good') open.scenarios.push(scenario)
      else parts.push({ demonstration, scenarios: [scenario] })
    }
    return parts
  })
}
