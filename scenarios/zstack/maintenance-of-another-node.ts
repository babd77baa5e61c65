// A node without the management VM is shut down for maintenance. The VM stays, and the node returns to service.
import { shutDown } from 'haywire/faults'
import { maintenance, zstackScenario } from 'haywire/zstack'

export default zstackScenario(
  'zstack/maintenance-of-another-node',
  {
    title: 'Node without the management VM shut down for maintenance: no outage, and the node rejoins',
    covers: ['ZST-51', 'ZST-53'],
    checks: ['planned-work-interrupts-nobody'],
    limit: '8min',
    needs: ['power', 'root-shell'],
  },
  async zstack => {
    const { cluster, story, timeouts } = zstack
    const primary = await zstack.primary()
    const [maintained] = zstack.othersThan(primary)
    const services = zstack.othersThan(maintained).map(({ name }) => name)

    story.stage('fault')
    await using mode = await cluster.inject(maintenance(maintained))
    await zstack.expectHosts(
      { [maintained.name]: { state: 'Maintenance' } },
      { within: timeouts.shown, rows: ['ZST-51'] },
    )
    await using off = await cluster.inject(shutDown(maintained))
    story.stage('observe')
    await zstack.expectStatus(
      primary,
      { runsOn: [primary.name], services },
      { within: timeouts.hosts, rows: ['ZST-51'] },
    )

    story.stage('heal')
    await off.heal()
    await zstack.expectHealthy(primary, { by: maintained, within: timeouts.rejoined, rows: ['ZST-53'] })
    await mode.heal()
    story.stage('settle')
    await zstack.expectHostsConnected({ within: timeouts.hosts, rows: ['ZST-53'] })
  },
)
