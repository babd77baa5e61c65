// The cluster software of the standby dies, one part after the other: reads go on, and the cluster is whole again by
// itself.
import { message, nested } from 'haywire'
import { killProcess } from 'haywire/faults'
import { guardGivesUp, masterOf, normalPage, pacemakerDaemons, standbyScenario } from 'haywire/ssm'

// The documents are silent on it (SSM-55). A standby whose cluster software is gone looks like one for as long as
// nobody needs it, and then nobody takes over: an operator demands that it comes back without being asked, as on the
// active server.
export default standbyScenario(
  'ssm/kills-on-the-standby',
  {
    title:
      'When corosync, pacemaker or the guard dies on the standby reads see no gap, and it is a standby again by itself',
    long: true,
    checks: ['no-write-fails'],
    limit: '8min',
    needs: ['workload', 'recorder', 'root-shell'],
    expectedLines: guardGivesUp,
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    for (const [what, processes] of Object.entries({
      corosync: ['corosync'],
      pacemaker: pacemakerDaemons,
      [message('step.guard', 'the guard')]: ['ssm-guard'],
    })) {
      story.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active), { within: ssm.patience.view })
      await ssm.expectVipServedBy(active, { for: '3s' })

      story.stage('fault')
      await using loss = await cluster.inject(killProcess(standby, ...processes))
      story.stage('observe')
      await ssm.expectAcknowledged(
        message(
          'step.accounts-acknowledged-without-process-of-standby',
          'accounts are acknowledged without {process} of the standby',
          { process: nested(what) },
        ),
        {
          within: ssm.patience.writing,
        },
      )
      // Longer than it takes until a death is seen; and before anybody heals it the standby is one again.
      await ssm.expectVipServedBy(active, { for: '5s' })
      await ssm.expectSteady({ within: ssm.patience.rejoin })

      story.stage('heal')
      await loss.heal()
      story.stage('settle')
      await ssm.expectFollows(standby, active)
      await ssm.expectNoGui(standby)
    }
  },
)
