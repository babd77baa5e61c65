// The checks and limits that scenarios get on Expressway: always, under a fault, and with a workload.
import type { Scenario } from '../../scenario/scenario.ts'
import { checksOnRecords } from '../shared/record-checks.ts'
import {
  alarms,
  convergence,
  copy,
  sipReregistration,
  hostLate,
  outage,
  readGap,
  recoveryGap,
  viewsAgree,
} from './limits.ts'
import type { Expressway } from './expectations/expectations.ts'
import { storedId } from '../../history/stored-ids.ts'

export type ExpresswayScenario = Scenario<(expressway: Expressway) => Promise<void>>

/** The checks of what clients keep open across a fault. */
export const heldChecks = [storedId('check', 'no-stuck-calls')]

/** Adds the checks for leaked state, unintended changes and fatal log lines. */
export function withBasicChecks(scenario: ExpresswayScenario): ExpresswayScenario {
  return {
    ...scenario,
    promises: [
      ...scenario.promises,
      storedId('check', 'no-leaked-state'),
      ...(scenario.destroys ? [] : [storedId('check', 'same-output-after-recovery')]),
      storedId('check', 'no-log-errors'),
    ],
    bounds: { hostLateMs: hostLate, ...scenario.bounds },
  }
}

/** Also adds the limits that apply under any fault. */
export function withFaultLimits(scenario: ExpresswayScenario): ExpresswayScenario {
  return withBasicChecks({
    ...scenario,
    bounds: {
      alarmsMs: alarms,
      copyMs: copy,
      endpointsMs: sipReregistration,
      outageMs: outage,
      recoveryGapMs: recoveryGap,
      readGapMs: readGap,
      viewsAgreeMs: viewsAgree,
      convergenceMs: convergence,
      ...scenario.bounds,
    },
  })
}

/** Also adds a workload that keeps changing the primary's configuration. */
export function withWorkload(scenario: ExpresswayScenario): ExpresswayScenario {
  return withFaultLimits({ ...scenario, needs: ['workload', ...scenario.needs] })
}

export function workloadChecks(scenario: Pick<Scenario, 'destroys'>): string[] {
  return [
    storedId('check', 'no-spurious-alarms'),
    'joined-peers-keep-up',
    storedId('check', 'no-data-loss', 'expressway'),
    ...checksOnRecords(scenario, heldChecks),
  ]
}
