// An active server that keeps running but is isolated from all networks steps down before the standby takes over.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import {
  giveUp,
  guardGivesUp,
  hasFirewall,
  masterOf,
  normalPage,
  outageAfterGivingUp,
  ssmScenario,
  takeOver,
  underLoad,
  writeOutage,
} from 'haywire/ssm'

export default ssmScenario(
  'ssm/isolation-of-the-active',
  {
    title: 'Active server isolated from all networks: it steps down before the standby takes over, then rejoins',
    covers: ['SSM-55'],
    checks: [
      ...underLoad,
      'gives-up-before-takeover',
      'outage-shorter-than-bound',
      'views-agree',
      'vip-announced-after-takeover',
      'cluster-converges',
      'no-write-refused-in-service',
    ],
    limits: { outageMs: outageAfterGivingUp, writeStallMs: writeOutage, giveUpMs: giveUp, takeOverMs: takeOver },
    limit: '8min',
    needs: ['firewall'],
    uses: ['workload', 'recorder'],
    expectedLines: guardGivesUp,
  },
  async ssm => {
    const { cluster, story } = ssm
    const first = await ssm.active()
    const second = cluster.otherThan(first)

    story.stage('steady')
    await ssm.expectStatus(first, masterOf(second))
    await ssm.expectPage(normalPage(cluster, first))

    // A switch or hypervisor cannot disable and re-enable a port this quickly.
    if (hasFirewall(cluster.target)) {
      story.stage('fault')
      await story.step(
        message(
          'step.cut-shorter-than-token-moves-nothing',
          'a partition shorter than the token timeout causes no failover',
        ),
        async () => {
          await using blip = await cluster.inject(isolate(first))
          await blip.hold('1500ms', story.signal) // Half of Corosync's 3 s token timeout, so membership cannot change.
        },
      )
      story.stage('settle')
      // No delay is allowed: a server that had stepped down would need seconds to return.
      await ssm.expectVipServedBy(first, { within: ssm.timeouts.atOnce })
      await ssm.expectVipServedBy(first, { for: '5s' })
      await ssm.expectStatus(first, masterOf(second), { within: ssm.timeouts.page })
    }

    story.stage('fault')
    await story.step(
      message(
        'step.cut-longer-than-t1-and-shorter',
        'partition longer than the step-down timer (T1) but shorter than the takeover timer (T2)',
      ),
      async () => {
        await using cut = await cluster.inject(isolate(first))
        await cut.hold('6500ms', story.signal) // Between T1 (step-down, 5 s) and T2 (takeover, 8 s).
      },
    )
    story.stage('settle')
    await ssm.expectSteady({ within: ssm.timeouts.rejoin })

    const active = await ssm.active()
    const standby = cluster.otherThan(active)
    await ssm.expectVipServedBy(active, { for: '5s' })
    story.stage('fault')
    await using cut = await cluster.inject(isolate(active))
    story.stage('observe')
    await ssm.expectVipServedBy(standby, { within: ssm.timeouts.takeover, rows: ['SSM-55'] })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      { within: ssm.timeouts.service },
    )

    story.stage('heal')
    await cut.heal()
    story.stage('settle')
    await ssm.expectFollows(active, standby, { rows: ['SSM-55'] })
    await ssm.expectNoGui(active, { rows: ['SSM-55'] })
  },
)
