// The standby loses power twice: clients notice only a pause in writes, and no acknowledged write is lost.
import { message } from 'haywire'
import { nodeLossChecks } from 'haywire/checks'
import { powerOff } from 'haywire/faults'
import { degradedPage, masterBesideDead, masterOf, normalPage, standbyScenario } from 'haywire/ssm'

export default standbyScenario(
  'ssm/power-loss-of-the-standby',
  {
    title: 'Standby loses power twice: no read outage, writes pause but none fails',
    checks: ['no-write-fails', 'views-agree', ...nodeLossChecks],
    limit: '10min',
    needs: ['power'],
    uses: ['workload', 'recorder'],
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm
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
      story.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
      await ssm.expectVipServedBy(active, { for: '3s' })

      story.stage('fault')
      await using loss = await cluster.inject(powerOff(standby))
      story.stage('observe')
      await ssm.expectPage(degradedPage(cluster, active), { within: ssm.timeouts.view })
      await ssm.expectStatus(active, masterBesideDead(active, standby), { within: ssm.timeouts.page })
      await ssm.expectAcknowledged(again, { within: ssm.timeouts.writing })
      // By now the active server has stopped waiting for its standby.
      await ssm.expectAcknowledged(atOnce, { within: ssm.timeouts.atOnce })

      story.stage('heal')
      await loss.heal()
      story.stage('settle')
      await ssm.expectFollows(standby, active)
      await ssm.expectNoGui(standby)
    }
  },
)
