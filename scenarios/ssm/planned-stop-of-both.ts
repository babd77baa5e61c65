// Maintenance of both servers: HA is stopped on the standby, then on the active server, and started in the same order.
// Accounts acknowledged between the two stops exist on one server only.
import { message, scenario } from 'haywire'
import { degradedPage, haStop, masterAlone, masterOf, stopped } from 'haywire/ssm'

const why = message('exemption.stale-server', 'no server may serve while only the one with stale data is up')

// With two nodes, every stop affects the quorum. We expect the first stop to affect only the standby, and the second to
// stop the service although no server can take over. The server that stopped first has stale data, so it must wait for
// its peer when it starts.
export default scenario(
  {
    system: 'ssm',
    title: 'HA stopped on both servers: the one stopped first waits for its peer before serving',
    disruption: { failure: 'graceful-stop', affects: 'all' },
    checks: ['nothing-stale-promoted', 'commands-return-when-done'],
    exemptions: [
      { checks: ['outage-within-limit'], during: 'scenario', why },
      { checks: ['no-recovery-outage', 'no-sporadic-read-errors'], during: 'fault', why },
      {
        checks: ['consistent-status'],
        during: 'fault',
        why: message('exemption.stale-status', 'a server may show an outdated status while its software is down'),
      },
    ],
    timeout: '6min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const newer = await ssm.active()
    const older = cluster.otherThan(newer)

    t.stage('steady')
    await ssm.expectStatus(newer, masterOf(older))
    await ssm.expectVipServedBy(newer, { for: '3s' })

    await using first = await cluster.inject(haStop(older))
    await ssm.expectStatus(older, stopped)
    await ssm.expectPage(degradedPage(cluster, newer), { within: ssm.timeouts.view })
    await ssm.expectStatus(newer, masterAlone(older), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    await using second = await cluster.inject(haStop(newer))
    await ssm.expectStatus(newer, stopped)
    await ssm.expectNoGui(newer)

    await first.heal()
    // Longer than T2 (the takeover timer) plus a promotion.
    await ssm.expectVipUnserved('nothing-stale-promoted', { for: '20s' })

    await second.heal()
    await ssm.expectVipServedBy(newer, { within: ssm.timeouts.rejoin })
    await ssm.expectFollows(older, newer)
  },
)
