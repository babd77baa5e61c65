// The standby loses power twice: clients notice only a pause in writes, and no acknowledged write is lost.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { degradedPage, masterBesideDead, masterOf, normalPage } from 'haywire/ssm'

export default scenario(
  {
    system: 'ssm',
    title: 'Standby loses power twice: no read outage, writes pause but none fails',
    needs: ['power'],
    disruption: { failure: 'node-loss', affects: 'standby' },
  },
  async t => {
    const { ssm, cluster } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)
    // Twice, because state left by the first failure must not affect the second.
    const rounds = [
      {
        again: message(
          'step.accounts-acknowledged-again-first-time',
          'accounts are acknowledged again after the first power loss',
        ),
        atOnce: message(
          'step.accounts-acknowledged-without-delay-first-time',
          'accounts are acknowledged without delay after the first power loss',
        ),
      },
      {
        again: message(
          'step.accounts-acknowledged-again-second-time',
          'accounts are acknowledged again after the second power loss',
        ),
        atOnce: message(
          'step.accounts-acknowledged-without-delay-second-time',
          'accounts are acknowledged without delay after the second power loss',
        ),
      },
    ]
    for (const { again, atOnce } of rounds) {
      t.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
      await ssm.expectVipServedBy(active, { for: '3s' })

      await using loss = await cluster.inject(powerOff(standby))
      await ssm.expectPage(degradedPage(cluster, active), { within: ssm.timeouts.view })
      await ssm.expectStatus(active, masterBesideDead(active, standby), { within: ssm.timeouts.page })
      await ssm.expectAcknowledged(again, { within: ssm.timeouts.writing })
      // By now the active server has stopped waiting for its standby.
      await ssm.expectAcknowledged(atOnce, { within: ssm.timeouts.atOnce })

      await loss.heal()
      await ssm.expectFollows(standby, active)
      await ssm.expectNoGui(standby)
    }
  },
)
