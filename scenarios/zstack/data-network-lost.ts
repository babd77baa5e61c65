// The management VM's node loses the data network. Only business VMs use that network, so nothing should change.
import { scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { dataNetwork } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Data network lost on the management VM's node: no failover, no node reported lost",
    needs: ['firewall', 'data-network'],
    disruption: { failure: 'partition', primary: 'stays' },
    covers: ['ZST-70'],
    timeout: '6min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()

    t.stage('steady')
    await zstack.expectHealthy(primary)

    await using loss = await cluster.inject(isolate(primary, { from: [dataNetwork] }))
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-70'] })
    await zstack.expectHealthy(primary, { rows: ['ZST-70'] })
    await zstack.expectHostsConnected({ rows: ['ZST-70'] })

    t.stage('heal')
    await loss.heal()
  },
)
