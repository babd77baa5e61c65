// Both servers lose power at once and return in each possible order: one serves when both are up, with no data loss.
import { message, type ClusterNode } from 'haywire'
import { powerOff } from 'haywire/faults'
import { bothLost, cardTaken, masterOf, normalPage, slaveOf, ssmScenario, underLoad } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). A server that boots first cannot know whether its peer has newer data, so
// it waits (Corosync's two_node implies wait_for_all). There is no service until both are back.
export default ssmScenario(
  'ssm/power-loss-of-both',
  {
    title: 'Both servers lose power and return in any order: one serves once both are back, no data loss',
    long: true,
    covers: [],
    checks: [...underLoad, 'outage-shorter-than-bound', 'cluster-converges', 'no-write-refused-in-service'],
    limits: { outageMs: bothLost, writeStallMs: bothLost },
    limit: '9min',
    needs: ['power'],
    uses: ['workload', 'recorder'],
    expectedLines: cardTaken,
  },
  async ssm => {
    const { cluster, story } = ssm
    const orders = {
      [message(
        'step.accounts-acknowledged-after-they-came-back-both-at-once',
        'accounts are acknowledged after both servers return at once',
      )]: ([active, standby]: Pair) => [[active, standby]],
      [message(
        'step.accounts-acknowledged-after-they-came-back-with-active-one',
        'accounts are acknowledged after both servers return, the active one first',
      )]: ([active, standby]: Pair) => [[active], [standby]],
      [message(
        'step.accounts-acknowledged-after-they-came-back-with-standby-first',
        'accounts are acknowledged after both servers return, the standby first',
      )]: ([active, standby]: Pair) => [[standby], [active]],
    }
    for (const [acknowledged, batchesOf] of Object.entries(orders)) {
      story.stage('steady')
      const active = await ssm.active()
      const standby = cluster.otherThan(active)
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectHealthy(active)

      story.stage('fault')
      const losses = new Map(
        await Promise.all([active, standby].map(async node => [node, await cluster.inject(powerOff(node))] as const)),
      )
      story.stage('observe')
      await ssm.expectVipUnserved('gui-as-documented', {})

      story.stage('heal')
      const batches = batchesOf([active, standby])
      for (const [number, batch] of batches.entries()) {
        await Promise.all(batch.map(async node => losses.get(node)?.heal()))
        // Longer than T2 (the takeover timer), a boot and a promotion: a single server must not start serving.
        if (number < batches.length - 1) await ssm.expectVipUnserved('gui-as-documented', { for: '25s' })
      }
      story.stage('settle')
      await ssm.expectSteady({ within: ssm.timeouts.rejoin })
      const serving = await ssm.active()
      await ssm.expectAcknowledged(acknowledged, { within: ssm.timeouts.service })
      await ssm.expectStatus(cluster.otherThan(serving), slaveOf(serving), { within: ssm.timeouts.rejoin })
      await ssm.expectPage(normalPage(cluster, serving), { within: ssm.timeouts.view })
    }
  },
)

type Pair = [active: ClusterNode, standby: ClusterNode]
