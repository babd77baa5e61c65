// The released builders of ZStack scenarios.
import { checksOnRecords } from '../../systems/shared/record-checks.ts'
import { heldChecks, steadyServiceChecks, withDefaults, type ZstackScenario } from '../../systems/zstack/scenario.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import { withStoredChecks } from '../stored-checks.ts'
import { zstackChecks } from '../../systems/zstack/checks/index.ts'

export type { ZstackScenario }

type Fields = Omit<ZstackScenario, 'id' | 'system' | 'body'>

/**
 * Extra checks for scenarios in which only faults interrupt the management VM, and no zsha command stops or starts it.
 *
 * @deprecated A scenario's `disruption` selects them.
 */
export const servedOtherwise = steadyServiceChecks

/**
 * Defines a ZStack scenario without default checks or limits.
 *
 * @deprecated Use `scenario()` with `system`.
 */
export function plainScenario(
  id: `zstack/${string}` | `any/${string}`,
  options: OptionsFor<Fields>,
  body: ZstackScenario['body'],
): ZstackScenario {
  return { id, system: 'zstack', ...withStoredChecks(fieldsOf(options), zstackChecks), body }
}

/**
 * Defines a ZStack scenario that runs under a write workload.
 *
 * @deprecated Use `scenario()` with `system`.
 */
export function zstackScenario(
  id: `zstack/${string}` | `any/${string}`,
  options: OptionsFor<Pick<Fields, 'title' | 'limit'> & Partial<Fields>>,
  body: ZstackScenario['body'],
): ZstackScenario {
  const { covers = [], needs = [] } = options
  const scenario = plainScenario(id, { ...options, covers, needs }, body)
  return withDefaults({
    ...scenario,
    promises: [
      'one-management-vm-at-a-time',
      'no-acknowledged-zone-lost',
      'outage-shorter-than-bound',
      'recovery-interrupts-nobody',
      'writes-stall-shorter-than-bound',
      'views-agree',
      'no-automatic-failback',
      'cluster-converges',
      'every-fault-proven-and-healed',
      'nothing-left-behind',
      ...(scenario.destroys ? [] : ['shows-the-same-as-before']),
      'load-high-enough',
      'logs-tell-no-bad-news',
      'console-as-documented',
      'gui-as-documented',
      'business-vms-run-once',
      'business-vms-are-left-alone',
      ...checksOnRecords(scenario, heldChecks),
      ...scenario.promises,
    ],
  })
}
