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
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()

    story.stage('steady')
    await zstack.expectWhole(holder)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(holder, { from: [dataNetwork] }))
    story.stage('observe')
    await zstack.expectStaysOn(holder, { for: patience.takenOver, rows: ['ZST-70'] })
    await zstack.expectWhole(holder, { rows: ['ZST-70'] })
    await zstack.expectHostsConnected({ rows: ['ZST-70'] })

    story.stage('heal')
    await loss.heal()
  },
)
