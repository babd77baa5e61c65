// The active server loses power: the other serves within the bound, and the lost one comes back as its standby.
import { message } from 'haywire'
import { whileLost } from 'haywire/checks'
import { powerOff } from 'haywire/faults'
import {
  cardTaken,
  degradedPage,
  haStop,
  masterBesideDead,
  masterOf,
  normalPage,
  ssmScenario,
  takesOver,
  underLoad,
  unplannedOutage,
  writeOutage,
} from 'haywire/ssm'

// The document is silent on unplanned losses (SSM-55): an operator demands the same end as after a planned stop.
export default ssmScenario(
  'ssm/power-loss-of-the-active',
  {
    title:
      'When the active server loses power the standby serves, and the lost server returns as a standby that can take over',
    covers: ['SSM-55'],
    checks: [
      ...underLoad,
      ...whileLost,
      'outage-shorter-than-bound',
      'views-agree',
      'no-automatic-failback',
      'vip-announced-after-takeover',
      'cluster-converges',
      'no-write-refused-in-service',
      'accounts-as-documented',
    ],
    limits: { outageMs: unplannedOutage, writeStallMs: writeOutage },
    limit: '8min',
    needs: ['power'],
    uses: ['workload', 'recorder'],
    expectedLines: cardTaken,
  },
  async ssm => {
    const { cluster, story } = ssm
    const lost = await ssm.active()
    const survivor = cluster.otherThan(lost)

    story.stage('steady')
    await ssm.expectStatus(lost, masterOf(survivor))
    await ssm.expectPage(normalPage(cluster, lost))
    // Clients only create, and not on the pages. What was done last there is in no log that a planned stop would flush.
    const [kept, deleted] = [`KEPT AT A LOSS ${ssm.unique}`, `DELETED AT A LOSS ${ssm.unique}`]
    if (ssm.mayMakeAccounts) {
      await ssm.createAccount({ name: deleted, virtualAccount: 'Default' })
      await ssm.createAccount({ name: kept, virtualAccount: 'Default' })
      await ssm.deleteAccount(deleted)
    }
    const events = await ssm.events()

    story.stage('fault')
    await using loss = await cluster.inject(powerOff(lost))
    story.stage('observe')
    await ssm.expectVipServedBy(survivor, { within: ssm.patience.takeover, rows: ['SSM-55'] })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-by-survivor-alone', 'accounts are acknowledged by the survivor, alone'),
      {
        within: ssm.patience.service,
        rows: ['SSM-55'],
      },
    )
    if (ssm.mayMakeAccounts) {
      await ssm.expectAccount(kept, 'Active')
      await ssm.expectAccount(deleted, 'not listed')
    }
    await ssm.expectEvents(events)
    await ssm.expectPage(degradedPage(cluster, survivor), { within: ssm.patience.view, rows: ['SSM-55'] })
    await ssm.expectStatus(survivor, masterBesideDead(survivor, lost), { within: ssm.patience.page, rows: ['SSM-55'] })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await ssm.expectFollows(lost, survivor, { rows: ['SSM-55'] })
    await ssm.expectNoGui(lost, { rows: ['SSM-55'] })

    await takesOver(ssm, lost, haStop)
  },
)
