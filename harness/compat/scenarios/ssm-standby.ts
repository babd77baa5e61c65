// The released builder `standbyScenario()`, for faults on the standby or between the servers.
import type { ClusterNode } from '../../cluster.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import { readGap, writeStall } from '../../systems/ssm/limits.ts'
import type { Ssm } from '../../systems/ssm/expectations/expectations.ts'
import { ssmScenario, underLoad, type SsmScenario } from './ssm.ts'

type Definition = Pick<SsmScenario, 'title' | 'limit' | 'needs'> &
  Partial<Omit<SsmScenario, 'id' | 'system' | 'covers' | 'body'>>

/**
 * Defines a scenario in which the active server must keep serving. Its body receives both servers.
 *
 * @deprecated Use `scenario()` with `system`, and `disruption: { affects: 'standby' }`.
 */
export function standbyScenario(
  id: `ssm/${string}`,
  options: OptionsFor<Definition>,
  body: (ssm: Ssm, servers: { active: ClusterNode; standby: ClusterNode }) => Promise<void>,
): SsmScenario {
  const { promises: checks, bounds: limits, ...definition } = fieldsOf(options)
  return ssmScenario(
    id,
    {
      covers: [],
      ...definition,
      checks: [...underLoad, 'reads-see-no-gap', 'no-automatic-failback', 'cluster-converges', ...checks],
      limits: { readGapMs: readGap, writeStallMs: writeStall, ...limits },
    },
    async ssm => {
      const active = await ssm.active()
      await body(ssm, { active, standby: ssm.cluster.otherThan(active) })
    },
  )
}
