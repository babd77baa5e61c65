// The steps of consecutive failovers: each server is lost while active, and later takes over again.
import type { ClusterNode } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { message } from '../../../message.ts'
import { masterOf, normalPage } from '../expectations/shown.ts'
import type { Ssm } from '../expectations/expectations.ts'

/** The options of `failOverInTurn()`. */
export interface Failovers {
  /** The faults, in order. Each hits the server that is active at the time. */
  faults: readonly ((active: ClusterNode) => Fault)[]
}

/** Causes several failovers in a row, each by a fault on the server that is active then. */
export async function failOverInTurn(ssm: Ssm, { faults }: Failovers): Promise<void> {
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
}
