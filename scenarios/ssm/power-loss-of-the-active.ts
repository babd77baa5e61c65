// The active server loses power: the standby takes over within the limit, and the lost server rejoins as standby.
import { message, scenario } from 'haywire'
import { powerOff } from 'haywire/faults'
import { degradedPage, haStop, masterBesideDead, masterOf, normalPage, takesOver } from 'haywire/ssm'

// Cisco's document does not cover unplanned failures (SSM-55). We expect the same outcome as after a planned stop.
export default scenario(
  {
    system: 'ssm',
    title: 'Active server loses power: the standby takes over, the old active rejoins and can take over again',
    needs: ['power'],
    disruption: { failure: 'node-loss' },
    checks: ['accounts-as-documented'],
    covers: ['SSM-55'],
    timeout: '8min',
  },
  async t => {
    const { ssm, cluster } = t
    const lost = await ssm.active()
    const survivor = cluster.otherThan(lost)

    t.stage('steady')
    await ssm.expectStatus(lost, masterOf(survivor))
    await ssm.expectPage(normalPage(cluster, lost))
    // The workload only creates accounts, and not through the GUI. Also test that the latest GUI changes survive
    // without the log flush of a planned stop.
    const [kept, deleted] = [`TEST 4 ${ssm.unique}`, `TEST 5 ${ssm.unique}`]
    if (ssm.mayMakeAccounts) {
      await ssm.createAccount({ name: deleted, virtualAccount: 'Default' })
      await ssm.createAccount({ name: kept, virtualAccount: 'Default' })
      await ssm.deleteAccount(deleted)
    }
    const events = await ssm.events()

    await using loss = await cluster.inject(powerOff(lost))
    await ssm.expectVipServedBy(survivor, { within: ssm.timeouts.takeover, rows: ['SSM-55'] })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the surviving server'),
      {
        within: ssm.timeouts.service,
        rows: ['SSM-55'],
      },
    )
    if (ssm.mayMakeAccounts) {
      await ssm.expectAccount(kept, 'Active')
      await ssm.expectAccount(deleted, 'not listed')
    }
    await ssm.expectEvents(events)
    await ssm.expectPage(degradedPage(cluster, survivor), { within: ssm.timeouts.view, rows: ['SSM-55'] })
    await ssm.expectStatus(survivor, masterBesideDead(survivor, lost), { within: ssm.timeouts.page, rows: ['SSM-55'] })

    await loss.heal()
    await ssm.expectFollows(lost, survivor, { rows: ['SSM-55'] })
    await ssm.expectNoGui(lost, { rows: ['SSM-55'] })

    await takesOver(ssm, lost, haStop)
  },
)
