// The shared scenario for consecutive failovers: each server is lost while active, and later takes over again.
import type { ClusterNode } from '../../cluster.ts'
import type { Fault } from '../../fault.ts'
import type { ExpectedLine } from '../../logs.ts'
import { message } from '../../message.ts'
import type { Need } from '../../target/needs.ts'
import type { ScenarioLimit } from '../../scenario/scenario.ts'
import { writeOutage } from './limits.ts'
import { masterOf, normalPage } from './expectations/shown.ts'
import { ssmScenario, underLoad, type SsmScenario } from './scenario.ts'

export interface InTurn {
  title: string
  /** The faults, in order. Each hits the server that is active at the time. */
  faults: readonly ((active: ClusterNode) => Fault)[]
  outage: ScenarioLimit
  needs: Need[]
  expectedLines?: ExpectedLine[]
}

/** Builds a scenario of several failovers in a row, each caused by a fault on the server that is active then. */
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
    async ssm => {
      const { cluster, story } = ssm
      let active = await ssm.active()
      for (const faultOf of faults) {
        const other = cluster.otherThan(active)
        story.stage('steady')
        await ssm.expectStatus(active, masterOf(other))
        await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
        await ssm.expectHealthy(active)

        story.stage('fault')
        await using loss = await cluster.inject(faultOf(active))
        story.stage('observe')
        await ssm.expectVipServedBy(other, { within: ssm.timeouts.takeover })
        await ssm.expectAcknowledged(
          message('step.accounts-acknowledged-by-alone', 'accounts are acknowledged by {node} without its peer', {
            node: other,
          }),
          { within: ssm.timeouts.service },
        )

        story.stage('heal')
        await loss.heal()
        story.stage('settle')
        await ssm.expectFollows(active, other)
        active = other
      }
    },
  )
}
