// The wall clocks of the cluster's services jump by 10 minutes in both directions: no timer may depend on the time of
// day.
import { listed, message, scenario } from 'haywire'
import { clockOffset } from 'haywire/faults'
import { masterOf, normalPage } from 'haywire/ssm'

// Cisco does not document this case. A wrong time server or a resumed virtual machine can shift a clock by minutes. We
// expect no failover, no lost login session and no waiting for the peer's clock. Ten minutes is about a hundred times
// the cluster's timers.
export default scenario(
  {
    system: 'ssm',
    title: 'Clocks jump 10 minutes forward and back on each server: no failover, no failed request',
    needs: ['workload', 'recorder', 'root-shell', 'clocks'],
    disruption: { failure: 'degraded', affects: 'all', primary: 'stays' },
    checks: ['no-write-fails'],
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))

    for (const [node, services] of [
      [active, ['ssm-guard', 'ssm-web']],
      [standby, ['ssm-guard']],
    ] as const) {
      for (const by of [{ ahead: '10min' }, { behind: '10min' }] as const) {
        t.stage('fault')
        const offsets = []
        for (const service of services) offsets.push(await cluster.inject(clockOffset(node, service, by)))
        t.stage('observe')
        // Longer than T2 (the takeover timer), so any failover or step-down would have happened by now.
        await ssm.expectVipServedBy(active, { for: '10s' })
        await ssm.expectStatus(active, masterOf(standby))
        await ssm.expectPage(normalPage(cluster, active))
        await ssm.expectAcknowledged(
          message(
            'step.accounts-acknowledged-while-clocks-off',
            'accounts are acknowledged while the clocks of {services} on {node} are wrong',
            { services: listed(services), node },
          ),
          { within: ssm.timeouts.writing },
        )
        t.stage('heal')
        // Healing makes each clock jump again, in the opposite direction.
        for (const offset of offsets) await offset.heal()
        t.stage('settle')
        await ssm.expectVipServedBy(active, { for: '10s' })
        await ssm.expectSteady({ within: ssm.timeouts.rejoin })
        await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
      }
    }
  },
)
