// A firewall blocks the database recovery port. The peers must raise an alarm and keep replicating.
import { expectFollowing, expresswayScenario } from 'haywire/expressway'
import { closePorts } from 'haywire/faults'

export default expresswayScenario(
  'expressway/recovery-port-closed',
  {
    title: 'Port 4371 blocked between peers: both have one alarm, changes still replicate',
    covers: ['EXP-18', 'EXP-32', 'EXP-58'],
    checks: ['no-write-fails', 'reads-see-no-gap'],
    limit: '30min',
    needs: ['second-peer', 'root-shell', 'nft'],
  },
  async expressway => {
    const { cluster, story } = expressway
    const { primary, peer } = await expressway.roles()

    story.stage('fault')
    await using closed = await cluster.inject(closePorts(peer, ['tcp 4371']))
    story.stage('observe')
    await expressway.expectAlarms([primary, peer], ['20021'], { rows: ['EXP-18'] })
    const change = await expressway.change(primary, 'without-recovery')
    await expressway.expectToHave(cluster.nodes, change, { rows: ['EXP-18'] })

    story.stage('heal')
    await closed.heal()
    story.stage('settle')
    await expectFollowing(expressway, primary)
  },
)
