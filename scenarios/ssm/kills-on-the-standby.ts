// Each part of the standby's cluster software is killed in turn: reads continue, and the cluster recovers by itself.
import { message, nested, scenario } from 'haywire'
import { killProcess } from 'haywire/faults'
import { guardGivesUp, masterOf, normalPage, pacemakerDaemons } from 'haywire/ssm'

// Cisco does not document this case (SSM-55). A standby without its cluster software looks fine until it fails to take
// over. We expect the software to restart automatically, as it does on the active server.
export default scenario(
  {
    system: 'ssm',
    title: 'Corosync, Pacemaker or the guard killed on the standby: no read outage, the standby recovers by itself',
    needs: ['workload', 'recorder', 'root-shell'],
    disruption: { failure: 'degraded', affects: 'standby' },
    checks: ['no-write-fails'],
    exemptions: [
      {
        checks: ['no-sporadic-write-errors'],
        during: 'fault',
        why: message('exemption.standby-restarts', 'writes may pause each time the standby stops confirming them'),
      },
      {
        checks: ['consistent-status'],
        during: 'fault',
        why: message('exemption.stale-status', 'a server may show an outdated status while its software is down'),
      },
    ],
    expectedLines: guardGivesUp,
    timeout: '8min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const active = await ssm.active()
    const standby = cluster.otherThan(active)

    for (const [what, processes] of Object.entries({
      corosync: ['corosync'],
      pacemaker: pacemakerDaemons,
      [message('step.guard', 'the guard')]: ['ssm-guard'],
    })) {
      t.stage('steady')
      await ssm.expectStatus(active, masterOf(standby))
      await ssm.expectPage(normalPage(cluster, active), { within: ssm.timeouts.view })
      await ssm.expectVipServedBy(active, { for: '3s' })

      await using loss = await cluster.inject(killProcess(standby, ...processes))
      await ssm.expectAcknowledged(
        message(
          'step.accounts-acknowledged-without-process-of-standby',
          'accounts are acknowledged after {process} is killed on the standby',
          { process: nested(what) },
        ),
        {
          within: ssm.timeouts.writing,
        },
      )
      // Longer than the cluster takes to detect the kill. The standby must then recover before the fault is healed.
      await ssm.expectVipServedBy(active, { for: '5s' })
      await ssm.expectSteady({ within: ssm.timeouts.rejoin })

      await loss.heal()
      await ssm.expectFollows(standby, active)
      await ssm.expectNoGui(standby)
    }
  },
)
