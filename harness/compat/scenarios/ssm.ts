// The released builders of SSM scenarios.
import { withDefaultChecks, type SsmScenario } from '../../systems/ssm/scenario.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import { withStoredChecks } from '../stored-checks.ts'
import { ssmChecks } from '../../systems/ssm/checks/index.ts'

export type { SsmScenario }

type Fields = Omit<SsmScenario, 'id' | 'system' | 'body'>

/** The checks that apply to every fault on a cluster under load. */
export const underLoad = [
  'console-as-documented',
  'gui-as-documented',
  'standby-serves-no-gui',
  'one-active-at-a-time',
  'no-acknowledged-account-lost',
  'writes-stall-shorter-than-bound',
  'replication-runs-from-active-to-standby',
  'every-fault-proven-and-healed',
  'nothing-left-behind',
  'load-high-enough',
]

/**
 * Defines an SSM scenario from a list of its checks.
 *
 * @deprecated Use `scenario()` with `system`.
 */
export function ssmScenario(
  id: `ssm/${string}` | `any/${string}`,
  options: OptionsFor<Fields>,
  body: SsmScenario['body'],
): SsmScenario {
  return withDefaultChecks({ id, system: 'ssm', ...withStoredChecks(fieldsOf(options), ssmChecks), body })
}
