// Ends a run on a shared cluster by restoring the original active server.
import { haStop, plannedOutage, ssmScenario } from 'haywire/ssm'

// If the roles are already right, no fault is injected, so this lists only checks that work without one.
export default ssmScenario(
  'ssm/hand-back',
  {
    title: 'Original roles restored: the server that was active before the run is active again',
    onlyWith: '--hand-back',
    covers: [],
    checks: ['console-as-documented', 'gui-as-documented', 'outage-shorter-than-bound'],
    limits: { outageMs: plannedOutage },
    limit: '3min',
    needs: [],
  },
  async ssm => {
    const { cluster, story } = ssm
    const first = ssm.activeAtFirst()
    const active = await ssm.active()
    const other = cluster.otherThan(first)

    if (active !== first) {
      story.stage('fault')
      await using handover = await cluster.inject(haStop(active))
      story.stage('observe')
      await ssm.expectVipServedBy(first, { within: ssm.timeouts.handover })
      story.stage('heal')
      await handover.heal()
    }

    story.stage('settle')
    await ssm.expectFollows(other, first)
  },
)
