// The management VM is live-migrated so that its node can be shut down for maintenance. Clients are served throughout.
import { message } from 'haywire'
import { shutDown } from 'haywire/faults'
import { maintenance, moveVm, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/maintenance-of-the-vms-node',
  {
    title: "Management VM's node shut down for maintenance after a live migration: no outage",
    covers: ['ZST-36', 'ZST-37', 'ZST-52', 'ZST-53'],
    checks: ['planned-work-interrupts-nobody', 'one-start-for-each-fault'],
    limit: '8min',
    needs: ['power', 'root-shell'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const maintained = await zstack.primary()
    const [to] = zstack.othersThan(maintained)

    story.stage('fault')
    await moveVm(zstack, maintained, { to, by: 'name', rows: ['ZST-37', 'ZST-52'] })
    await using mode = await cluster.inject(maintenance(maintained))
    await zstack.expectHosts(
      { [maintained.name]: { state: 'Maintenance' } },
      { within: timeouts.shown, rows: ['ZST-52'] },
    )
    await using off = await cluster.inject(shutDown(maintained))
    story.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-while-node-off', 'the VM accepts new zones while the node is off'),
      { rows: ['ZST-52'] },
    )

    story.stage('heal')
    await off.heal()
    await zstack.expectHealthy(to, { by: maintained, within: timeouts.rejoined, rows: ['ZST-53'] })
    await mode.heal()
    story.stage('settle')
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-53'] })
    await moveVm(zstack, to, { to: maintained, by: 'address', rows: ['ZST-36'] })
  },
)
