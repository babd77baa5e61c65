// No scenario starts unless the target, the test plan, the preset or the vendor limits each of its outages.
import { displayId } from '../../harness/history/stored-ids.ts'
import { limitsFor, nobodyStates, otherOutages, type Scenario } from '../../harness/scenario/scenario.ts'
import { checksWithoutLimit } from '../../harness/scenario/unlimited.ts'
import { systemOf } from '../../harness/systems/index.ts'
import type { Target } from '../../harness/target/target.ts'
import { sayFirst } from '../../reports/say.ts'
import { ExitError, exitCodes } from '../exit.ts'
import { checksOn } from './capabilities.ts'

/** Throws ExitError 2 with the edit. */
export function requireOutageLimits(target: Target, scenarios: Scenario[]): void {
  const why = whyUnlimited(target, scenarios)
  if (why !== undefined) throw new ExitError(exitCodes.usage, why)
}

/** The refusal, with the edit. */
export function whyUnlimited(target: Target, scenarios: Scenario[]): string | undefined {
  const ids = scenarios.filter(one => lacksLimit(target, one)).map(({ id }) => displayId('scenario', id))
  if (ids.length === 0) return undefined
  return (
    `no limit is set for an outage of ${target.name} in ${sayFirst(ids)}.\n` +
    'Add the longest outage that your users can accept to the target file or the test plan:\n' +
    `  limits: { outage: ${systemOf(target).setup.usualOutage} }`
  )
}

function lacksLimit(target: Target, scenario: Scenario): boolean {
  if (scenario.byHand || scenario.checksNeedingFault) return false
  const judged = checksOn(target, scenario)
  const applied = systemOf(target).checks.flatMap(({ name, bounds }) => (judged.includes(name) ? bounds : []))
  return [scenario, ...(scenario.variants ?? [])].some(({ bounds }) => {
    const limits = limitsFor({ ...scenario, bounds }, target)
    return (
      checksWithoutLimit(limits).some(check => judged.includes(check)) ||
      otherOutages.some(name => applied.includes(name) && limits.boundSources[name]?.startsWith(nobodyStates))
    )
  })
}
