// Ten switchovers back and forth reveal leaks that a single one hides.
import { repeatFailure, scenario } from 'haywire'
import { haStop, writeStall } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Ten switchovers: the last is as fast as the first, no leak of disk space, memory or processes',
    needs: ['root-shell'],
    disruption: { failure: 'graceful-stop' },
    checks: ['no-failover-degradation'],
    limits: { writeStallMs: writeStall },
    timeout: '15min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    let active = await ssm.active()
    await repeatFailure(10, ssm, async () => {
      const other = cluster.otherThan(active)
      await using stop = await cluster.inject(haStop(active))
      await ssm.expectVipServedBy(other, { within: ssm.timeouts.handover })
      await stop.heal()
      await ssm.expectHealthy(other)
      active = other
    })
    await ssm.expectFollows(cluster.otherThan(active), active)
  },
)
