// Maintenance of both servers: HA is stopped on the standby, then on the active server, and started in the same order.
// Accounts acknowledged between the two stops exist on one server only.
import { message } from 'haywire'
import { degradedPage, haStop, masterAlone, masterOf, ssmScenario, stopped, underLoad, writeOutage } from 'haywire/ssm'

// With two nodes, every stop affects the quorum. We expect the first stop to affect only the standby, and the second to
// stop the service although no server can take over. The server that stopped first has stale data, so it must wait for
// its peer when it starts.
export default ssmScenario(
  'ssm/planned-stop-of-both',
  {
    title: 'HA stopped on both servers: the one stopped first waits for its peer before serving',
    long: true,
    covers: [],
    checks: [...underLoad, 'nothing-stale-promoted', 'commands-return-when-done', 'no-write-refused-in-service'],
    limits: { writeStallMs: writeOutage },
    limit: '6min',
    needs: [],
    uses: ['workload', 'recorder'],
  },
  async ssm => {
    const { cluster, story } = ssm
    const newer = await ssm.active()
    const older = cluster.otherThan(newer)

    story.stage('steady')
    await ssm.expectStatus(newer, masterOf(older))
    await ssm.expectVipServedBy(newer, { for: '3s' })

    story.stage('fault')
    await using first = await cluster.inject(haStop(older))
    story.stage('observe')
    await ssm.expectStatus(older, stopped)
    await ssm.expectPage(degradedPage(cluster, newer), { within: ssm.timeouts.view })
    await ssm.expectStatus(newer, masterAlone(older), { within: ssm.timeouts.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.timeouts.writing },
    )
    story.stage('fault')
    await using second = await cluster.inject(haStop(newer))
    story.stage('observe')
    await ssm.expectStatus(newer, stopped)
    await ssm.expectNoGui(newer)

    story.stage('heal')
    await first.heal()
    story.stage('observe')
    // Longer than T2 (the takeover timer) plus a promotion.
    await ssm.expectVipUnserved('nothing-stale-promoted', { for: '20s' })

    story.stage('heal')
    await second.heal()
    story.stage('settle')
    await ssm.expectVipServedBy(newer, { within: ssm.timeouts.rejoin })
    await ssm.expectFollows(older, newer)
  },
)
