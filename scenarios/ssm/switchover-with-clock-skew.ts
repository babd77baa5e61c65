// A planned switchover between servers whose clocks differ by 20 minutes: the time of day must not affect which one is
// active.
import { message, scenario } from 'haywire'
import { clockOffset } from 'haywire/faults'
import { degradedPage, haStop, masterAlone, masterOf, normalPage, stopped, writeStall } from 'haywire/ssm'

// Cisco does not document this case. An operator who switches over because of a wrong clock expects a normal
// switchover: within the limit, with no data loss. The new active server's clock is behind, so every timestamp from its
// peer, sessions included, is in its future.
export default scenario(
  {
    system: 'ssm',
    title: 'Switchover with 20 minutes of clock skew: it takes the usual time',
    needs: ['workload', 'recorder', 'root-shell', 'clocks'],
    disruption: { failure: 'graceful-stop' },
    checks: ['vip-announced-after-takeover'],
    limits: { writeStallMs: writeStall },
    timeout: '5min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const first = await ssm.active()
    const second = cluster.otherThan(first)

    t.stage('steady')
    await ssm.expectStatus(first, masterOf(second))
    await ssm.expectPage(normalPage(cluster, first))

    t.stage('fault')
    await using guardAhead = await cluster.inject(clockOffset(first, 'ssm-guard', { ahead: '10min' }))
    await using webAhead = await cluster.inject(clockOffset(first, 'ssm-web', { ahead: '10min' }))
    await using guardBehind = await cluster.inject(clockOffset(second, 'ssm-guard', { behind: '10min' }))
    await ssm.expectVipServedBy(first, { for: '4s' })
    await using handover = await cluster.inject(haStop(first))
    t.stage('observe')
    await ssm.expectVipServedBy(second, { within: ssm.timeouts.handover })
    await ssm.expectPage(degradedPage(cluster, second), { within: ssm.timeouts.view })
    await ssm.expectStatus(first, stopped)
    await ssm.expectStatus(second, masterAlone(first), { within: ssm.timeouts.handover })
    await ssm.expectAcknowledged(
      message(
        'step.accounts-acknowledged-by-server-whose-clock-behind',
        'accounts are acknowledged by the server whose clock is behind',
      ),
      {
        within: ssm.timeouts.service,
      },
    )

    t.stage('heal')
    await handover.heal()
    t.stage('settle')
    await ssm.expectFollows(first, second)
    t.stage('heal')
    for (const offset of [guardBehind, webAhead, guardAhead]) await offset.heal()
    t.stage('settle')
    await ssm.expectVipServedBy(second, { for: '10s' })
    await ssm.expectSteady({ within: ssm.timeouts.rejoin })
  },
)
