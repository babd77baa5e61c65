// Gives a released scenario with `system: 'described'` the members that it knew, such as `holder()`.
import type { Scenario } from '../scenario/scenario.ts'
import type { GenericDriver } from '../systems/generic/expectations.ts'
import { withReleasedNames } from './released-names.ts'
import { contextOf } from '../scenario/context.ts'

export function genericScenario(scenario: Scenario): Scenario {
  return {
    ...scenario,
    body: (driver: GenericDriver) =>
      scenario.body({ ...withReleasedNames(contextOf(driver)), workload: driver.workload } as never),
  }
}
