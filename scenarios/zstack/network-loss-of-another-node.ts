// A node without the management VM is isolated. The VM is unaffected, and the node is reported lost until it returns.
import { isolate } from 'haywire/faults'
import { recoveryGap, vitalNetworks, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/network-loss-of-another-node',
  {
    title: 'Node without the management VM isolated: the VM stays and keeps serving, and the node rejoins',
    covers: ['ZST-68'],
    checks: ['one-start-for-each-fault', 'what-runs-answers'],
    limits: { outageMs: recoveryGap },
    limit: '8min',
    needs: ['firewall'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [lost] = zstack.othersThan(primary)

    story.stage('steady')
    await zstack.expectHealthy(primary)

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: vitalNetworks(lost) }))
    story.stage('observe')
    const services = zstack.othersThan(lost).map(({ name }) => name)
    await zstack.expectStatus(
      primary,
      { runsOn: [primary.name], services },
      { within: timeouts.hosts, rows: ['ZST-68'] },
    )
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts, rows: ['ZST-68'] })
    await zstack.expectStaysOn(primary, { for: timeouts.takenOver, rows: ['ZST-68'] })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { by: lost, within: timeouts.rejoined, rows: ['ZST-68'] })
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-68'] })
  },
)
