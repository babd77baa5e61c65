// What a scenario with `system: 'zstack'` gets without stating it.
import type { OwnScenarios } from '../../scenario/product-scenario.ts'
import { driverOf } from './driver.ts'
import type { Zstack } from './expectations/expectations.ts'
import { heldChecks, withDefaults } from './scenario.ts'

export const ownScenarios: OwnScenarios<Zstack> = {
  driverOf,
  heldChecks,
  timeout: '10min',
  complete(scenario, standard) {
    if (!standard) return scenario
    // The other limits follow from these and from the checks.
    const { outageMs, readGapMs, letGoMs } = standard.bounds
    const freezes = scenario.needs.includes('freezer')
    return withDefaults({
      ...scenario,
      bounds: {
        ...(outageMs && { outageMs }),
        ...(readGapMs && { readGapMs }),
        ...(freezes && letGoMs && { letGoMs }),
        ...scenario.bounds,
      },
    })
  },
}
