// The released builder `inTurn()`: its checks and limits, around the steps of `failOverInTurn()`.
import type { ExpectedLine } from '../../logs.ts'
import type { Need } from '../../target/needs.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import { writeOutage } from '../../systems/ssm/limits.ts'
import { ssmScenario, underLoad, type SsmScenario } from './ssm.ts'
import { failOverInTurn, type Failovers } from '../../systems/ssm/steps/fail-over-in-turn.ts'

export interface InTurn extends Failovers {
  title: string
  outage: ScenarioLimit
  needs: Need[]
  expectedLines?: ExpectedLine[]
}

/**
 * Builds a scenario of several failovers in a row, each caused by a fault on the server that is active then.
 *
 * @deprecated Use `scenario()` with `system`, and call `failOverInTurn()` in its body.
 */
export function inTurn(id: `ssm/${string}`, { title, faults, outage, needs, expectedLines }: InTurn): SsmScenario {
  return ssmScenario(
    id,
    {
      title,
      long: true,
      covers: [],
      checks: [
        ...underLoad,
        'outage-shorter-than-bound',
        'views-agree',
        'no-automatic-failback',
        'cluster-converges',
        'no-write-refused-in-service',
      ],
      limits: { outageMs: outage, writeStallMs: writeOutage },
      limit: '10min',
      needs,
      uses: ['workload', 'recorder'],
      ...(expectedLines ? { expectedLines } : {}),
    },
    ssm => failOverInTurn(ssm, { faults }),
  )
}
