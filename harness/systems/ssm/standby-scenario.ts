// A scenario that does something to the standby, or between the servers: clients may notice no more than a pause in
// writing.
import type { ClusterNode } from '../../cluster.ts'
import { fieldsOf, type OptionsFor } from '../released-names.ts'
import { readGap, writeStall } from './limits.ts'
import type { Ssm } from './expectations.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'

type Definition = Pick<SsmScenario, 'title' | 'limit' | 'needs'> &
  Partial<Omit<SsmScenario, 'id' | 'system' | 'covers' | 'body'>>

/** Its body begins with both servers known. */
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
