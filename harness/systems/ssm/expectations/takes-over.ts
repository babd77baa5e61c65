// Proves that a rejoined server can take over again.
import type { ClusterNode } from '../../../cluster.ts'
import type { Fault } from '../../../fault.ts'
import { message } from '../../../message.ts'
import type { Ssm } from './expectations.ts'

/** Stops the active server with the fault that `stop` returns, and expects the standby to take over. */
export async function takesOver(ssm: Ssm, standby: ClusterNode, stop: (node: ClusterNode) => Fault): Promise<void> {
  const { cluster, story } = ssm
  const active = cluster.otherThan(standby)
  await ssm.expectHealthy(active)
  story.stage('fault')
  await using handover = await cluster.inject(stop(active))
  story.stage('observe')
  await ssm.expectVipServedBy(standby, { within: ssm.timeouts.handover })
  await ssm.expectAcknowledged(
    message('step.accounts-acknowledged-by-server-come-back', 'accounts are acknowledged by the rejoined server'),
    {
      within: ssm.timeouts.service,
    },
  )
  story.stage('heal')
  await handover.heal()
  story.stage('settle')
  await ssm.expectFollows(active, standby)
  await ssm.expectNoGui(active)
}
