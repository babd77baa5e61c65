// The released builder `partitionsOfTheActive()`: its checks and limits, around the steps of `partitionTheActive()`.
import type { ExpectedLine } from '../../logs.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import { writeOutage } from '../../systems/ssm/limits.ts'
import { ssmScenario, underLoad, type SsmScenario } from './ssm.ts'
import { partitionTheActive, type Partitions } from '../../systems/ssm/steps/partition-the-active.ts'

export interface CutsOfTheActive extends Partitions {
  title: string
  outage: ScenarioLimit
  /** The limit for stepping down, if the scenario checks it. */
  giveUp?: ScenarioLimit
  expectedLines: ExpectedLine[]
}

/**
 * Builds a scenario that partitions the active server from the given networks, in each possible way.
 *
 * @deprecated Use `scenario()` with `system`, and call `partitionTheActive()` in its body.
 */
export function partitionsOfTheActive(
  id: `ssm/${string}`,
  { title, networks, outage, giveUp, other: called, page, expectedLines }: CutsOfTheActive,
): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      long: true,
      covers: [],
      checks: [
        ...underLoad,
        'gives-up-before-takeover',
        'outage-shorter-than-bound',
        'views-agree',
        'no-automatic-failback',
        'vip-announced-after-takeover',
        'cluster-converges',
        'no-write-refused-in-service',
      ],
      limits: { outageMs: outage, ...(giveUp ? { giveUpMs: giveUp } : {}), writeStallMs: writeOutage },
      limit: '8min',
      needs: ['firewall'],
      uses: ['workload', 'recorder', 'network-cards'],
      expectedLines,
    },
    ssm => partitionTheActive(ssm, { networks, other: called, page }),
  )
}
