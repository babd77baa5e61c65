// A peer is beyond repair. It leaves the cluster, which triggers a factory reset, its database is destroyed, and it is
// restored from its backup.
import {
  backUp,
  clearedAddresses,
  databaseDestroyed,
  expectFollowing,
  expectSetting,
  factoryResetLines,
  plainScenario,
  rejoin,
  restart,
  save,
  setting,
} from 'haywire/expressway'

const name = 'SystemUnit Name'
const ownName = 'named-before-the-backup'

export default plainScenario(
  'expressway/backup-restored',
  {
    title: 'Peer reset and restored: its own settings come from the backup, shared settings from the primary',
    destroys: 'for a while',
    covers: ['EXP-32', 'EXP-33', 'EXP-58', 'EXP-63', 'EXP-68'],
    checks: [
      'alarms-as-documented',
      'configuration-follows-the-primary',
      'console-as-documented',
      'every-fault-proven-and-healed',
    ],
    limit: '60min',
    needs: ['second-peer', 'root-shell'],
    expectedLines: factoryResetLines,
  },
  async expressway => {
    const { cluster, story, timeouts } = expressway
    const { primary, lastPeer: peer } = await expressway.roles()

    story.stage('steady')
    await using named = await cluster.inject(setting(peer, name, ownName))
    const backup = await backUp(expressway, peer)
    const change = await expressway.change(primary, 'after-the-backup')

    const addresses = await expressway.addresses(peer)

    story.stage('fault')
    await save(expressway, peer, await clearedAddresses(expressway, peer))
    await restart(expressway, peer)
    await using destroyed = await cluster.inject(databaseDestroyed(peer))
    await destroyed.heal()

    story.stage('heal')
    await rejoin(expressway, peer, { backup, addresses })
    story.stage('settle')
    await expectFollowing(expressway, primary, { changes: [change] })
    // If replication overwrote the peer's own settings, the name would be gone by now.
    await expectSetting(expressway, peer, name, ownName, {
      check: 'console-as-documented',
      rows: ['EXP-63', 'EXP-68'],
      within: timeouts.healthy,
    })
    await named.heal()
  },
)
