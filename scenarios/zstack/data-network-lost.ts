// The management VM's node loses the data network. Only business VMs use that network, so nothing should change.
import { isolate } from 'haywire/faults'
import { dataNetwork, recoveryGap, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/data-network-lost',
  {
    title: "Data network lost on the management VM's node: no failover, no node reported lost",
    covers: ['ZST-70'],
    checks: ['one-start-for-each-fault', 'what-runs-answers'],
    limits: { outageMs: recoveryGap },
    limit: '6min',
    needs: ['firewall', 'data-network'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()

    story.stage('steady')
    await zstack.expectHealthy(primary)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(primary, { from: [dataNetwork] }))
    story.stage('observe')
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-70'] })
    await zstack.expectHealthy(primary, { rows: ['ZST-70'] })
    await zstack.expectHostsConnected({ rows: ['ZST-70'] })

    story.stage('heal')
    await loss.heal()
  },
)
