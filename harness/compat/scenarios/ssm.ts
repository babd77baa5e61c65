// The released builders of SSM scenarios.
import { withDefaultChecks, type SsmScenario } from '../../systems/ssm/scenario.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import { withStoredChecks } from '../stored-checks.ts'
import { ssmChecks } from '../../systems/ssm/checks/index.ts'

export { underLoad } from '../../systems/ssm/scenario.ts'
export type { SsmScenario }

type Fields = Omit<SsmScenario, 'id' | 'system' | 'body'>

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
