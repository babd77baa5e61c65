// The platform cannot reach a healthy host that still has its storage. Its business VMs keep running, so no other host
// may start them.
import { message } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectPlatform, managementNetwork, vmsOn, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/management-network-of-a-host-lost',
  {
    title: 'Only the management network lost on a host: its business VMs keep running, and no other host starts them',
    checks: ['business-vms-by-their-level'],
    limit: '8min',
    needs: ['firewall', 'storage-network', 'business-vms'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [lost] = zstack.othersThan(primary)

    story.stage('steady')
    const vms = Object.values(await vmsOn(zstack, lost))

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: [managementNetwork] }))
    story.stage('observe')
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts })
    // Wait long enough for the platform to start them elsewhere.
    await zstack.expectStaysOn(primary, { for: timeouts.untouched })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectHealthy(primary, { within: timeouts.rejoined })
    await zstack.expectHostsConnected({ within: timeouts.hosts })
    await expectPlatform(
      zstack,
      message('step.business-vms-where-they-were', 'the business VMs have not moved'),
      { vms: Object.fromEntries(vms.map(({ name }) => [name, { state: 'Running', node: lost.name }])) },
      { within: timeouts.hosts, check: 'business-vms-run-once' },
    )
  },
)
