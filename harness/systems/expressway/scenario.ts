// Builds Expressway scenarios, with the checks and limits that each kind gets by default.
import type { Scenario } from '../../scenario/scenario.ts'
import { checksOnRecords } from '../shared/record-checks.ts'
import { fieldsOf, type OptionsFor } from '../../scenario/released-names.ts'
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

type Definition = OptionsFor<Omit<ExpresswayScenario, 'id' | 'system' | 'body'>>

/**
 * Builds a scenario that has only its own checks, plus those for leaked state, unintended changes and fatal log lines.
 */
export function plainScenario(
  id: `expressway/${string}` | `any/${string}`,
  options: Definition,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  const definition = fieldsOf(options)
  return {
    id,
    system: 'expressway',
    ...definition,
    promises: [
      ...definition.promises,
      'nothing-left-behind',
      ...(definition.destroys ? [] : ['shows-the-same-as-before']),
      'logs-tell-no-bad-news',
    ],
    bounds: { hostLateMs: hostLate, ...definition.bounds },
    body,
  }
}

interface Administered extends Definition {
  /** The fault stops gatekeepers from looking up each other's registrations, so calls between peers may fail. */
  cutsCalls?: true
}

/** Builds a scenario with the checks and limits that apply under any fault, but without a workload. */
export function administeredScenario(
  id: `expressway/${string}` | `any/${string}`,
  options: Administered,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  const { cutsCalls, promises: checks, bounds: limits, ...definition } = fieldsOf(options)
  return plainScenario(
    id,
    {
      ...definition,
      checks: [
        'alarms-as-documented',
        'configuration-follows-the-primary',
        'outage-shorter-than-bound',
        'recovery-interrupts-nobody',
        'no-read-refused-in-service',
        cutsCalls ? 'endpoints-stay-registered' : 'endpoints-are-served',
        'running-calls-go-on',
        'views-agree',
        'one-cluster-configuration',
        'cluster-converges',
        'every-fault-proven-and-healed',
        ...checks,
      ],
      limits: {
        alarmsMs: alarms,
        copyMs: copy,
        endpointsMs: sipReregistration,
        outageMs: outage,
        recoveryGapMs: recoveryGap,
        readGapMs: readGap,
        viewsAgreeMs: viewsAgree,
        convergenceMs: convergence,
        ...limits,
      },
    },
    body,
  )
}

/** Builds an `administeredScenario` with a workload that keeps changing the primary's configuration. */
export function expresswayScenario(
  id: `expressway/${string}` | `any/${string}`,
  options: Administered,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  const { promises: checks, ...definition } = fieldsOf(options)
  return administeredScenario(
    id,
    {
      ...definition,
      checks: [
        'alarms-come-once',
        'joined-peers-keep-up',
        'no-acknowledged-setting-lost',
        ...checksOnRecords(definition, ['calls-go-on-or-are-released']),
        ...checks,
      ],
      needs: ['workload', ...definition.needs],
    },
    body,
  )
}
