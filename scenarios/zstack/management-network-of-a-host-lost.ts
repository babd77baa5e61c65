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
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()
    const [lost] = zstack.othersThan(holder)

    story.stage('steady')
    const vms = Object.values(await vmsOn(zstack, lost))

    story.stage('fault')
    await using loss = await cluster.inject(isolate(lost, { from: [managementNetwork] }))
    story.stage('observe')
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: patience.hosts })
    // Wait long enough for the platform to start them elsewhere.
    await zstack.expectStaysOn(holder, { for: patience.untouched })

    story.stage('heal')
    await loss.heal()
    story.stage('settle')
    await zstack.expectWhole(holder, { within: patience.rejoined })
    await zstack.expectHostsConnected({ within: patience.hosts })
    await expectPlatform(
      zstack,
      message('step.business-vms-where-they-were', 'the business VMs have not moved'),
      { vms: Object.fromEntries(vms.map(({ name }) => [name, { state: 'Running', node: lost.name }])) },
      { within: patience.hosts, check: 'business-vms-run-once' },
    )
  },
)
