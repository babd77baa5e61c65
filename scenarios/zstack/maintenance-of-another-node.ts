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
    const { cluster, story, patience } = zstack
    const holder = await zstack.holder()
    const [maintained] = zstack.othersThan(holder)
    const services = zstack.othersThan(maintained).map(({ name }) => name)

    story.stage('fault')
    await using mode = await cluster.inject(maintenance(maintained))
    await zstack.expectHosts(
      { [maintained.name]: { state: 'Maintenance' } },
      { within: patience.shown, rows: ['ZST-51'] },
    )
    await using off = await cluster.inject(shutDown(maintained))
    story.stage('observe')
    await zstack.expectStatus(holder, { runsOn: [holder.name], services }, { within: patience.hosts, rows: ['ZST-51'] })

    story.stage('heal')
    await off.heal()
    await zstack.expectWhole(holder, { by: maintained, within: patience.rejoined, rows: ['ZST-53'] })
    await mode.heal()
    story.stage('settle')
    await zstack.expectHostsConnected({ within: patience.hosts, rows: ['ZST-53'] })
  },
)
