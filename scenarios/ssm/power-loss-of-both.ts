// Both servers lose power at once and return in each possible order: one serves when both are up, with no data loss.
import { message, scenario, type ClusterNode } from 'haywire'
import { powerOff } from 'haywire/faults'
import { masterOf, normalPage, slaveOf } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). A server that boots first cannot know whether its peer has newer data, so
// it waits (Corosync's two_node implies wait_for_all). There is no service until both are back.
export default scenario(
  {
    system: 'ssm',
    title: 'Both servers lose power and return in any order: one serves once both are back, no data loss',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'all' },
    timeout: '9min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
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
      t.stage('steady')
      const active = await ssm.active()
      const standby = cluster.otherThan(active)
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectHealthy(active)

      t.stage('fault')
      const losses = new Map(
        await Promise.all([active, standby].map(async node => [node, await cluster.inject(powerOff(node))] as const)),
      )
      t.stage('observe')
      await ssm.expectVipUnserved('gui-as-documented', {})

      t.stage('heal')
      const batches = batchesOf([active, standby])
      for (const [number, batch] of batches.entries()) {
        await Promise.all(batch.map(async node => losses.get(node)?.heal()))
        // Longer than T2 (the takeover timer), a boot and a promotion: a single server must not start serving.
        if (number < batches.length - 1) await ssm.expectVipUnserved('gui-as-documented', { for: '25s' })
      }
      t.stage('settle')
      await ssm.expectSteady({ within: ssm.timeouts.rejoin })
      const serving = await ssm.active()
      await ssm.expectAcknowledged(acknowledged, { within: ssm.timeouts.service })
      await ssm.expectStatus(cluster.otherThan(serving), slaveOf(serving), { within: ssm.timeouts.rejoin })
      await ssm.expectPage(normalPage(cluster, serving), { within: ssm.timeouts.view })
    }
  },
)

type Pair = [active: ClusterNode, standby: ClusterNode]
