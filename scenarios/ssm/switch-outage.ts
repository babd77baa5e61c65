// The switch of both servers fails, first for the public network and then for all networks. Neither server can serve,
// so a failover would not help.
import { listed, message, scenario, type Duration } from 'haywire'
import { isolate } from 'haywire/faults'
import { hasFirewall, masterOf, normalPage, switchAway } from 'haywire/ssm'

// Cisco does not document this case. We expect the service to return with the network: neither server stays marked as
// failed, and there is no failover while the heartbeat works. Only outbound packets are dropped, which stops all
// traffic and lets each server prove its own fault. If switch ports are disabled instead, both directions are lost.
export default scenario(
  {
    system: 'ssm',
    title: 'Switch outage on the public network, then on all networks: service returns as soon as the network does',
    needs: ['firewall'],
    uses: ['sql'],
    disruption: { failure: 'partition', affects: 'all' },
    checks: ['consistent-status', 'no-automatic-failback'],
    limits: { outageMs: switchAway, writeStallMs: switchAway },
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster, story } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)
    const bothLose = async (from: string[], lasts: Duration, meanwhile?: () => Promise<void>): Promise<void> => {
      t.stage('fault')
      const direction = hasFirewall(cluster.target) ? 'out' : 'both'
      const cuts = await Promise.all(cluster.nodes.map(node => cluster.inject(isolate(node, { from, direction }))))
      await story.step(
        message(
          'step.neither-hears-anybody-on-network',
          'both servers stay isolated on the {network} network for {time}',
          {
            network: listed(from),
            time: lasts,
          },
        ),
        () => Promise.all(cuts.map(cut => cut.hold(lasts, story.signal))),
      )
      await meanwhile?.()
      t.stage('heal')
      await Promise.all(cuts.map(cut => cut.heal()))
      t.stage('settle')
    }

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))
    await ssm.expectVipServedBy(active, { for: '3s' })

    // Longer than a switchover to a reachable server takes. The active server never steps down, so it serves
    // immediately afterwards.
    await bothLose(['public'], '15s', async () =>
      cluster.target.capabilities.sql ? ssm.expectTakesWrites(active) : undefined,
    )
    await ssm.expectVipServedBy(active, { within: ssm.timeouts.atOnce })
    await ssm.expectAcknowledged(message('step.accounts-acknowledged-again', 'accounts are acknowledged again'), {
      within: ssm.timeouts.writing,
    })
    await ssm.expectStatus(active, masterOf(standby), { within: ssm.timeouts.page })
    await ssm.expectHealthy(active)

    // Longer than T1 and T2, the step-down and takeover timers.
    await bothLose(['public', 'heartbeat'], '20s')
    await ssm.expectSteady({ within: ssm.timeouts.rejoin })
    const serving = await ssm.active()
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-once-more', 'accounts are acknowledged once more'),
      { within: ssm.timeouts.service },
    )
    await ssm.expectFollows(cluster.otherThan(serving), serving)
    await ssm.expectNoGui(cluster.otherThan(serving))
  },
)
