// The active server is frozen for longer than T2 (the takeover timer): it resumes believing that it is active, although
// the standby has taken over.
import { message, scenario } from 'haywire'
import { freezeNode } from 'haywire/faults'
import { degradedPage, guardGivesUp, haStop, masterAlone, masterOf, normalPage, takesOver } from 'haywire/ssm'

const why = message('exemption.resumed-server', 'a server that resumes still has the VIP until it steps down')

// Cisco does not document this case (SSM-55). There is no fencing, so we expect the server to step down by itself as
// soon as it resumes.
export default scenario(
  {
    system: 'ssm',
    title: 'Active server frozen: the standby takes over, the old active steps down on resume and can take over again',
    needs: ['workload', 'recorder', 'root-shell', 'freezer'],
    disruption: { failure: 'node-loss', checkSurvivors: false },
    exemptions: [
      { checks: ['no-automatic-failback'], during: 'fault', why },
      { checks: ['vip-announced-after-takeover'], during: 'scenario', why },
    ],
    expectedLines: guardGivesUp,
    timeout: '8min',
    long: true,
  },
  async t => {
    const { ssm, cluster } = t
    const frozen = await ssm.active()
    const survivor = cluster.otherThan(frozen)

    t.stage('steady')
    await ssm.expectStatus(frozen, masterOf(survivor))
    await ssm.expectPage(normalPage(cluster, frozen))

    await using freeze = await cluster.inject(freezeNode(frozen))
    await ssm.expectVipServedBy(survivor, { within: ssm.timeouts.takeover })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      { within: ssm.timeouts.service },
    )
    await ssm.expectPage(degradedPage(cluster, survivor), { within: ssm.timeouts.view })
    await ssm.expectStatus(survivor, masterAlone(frozen), { within: ssm.timeouts.page })

    await freeze.heal()
    await ssm.expectVipServedBy(survivor, { for: '5s' })
    await ssm.expectFollows(frozen, survivor)
    await ssm.expectNoGui(frozen)

    await takesOver(ssm, frozen, haStop)
  },
)
