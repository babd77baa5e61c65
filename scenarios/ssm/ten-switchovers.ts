// Ten switchovers back and forth reveal leaks that a single one hides.
import { repeatFailure } from 'haywire'
import { haStop, plannedOutage, ssmScenario, underLoad, writeStall } from 'haywire/ssm'

export default ssmScenario(
  'ssm/ten-switchovers',
  {
    title: 'Ten switchovers: the last is as fast as the first, no leak of disk space, memory or processes',
    long: true,
    covers: [],
    checks: [...underLoad, 'outage-shorter-than-bound', 'last-failover-is-like-the-first', 'cluster-converges'],
    limits: { outageMs: plannedOutage, writeStallMs: writeStall },
    limit: '15min',
    needs: ['root-shell'],
    uses: ['workload', 'recorder'],
  },
  async ssm => {
    const { cluster, story } = ssm
    let active = await ssm.active()
    await repeatFailure(10, ssm, async () => {
      const other = cluster.otherThan(active)
      story.stage('fault')
      await using stop = await cluster.inject(haStop(active))
      story.stage('observe')
      await ssm.expectVipServedBy(other, { within: ssm.timeouts.handover })
      story.stage('heal')
      await stop.heal()
      story.stage('settle')
      await ssm.expectHealthy(other)
      active = other
    })
    await ssm.expectFollows(cluster.otherThan(active), active)
  },
)
