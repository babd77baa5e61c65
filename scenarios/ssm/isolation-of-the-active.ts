// An active server that keeps running but is isolated from all networks steps down before the standby takes over.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { giveUp, hasFirewall, masterOf, normalPage, takeOver } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Active server isolated from all networks: it steps down before the standby takes over, then rejoins',
    needs: ['firewall'],
    disruption: { failure: 'partition' },
    limits: { giveUpMs: giveUp, takeOverMs: takeOver },
    covers: ['SSM-55'],
    timeout: '8min',
  },
  async t => {
    const { ssm, cluster, story } = t
    const first = await ssm.active()
    const second = cluster.otherThan(first)

    t.stage('steady')
    await ssm.expectStatus(first, masterOf(second))
    await ssm.expectPage(normalPage(cluster, first))

    // A switch or hypervisor cannot disable and re-enable a port this quickly.
    if (hasFirewall(cluster.target)) {
      t.stage('fault')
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
      t.stage('settle')
      // No delay is allowed: a server that had stepped down would need seconds to return.
      await ssm.expectVipServedBy(first, { within: ssm.timeouts.atOnce })
      await ssm.expectVipServedBy(first, { for: '5s' })
      await ssm.expectStatus(first, masterOf(second), { within: ssm.timeouts.page })
    }

    t.stage('fault')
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
    t.stage('settle')
    await ssm.expectSteady({ within: ssm.timeouts.rejoin })

    const active = await ssm.active()
    const standby = cluster.otherThan(active)
    await ssm.expectVipServedBy(active, { for: '5s' })
    t.stage('fault')
    await using cut = await cluster.inject(isolate(active))
    t.stage('observe')
    await ssm.expectVipServedBy(standby, { within: ssm.timeouts.takeover, rows: ['SSM-55'] })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      { within: ssm.timeouts.service },
    )

    t.stage('heal')
    await cut.heal()
    t.stage('settle')
    await ssm.expectFollows(active, standby, { rows: ['SSM-55'] })
    await ssm.expectNoGui(active, { rows: ['SSM-55'] })
  },
)
