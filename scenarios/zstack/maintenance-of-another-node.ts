// A node without the management VM is shut down for maintenance. The VM stays, and the node returns to service.
import { scenario } from 'haywire'
import { shutDown } from 'haywire/faults'
import { maintenance } from 'haywire/zstack'

export default scenario(
  {
    system: 'zstack',
    title: 'Node without the management VM shut down for maintenance: no outage, and the node rejoins',
    needs: ['power', 'root-shell'],
    disruption: { failure: 'graceful-stop', affects: 'standby', primary: 'may-move' },
    checks: ['no-maintenance-outage'],
    covers: ['ZST-51', 'ZST-53'],
    timeout: '8min',
  },
  async t => {
    const { zstack, cluster } = t
    const { timeouts } = zstack
    const primary = await zstack.primary()
    const [maintained] = zstack.othersThan(primary)
    const services = zstack.othersThan(maintained).map(({ name }) => name)

    t.stage('fault')
    await using mode = await cluster.inject(maintenance(maintained))
    await zstack.expectHosts(
      { [maintained.name]: { state: 'Maintenance' } },
      { within: timeouts.shown, rows: ['ZST-51'] },
    )
    await using off = await cluster.inject(shutDown(maintained))
    t.stage('observe')
    await zstack.expectStatus(
      primary,
      { runsOn: [primary.name], services },
      { within: timeouts.hosts, rows: ['ZST-51'] },
    )

    t.stage('heal')
    await off.heal()
    await zstack.expectHealthy(primary, { by: maintained, within: timeouts.rejoined, rows: ['ZST-53'] })
    await mode.heal()
    t.stage('settle')
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-53'] })
  },
)
