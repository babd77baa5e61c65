// Turns a `scenario()` for one product into a scenario: the standard for its disruption, with its differences.
import { contextOf, type ScenarioContext } from '../../harness/scenario/context.ts'
import { portableOf } from '../../harness/scenario/portable-scenario.ts'
import type { ProductDefinition } from '../../harness/scenario/product-scenario.ts'
import type { Scenario } from '../../harness/scenario/scenario.ts'
import { systemOf } from '../../harness/systems/index.ts'
import { repeats } from '../../harness/workload/repeats.ts'
import { withStrictCalls } from './strict-context.ts'
import { resolveId, storedId } from '../../harness/history/stored-ids.ts'
import { reasons, type ExemptChecks } from '../../harness/scenario/exemption.ts'
import { withRequiredChecks } from './required-checks.ts'

/** `name` is that of its file, without the extension. Undefined if its disruption cannot happen on the product. */
export function forProduct({ options, body }: ProductDefinition, name: string): Scenario | undefined {
  const { disruption = {}, checks = [], without = [], waived = {}, workload = true, ...others } = options
  const { needs = [], covers = [], limits = {}, timeout, expectedLines, exemptions = [], ...fields } = others
  const system = systemOf(options)
  const { ownScenarios: own } = system
  const general = withStrictCalls({
    options: { title: options.title, needs, ...(disruption !== 'procedure' && { disruption }) },
    body: t => body(withSteadyStage(t)),
  })
  const portable = portableOf(general, `any/${name}`)
  const standard = disruption === 'procedure' ? undefined : system.forAny(portable)
  if (!own || (!standard && disruption !== 'procedure')) return undefined

  const known = [...checks.filter(check => typeof check !== 'string'), ...system.checks]
  const stored = (id: string): string => resolveId('check', id, known)
  const listed = checks.map(check => (typeof check === 'string' ? stored(check) : check.name))
  const ruledOut = (ids: string[], why: string): ExemptChecks => ({
    checks: ids.filter(id => standard?.promises.includes(id) && !listed.includes(id)),
    during: 'scenario',
    why,
  })
  const afterRecovery = [storedId('check', 'same-output-after-recovery'), repeats.check, ...own.heldChecks]
  const stated = [
    ruledOut(options.destroys ? afterRecovery : [], reasons.destroys),
    ruledOut(workload ? [] : (own.workloadChecks ?? []), reasons.noWorkload),
    { checks: without, during: 'scenario' as const, why: reasons.unstated },
    ...exemptions,
  ].flatMap(({ checks: ids, during, why }) => ids.map(id => ({ check: stored(id), during, why })))
  const isKept = (id: string): boolean => !stated.some(({ check }) => check === id)
  const waivers = Object.entries({ ...standard?.waived, ...waived }).map(([id, why]) => [stored(id), why] as const)
  const lines = expectedLines ?? standard?.expectedLines ?? []
  const scenario = own.complete(
    {
      ...(standard?.destroys && { destroys: standard.destroys }),
      ...fields,
      id: `${system.name}/${name}`,
      disruption,
      needs,
      covers,
      promises: [...(standard?.promises ?? []), ...listed].filter(isKept),
      ...(waivers.length > 0 && { waived: Object.fromEntries(waivers) }),
      ...(lines.length > 0 && { expectedLines: lines }),
      bounds: limits,
      limit: timeout ?? own.timeout,
      body: given => general.body({ ...contextOf(own.driverOf(given, portable.facts)), [system.name]: given }),
    },
    standard,
    { workload },
  )
  const byCheck = new Map([...(standard?.exemptions ?? []), ...stated].map(one => [one.check, one]))
  return withRequiredChecks(
    { ...scenario, promises: scenario.promises.filter(isKept), exemptions: [...byCheck.values()] },
    disruption === 'procedure' ? disruption : portable.facts.failure,
  )
}

/** No fault starts the stage `steady`, so a scenario may state it and leave the others automatic. */
function withSteadyStage(t: ScenarioContext): ScenarioContext {
  return { ...t, stage: stage => (stage === 'steady' ? t.story : t).stage(stage) }
}
