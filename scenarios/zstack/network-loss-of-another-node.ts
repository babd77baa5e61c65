// A node without the management VM is isolated. The VM is unaffected, and the node is reported lost until it returns.
import { scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { vitalNetworks } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Node without the management VM isolated: the VM stays and keeps serving, and the node rejoins',
    needs: ['firewall'],
    disruption: { failure: 'partition', affects: 'standby' },
    covers: ['ZST-68'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [lost] = zstack.othersThan(primary)

    t.stage('steady')
    await zstack.expectHealthy(primary)

    await using loss = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
    const services = zstack.othersThan(lost).map(({ name }) => name)
    await zstack.expectStatus(
      primary,
      { runsOn: [primary.name], services },
      { within: timeouts.hosts, rows: ['ZST-68'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-68'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-68'] })

    await loss.heal()
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-68'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-68'] })
  },
)
