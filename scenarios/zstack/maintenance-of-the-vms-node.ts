// The management VM is live-migrated so that its node can be shut down for maintenance. Clients are served throughout.
import { message, scenario } from 'haywire'
import { shutDown } from 'haywire/faults'
import { maintenance, moveVm } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: "Management VM's node shut down for maintenance after a live migration: no outage",
    needs: ['power', 'root-shell'],
    disruption: { failure: 'graceful-stop' },
    checks: ['no-maintenance-outage'],
    exemptions: [
      {
        checks: ['no-sporadic-read-errors', 'no-sporadic-write-errors', 'console-answers-in-time'],
        during: 'fault',
        why: message('exemption.migration', 'a live migration pauses the management VM and loads its nodes'),
      },
    ],
    covers: ['ZST-36', 'ZST-37', 'ZST-52', 'ZST-53'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const maintained = await zstack.primary()
    const [to] = zstack.othersThan(maintained)

    t.stage('fault')
    await moveVm(zstack, maintained, { to, by: 'name', rows: ['ZST-37', 'ZST-52'] })
    await using mode = await cluster.inject(maintenance(maintained))
    await zstack.expectHosts(
      { [maintained.name]: { state: 'Maintenance' } },
      { within: timeouts.shown, rows: ['ZST-52'] },
    )
    await using off = await cluster.inject(shutDown(maintained))
    t.stage('observe')
    await zstack.expectAcknowledged(
      message('step.zones-acknowledged-while-node-off', 'the VM accepts new zones while the node is off'),
      { rows: ['ZST-52'] },
    )

    t.stage('heal')
    await off.heal()
    await zstack.expectHealthy(to, { by: maintained, within: timeouts.rejoined, rows: ['ZST-53'] })
    await mode.heal()
    t.stage('settle')
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-53'] })
    await moveVm(zstack, to, { to: maintained, by: 'address', rows: ['ZST-36'] })
  },
)
