// A scenario for any cluster becomes one scenario for each system that it runs on, all with the same id.
import { genericScenario } from '../../harness/compat/generic-scenario.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { ScenarioDefinition } from '../../harness/scenario/define.ts'
import { systems } from '../../harness/systems/index.ts'
import { portableOf } from '../../harness/scenario/portable-scenario.ts'
import { definitionOf, type AnyScenario } from '../../harness/scenario/released-names.ts'
import { withStrictCalls } from './strict-context.ts'

/** Each node may take an hour to upgrade, and as long again to roll back. */
const upgradeTimeout = '720min'

/** What the file of a scenario exports. */
export type Exported = Scenario | ScenarioDefinition | AnyScenario

export function isForAny({ id }: Pick<Scenario, 'id'>): boolean {
  return String(id).startsWith('any/')
}

export function isDefinition(exported: Exported): exported is ScenarioDefinition {
  return 'options' in exported
}

/** A plain object for any cluster, as earlier releases had them. */
export function isPlainForAny(exported: Exported): exported is AnyScenario {
  return !isDefinition(exported) && isForAny(exported)
}

/** `name` is that of its file, without the extension. */
export function idOf(exported: Exported, name: string): string {
  return isDefinition(exported) ? (exported.options?.id ?? `any/${name}`) : exported.id
}

/** `name` is that of its file, without the extension. */
export function perSystem(exported: Exported, name: string): Scenario[] {
  if (isPlainForAny(exported)) return scenariosOf(definitionOf(exported), name)
  if (!isDefinition(exported)) return [exported.system === 'described' ? genericScenario(exported) : exported]
  const { disruption = {} } = exported.options
  return scenariosOf(withStrictCalls(exported), name).map(scenario => ({ ...scenario, disruption }))
}

function scenariosOf(definition: ScenarioDefinition, name: string): Scenario[] {
  const { checks = [], systems: only } = definition.options
  const portable = portableOf(definition, `any/${name}`)
  const overlaps = portable.facts.failure === 'overlapping'
  const customChecks = checks.filter(check => typeof check !== 'string')
  return Object.values(systems)
    .filter(system => only?.some(listed => listed === system.name) ?? true)
    .flatMap(system => system.forAny(portable) ?? [])
    .map(scenario => ({
      ...scenario,
      // If faults overlap, the cluster does not recover after each one. The scenario asserts that at its end.
      promises: [...new Set(scenario.promises)].filter(check => !overlaps || check !== 'cluster-converges'),
      ...(overlaps && { faultsMayOverlap: true }),
      ...(portable.needs.includes('upgrade') && { limit: upgradeTimeout }),
      ...(customChecks.length > 0 && { customChecks }),
    }))
}
