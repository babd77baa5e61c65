// Joins what a scenario would be for each of its disruptions into one scenario.
import type { Scenario, ScenarioLimit, Variant } from '../../harness/scenario/scenario.ts'

/** It has the checks of all, and the most lenient limits. Each round of faults is then judged by its own variant. */
export function mixedScenario(variants: readonly (Scenario & Variant)[]): Scenario | undefined {
  // A body may leave out what a full disk cannot do.
  const first = variants.find(({ facts }) => facts.failure === 'disk-full') ?? variants[0]
  if (!first) return undefined
  const { facts: _, ...scenario } = first
  if (variants.length === 1) return scenario
  const all = <T>(of: (variant: Scenario) => T[] | undefined): T[] => [
    ...new Set(variants.flatMap(variant => of(variant) ?? [])),
  ]
  const bounds: Record<string, ScenarioLimit> = {}
  for (const [name, limit] of all(variant => Object.entries(variant.bounds)))
    if (limit.limit > (bounds[name]?.limit ?? -1)) bounds[name] = limit
  const [destroys] = all(variant => variant.destroys && [variant.destroys])
  return {
    ...scenario,
    ...(destroys && { destroys }),
    promises: all(({ promises }) => promises),
    exemptions: [...new Map(all(({ exemptions }) => exemptions).map(one => [one.check, one])).values()],
    // A node that is given by its name may be of either role, also in a cluster that has no standby.
    needs: all(({ needs }) => needs).filter(
      need => need !== 'standby' || variants.every(({ needs }) => needs.includes(need)),
    ),
    expectedLines: all(({ expectedLines }) => expectedLines),
    waived: Object.fromEntries(all(({ waived = {} }) => Object.entries(waived))),
    bounds,
    variants: variants.map(({ facts, promises, bounds: limits }) => ({ facts, promises, bounds: limits })),
  }
}
