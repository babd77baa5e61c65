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

export type ExpresswayScenario = Scenario<(expressway: Expressway) => Promise<void>>

/** The checks of what clients keep open across a fault. */
export const heldChecks = ['calls-go-on-or-are-released']

/** Adds the checks for leaked state, unintended changes and fatal log lines. */
export function withBasicChecks(scenario: ExpresswayScenario): ExpresswayScenario {
  return {
    ...scenario,
    promises: [
      ...scenario.promises,
      'nothing-left-behind',
      ...(scenario.destroys ? [] : ['shows-the-same-as-before']),
      'logs-tell-no-bad-news',
    ],
    bounds: { hostLateMs: hostLate, ...scenario.bounds },
  }
}

/** Also adds the checks and limits that apply under any fault. */
export function withFaultChecks(scenario: ExpresswayScenario): ExpresswayScenario {
  return withBasicChecks({
    ...scenario,
    promises: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'outage-shorter-than-bound',
      'recovery-interrupts-nobody',
      'no-read-refused-in-service',
      'endpoints-are-served',
      'running-calls-go-on',
      'views-agree',
      'one-cluster-configuration',
      'cluster-converges',
      'every-fault-proven-and-healed',
      ...scenario.promises,
    ],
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

/** Also adds a workload that keeps changing the primary's configuration, and its checks. */
export function withDefaultChecks(scenario: ExpresswayScenario): ExpresswayScenario {
  return withFaultChecks({
    ...scenario,
    promises: [...workloadChecks(scenario), ...scenario.promises],
    needs: ['workload', ...scenario.needs],
  })
}

export function workloadChecks(scenario: Pick<Scenario, 'destroys'>): string[] {
  return [
    'alarms-come-once',
    'joined-peers-keep-up',
    'no-acknowledged-setting-lost',
    ...checksOnRecords(scenario, heldChecks),
  ]
}
