// Ends a run on a shared cluster by restoring the original active server.
import { scenario } from 'haywire'
import { haStop, plannedOutage } from 'haywire/ssm'

// If the roles are already right, no fault is injected, so this lists only checks that work without one.
export default scenario(
  {
    system: 'ssm',
    title: 'Original roles restored: the server that was active before the run is active again',
    disruption: 'procedure',
    checks: ['console-as-documented', 'gui-as-documented', 'outage-within-limit'],
    limits: { outageMs: plannedOutage },
    timeout: '3min',
    onlyWith: '--hand-back',
  },
  async t => {
    const { ssm, cluster } = t
    const first = ssm.activeAtFirst()
    const active = await ssm.active()
    const other = cluster.otherThan(first)

    if (active !== first) {
      t.stage('fault')
      await using handover = await cluster.inject(haStop(active))
      t.stage('observe')
      await ssm.expectVipServedBy(first, { within: ssm.timeouts.handover })
      t.stage('heal')
      await handover.heal()
    }

    t.stage('settle')
    await ssm.expectFollows(other, first)
  },
)
