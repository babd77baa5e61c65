// The active server's network card disappears with its addresses and returns before a failover starts: the cluster must
// notice that the VIP is gone.
import { message, scenario } from 'haywire'
import { engineDisconnect } from 'haywire/faults'
import { cardTaken, masterOf, normalPage, outOfReach } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). Addresses that a network manager or hypervisor manages return with the
// card, but the VIP does not. We expect the cluster to restore the VIP or to fail over.
export default scenario(
  {
    system: 'ssm',
    title: 'Network card briefly removed, VIP lost: one server serves again within the limit',
    needs: ['workload', 'recorder', 'root-shell', 'network-cards'],
    disruption: { failure: 'blips', primary: 'may-move' },
    exemptions: [
      {
        checks: ['no-sporadic-write-errors'],
        during: 'fault',
        why: message(
          'exemption.card',
          'clients may be interrupted when the card is removed, and again when the VIP is restored',
        ),
      },
    ],
    limits: { outageMs: outOfReach },
    expectedLines: cardTaken,
    timeout: '5min',
    long: true,
  },
  async t => {
    const { ssm, cluster, story } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    t.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))
    await ssm.expectVipServedBy(active, { for: '3s' })

    t.stage('fault')
    await using loss = await cluster.inject(engineDisconnect(active, ['public']))
    await story.step(message('step.card-away', 'the network card stays removed for {time}', { time: '500ms' }), () =>
      loss.hold('500ms', story.signal),
    )
    t.stage('heal')
    await loss.heal()
    t.stage('observe')
    await ssm.expectVipServedByOneOf([active, standby], { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(message('step.accounts-acknowledged-again', 'accounts are acknowledged again'), {
      within: ssm.timeouts.service,
    })
    t.stage('settle')
    await ssm.expectSteady({ within: ssm.timeouts.recovery })
    const serving = await ssm.active()
    await ssm.expectFollows(cluster.otherThan(serving), serving)
    await ssm.expectNoGui(cluster.otherThan(serving))
  },
)
