// The released builder `staleStandby()`: its checks and limits, around the steps of `loseActiveWithStaleStandby()`.
import { writeStall } from '../../systems/ssm/limits.ts'
import { cardTaken } from '../../systems/ssm/expected-lines.ts'
import { ssmScenario, underLoad, type SsmScenario } from './ssm.ts'
import {
  loseActiveWithStaleStandby,
  type StaleStandbyFaults,
} from '../../systems/ssm/steps/lose-active-with-stale-standby.ts'

export interface StaleStandby extends StaleStandbyFaults {
  title: string
  long?: true
}

/**
 * Builds a scenario in which the active server is lost while the standby lacks acknowledged writes.
 *
 * @deprecated Use `scenario()` with `system`, and call `loseActiveWithStaleStandby()` in its body.
 */
export function staleStandby(id: `ssm/${string}`, { title, long, cutOff, lose, backAlone }: StaleStandby): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      ...(long ? { long } : {}),
      covers: [],
      checks: [
        ...underLoad,
        'nothing-stale-promoted',
        'views-agree',
        'no-automatic-failback',
        'cluster-converges',
        'no-write-refused-in-service',
      ],
      limits: { writeStallMs: writeStall },
      limit: '8min',
      needs: ['workload', 'recorder', 'root-shell', 'firewall', 'power'],
      expectedLines: cardTaken,
    },
    ssm => loseActiveWithStaleStandby(ssm, { cutOff, lose, backAlone }),
  )
}
