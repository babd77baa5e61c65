// The servers lose each other, and nothing else: both reach the gateway and every client, and each might think that the
// other has died.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { cutOffPage, masterAlone, masterOf, normalPage, standbyScenario } from 'haywire/ssm'

// The documents are silent on it. Without a third opinion this is how two servers both become active, with two
// histories that nobody can join again: an operator demands that the one that serves goes on, and that the other does
// not even try.
export default standbyScenario(
  'ssm/cut-from-each-other',
  {
    title:
      'Servers that are cut off from each other alone do not both become active: the active one goes on, and clients notice nothing but a pause in writing',
    long: true,
    checks: ['views-agree', 'no-write-refused-in-service'],
    limit: '5min',
    needs: ['packet-filter'],
    uses: ['workload', 'recorder'],
  },
  async (ssm, { active, standby }) => {
    const { cluster, story } = ssm

    story.stage('steady')
    await ssm.expectStatus(active, masterOf(standby))
    await ssm.expectPage(normalPage(cluster, active))
    await ssm.expectVipServedBy(active, { for: '3s' })

    story.stage('fault')
    await using cut = await cluster.inject(isolate(active, { peers: [standby] }))
    story.stage('observe')
    await ssm.expectPage(cutOffPage(active, standby), { within: ssm.patience.view })
    await ssm.expectStatus(active, masterAlone(standby), { within: ssm.patience.page })
    await ssm.expectAcknowledged(
      message('step.accounts-acknowledged-without-standby', 'accounts are acknowledged without the standby'),
      { within: ssm.patience.writing },
    )
    // As long as a takeover is allowed to last (unplannedOutage), from here on.
    await ssm.expectVipServedBy(active, { for: '20s' })
    await ssm.expectNoGui(standby)

    story.stage('heal')
    await cut.heal()
    story.stage('settle')
    await ssm.expectFollows(standby, active)
  },
)
