// What a scenario with `system: 'expressway'` gets without stating it.
import type { OwnScenarios } from '../../scenario/product-scenario.ts'
import { driverOf } from './driver.ts'
import type { Expressway } from './expectations/expectations.ts'
import { heldChecks, withBasicChecks, withWorkload, withFaultLimits, workloadChecks } from './scenario.ts'

export const ownScenarios: OwnScenarios<Expressway> = {
  driverOf,
  heldChecks,
  timeout: '30min',
  workloadChecks: workloadChecks({}),
  complete(scenario, standard, { workload }) {
    if (!standard) return withBasicChecks(scenario)
    const limited = { ...scenario, bounds: { ...standard.bounds, ...scenario.bounds } }
    return workload ? withWorkload(limited) : withFaultLimits(limited)
  },
}
