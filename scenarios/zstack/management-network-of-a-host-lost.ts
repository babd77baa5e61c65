// The platform cannot reach a healthy host that still has its storage. Its business VMs keep running, so no other host
// may start them.
import { message, scenario } from 'haywire'
import { isolate } from 'haywire/faults'
import { expectPlatform, managementNetwork, vmsOn } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Only the management network lost on a host: its business VMs keep running, and no other host starts them',
    needs: ['firewall', 'storage-network', 'business-vms'],
    disruption: { failure: 'partition', affects: 'standby', primary: 'may-move' },
    checks: ['business-vms-by-their-level', 'no-read-outage'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [lost] = zstack.othersThan(primary)

    t.stage('steady')
    const vms = Object.values(await vmsOn(zstack, lost))

    await using loss = await cluster.inject(isolate(lost, { from: [managementNetwork] }))
    await zstack.expectHosts({ [lost.name]: { status: 'Disconnected' } }, { within: timeouts.hosts })
    // Wait long enough for the platform to start them elsewhere.
    await zstack.expectStaysOn(primary, { for: timeouts.untouched })

    await loss.heal()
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
