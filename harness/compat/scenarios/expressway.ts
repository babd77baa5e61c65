// The released builders of Expressway scenarios.
import {
  withBasicChecks,
  withFaultLimits,
  withWorkload,
  workloadChecks,
  type ExpresswayScenario,
} from '../../systems/expressway/scenario.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import { withStoredChecks } from '../stored-checks.ts'
import { expresswayChecks } from '../../systems/expressway/checks/index.ts'

export type { ExpresswayScenario }

type Fields = Omit<ExpresswayScenario, 'id' | 'system' | 'body'>

interface Administered extends OptionsFor<Fields> {
  /** The fault stops gatekeepers from looking up each other's registrations, so calls between peers may fail. */
  cutsCalls?: true
}

/**
 * Builds a scenario with its own checks, and those for leaked state, unintended changes and fatal log lines.
 *
 * @deprecated Use `scenario()` with `system`.
 */
export function plainScenario(
  id: `expressway/${string}` | `any/${string}`,
  options: OptionsFor<Fields>,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  return withBasicChecks(asStated(id, options, body))
}

/**
 * Builds a scenario with the checks and limits that apply under any fault, but without a workload.
 *
 * @deprecated Use `scenario()` with `system`.
 */
export function administeredScenario(
  id: `expressway/${string}` | `any/${string}`,
  { cutsCalls, ...options }: Administered,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  const scenario = withFaultLimits(withFaultChecks(asStated(id, options, body)))
  return cutsCalls ? withoutCalls(scenario) : scenario
}

/**
 * Builds a scenario with a workload that keeps changing the primary's configuration.
 *
 * @deprecated Use `scenario()` with `system`.
 */
export function expresswayScenario(
  id: `expressway/${string}` | `any/${string}`,
  { cutsCalls, ...options }: Administered,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  const scenario = withWorkload(withFaultChecks(asStated(id, options, body), workloadChecks(options)))
  return cutsCalls ? withoutCalls(scenario) : scenario
}

function asStated(
  id: ExpresswayScenario['id'],
  options: OptionsFor<Fields>,
  body: ExpresswayScenario['body'],
): ExpresswayScenario {
  return { id, system: 'expressway', ...withStoredChecks(fieldsOf(options), expresswayChecks), body }
}

function withoutCalls(scenario: ExpresswayScenario): ExpresswayScenario {
  const { promises: checks } = scenario
  return { ...scenario, promises: checks.with(checks.indexOf('endpoints-are-served'), 'endpoints-stay-registered') }
}

function withFaultChecks(scenario: ExpresswayScenario, more: string[] = []): ExpresswayScenario {
  return {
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
      ...more,
      ...scenario.promises,
    ],
  }
}
