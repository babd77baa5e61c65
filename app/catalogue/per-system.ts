// What a scenario file exports becomes one scenario for each system that it runs on, all with the same id.
import { genericScenario } from '../../harness/compat/generic-scenario.ts'
import { withStoredChecks } from '../../harness/compat/stored-checks.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import type { ScenarioDefinition, ScenarioOptions } from '../../harness/scenario/define.ts'
import { isCritical, needsFault } from '../../harness/topic.ts'
import { systemOf, systems } from '../../harness/systems/index.ts'
import { portableOf } from '../../harness/scenario/portable-scenario.ts'
import { definitionOf, withReleasedNames, type AnyScenario } from '../../harness/compat/released-names.ts'
import type { ProductDefinition, ProductOptions } from '../../harness/scenario/product-scenario.ts'
import { forProduct } from './for-product.ts'
import { withStrictCalls } from './strict-context.ts'
import { resolveId, storedId } from '../../harness/history/stored-ids.ts'
import { disruptionsOf } from '../../harness/scenario/disruption.ts'
import { statedLimitsOf } from '../../harness/scenario/stated-limits.ts'
import { mixedScenario } from './mixed-scenario.ts'
import { withOmissionsNamed, withRequiredChecks } from './required-checks.ts'

/** Each node may take an hour to upgrade, and as long again to roll back. */
const upgradeTimeout = '720min'

/** What the file of a scenario exports. */
export type Exported = Scenario | ScenarioDefinition | ProductDefinition | AnyScenario

export function isForAny({ id }: Pick<Scenario, 'id'>): boolean {
  return String(id).startsWith('any/')
}

export function isDefinition(exported: Exported): exported is ScenarioDefinition | ProductDefinition {
  return 'options' in exported
}

export function isForProduct(exported: Exported): exported is ProductDefinition {
  return isDefinition(exported) && (exported.options as Partial<ProductOptions> | undefined)?.system !== undefined
}

/** A plain object for any cluster, as earlier releases had them. */
export function isPlainForAny(exported: Exported): exported is AnyScenario {
  return !isDefinition(exported) && isForAny(exported)
}

/** `name` is that of its file, without the extension. */
export function idOf(exported: Exported, name: string): string {
  if (isForProduct(exported)) return `${exported.options.system}/${name}`
  return isDefinition(exported) ? (exported.options?.id ?? `any/${name}`) : exported.id
}

/** `name` is that of its file, without the extension. */
export function perSystem(exported: Exported, name: string): Scenario[] {
  if (isPlainForAny(exported)) return scenariosOf(definitionOf(exported), name)
  if (!isDefinition(exported)) return [fromObject(exported)]
  if (isForProduct(exported)) {
    const scenario = forProduct(exported, name)
    return scenario ? [finished(scenario, exported.options)] : []
  }
  const { options, body } = withStrictCalls(exported)
  const { disruption = {}, expected, covers, limits } = options
  return scenariosOf({ options, body: t => body(withReleasedNames(t)) }, name).map(scenario => ({
    ...scenario,
    disruption: Array.isArray(disruption) ? { ...disruptionsOf(disruption)[0] } : disruption,
    ...(expected && { expected }),
    ...(covers && { covers }),
    ...(limits && { statedLimits: statedLimitsOf(limits) }),
  }))
}

function fromObject(written: Scenario): Scenario {
  const system = systems[storedId('system', written.system)]
  if (!system) return written
  const scenario = withOmissionsNamed(withStoredChecks({ ...written, system: system.name }, system.checks))
  return system.name === 'described' ? genericScenario(scenario) : scenario
}

function scenariosOf(definition: ScenarioDefinition, name: string): Scenario[] {
  const { systems: only, checks = [], disruption } = definition.options
  const custom = checks.filter(check => typeof check !== 'string')
  const portable = portableOf(definition, `any/${name}`)
  return Object.values(systems)
    .filter(system => only?.some(listed => storedId('system', listed) === system.name) ?? true)
    .flatMap(system => {
      const known = [...custom, ...system.checks]
      const listed = portable.checks.map(id => resolveId('check', id, known))
      const variants = disruptionsOf(disruption).map(facts => {
        const scenario = system.forAny({ ...portable, facts, checks: listed })
        return scenario && { ...withRequiredChecks(scenario, facts.failure), facts }
      })
      return variants.every(variant => variant !== undefined) ? (mixedScenario(variants) ?? []) : []
    })
    .map(scenario => finished(scenario, definition.options))
}

/** Applies the options that mean the same on every system. */
function finished(
  scenario: Scenario,
  options: ProductOptions | (ScenarioOptions & Pick<ProductOptions, 'timeout'>),
): Scenario {
  const { checks = [], disruption = {}, needs = [], timeout = upgradeTimeout } = options
  const overlaps =
    disruption !== 'procedure' && disruptionsOf(disruption).some(({ failure }) => failure === 'overlapping')
  const customChecks = checks.filter(check => typeof check !== 'string')
  const hasNoFault = disruption !== 'procedure' && disruptionsOf(disruption)[0]?.failure === 'none'
  const standard = systemOf(scenario).checks
  const listed = checks.map(check => (typeof check === 'string' ? resolveId('check', check, standard) : check.name))
  const checksNeedingFault = (hasNoFault ? standard.filter(needsFault) : [])
    .map(({ name }) => name)
    .filter(name => scenario.promises.includes(name) && !listed.includes(name))
  return {
    ...scenario,
    ...(hasNoFault && { checksNeedingFault }),
    promises: criticalFirst(scenario).filter(check => !checksNeedingFault.includes(check)),
    ...(overlaps && { faultsMayOverlap: true }),
    ...(needs.includes('upgrade') && { limit: timeout }),
    ...(customChecks.length > 0 && { customChecks }),
  }
}

/** Each of its checks once. Reports give their reasons in this order. */
function criticalFirst(scenario: Scenario): string[] {
  const critical = systemOf(scenario).checks.filter(
    check => isCritical(check) && scenario.promises.includes(check.name),
  )
  return [...new Set([...critical.map(({ name }) => name), ...scenario.promises])]
}
